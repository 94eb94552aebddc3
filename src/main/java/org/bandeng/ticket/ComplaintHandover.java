package org.bandeng.ticket;

import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Organisation;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.Place;
import org.bandeng.community.StaffId;
import org.bandeng.data.JobHandler;
import org.bandeng.data.JobScheduler;
import org.bandeng.data.ValidationException;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.ticket.routing.AssignmentPolicy;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;

/**
 * Hands a complaint to the company that it is about. The company gets a ticket of its own, in the community's words and name, so no page
 * or push of it can give the resident away. The complaint stays with the community, which gets the company's result and answers.
 */
@Service
@RequiredArgsConstructor
public class ComplaintHandover implements TicketListener, JobHandler {
    /** A job, because a ticket is changed only under its own resident's lock. */
    private static final String ANSWERED = "complaint-answered";

    /** These two are resolved lazily, because they depend on the listeners. */
    private final ObjectProvider<TicketService> service;

    private final ObjectProvider<NotificationService> notifications;
    private final TicketRepository tickets;
    private final TicketStore store;
    private final Reassignments reassignments;
    private final PhoneContacts contacts;
    private final JobScheduler scheduler;
    private final Clock clock;

    /** Returns the company that a complaint can be handed to; empty if it has ended, or its estate has none or is unknown. */
    public Mono<Organisation> companyFor(Ticket ticket) {
        return ticket.aboutCompany() && ticket.status().isOpen()
                ? reassignments
                        .loadAssignmentPolicy()
                        .flatMap(policy -> Mono.justOrEmpty(
                                placeOf(ticket, policy).flatMap(policy.roles().organisations()::companyAt)))
                : Mono.empty();
    }

    /** A building would narrow the circle of possible reporters, so it is named only if it has a company of its own. */
    static Optional<Place> placeOf(Ticket ticket, AssignmentPolicy policy) {
        return Optional.ofNullable(ticket.place())
                .flatMap(policy.directory()::place)
                .map(place -> policy.directory().selfAndAncestors(place).stream()
                        .takeWhile(around -> around.office().equals(place.office()))
                        .reduce(place, (inner, outer) -> outer))
                .or(() -> policy.directory().estates().stream()
                        .findFirst()
                        .filter(only -> !policy.directory().hasSeveralEstates()));
    }

    /**
     * Opens the company's ticket, and tells the resident.
     *
     * @return the complaint; fails like {@link TicketService#change(TicketNumber, int, TicketCommand)}, or with a {@link
     *     ValidationException} if there is no company or the words name a room or a telephone number
     */
    public Mono<Ticket> handOver(TicketNumber number, int version, String words, StaffId staff) {
        boolean revealing = PersonalData.namesRoom(words)
                || PersonalData.find(words).stream().anyMatch(found -> found.kind() == PersonalData.Kind.PHONE);
        if (revealing) {
            return ValidationException.error("hand-over-words");
        }
        return service.getObject()
                .changeIfVersionMatches(
                        number,
                        version,
                        complaint -> companyFor(complaint)
                                .switchIfEmpty(ValidationException.error("hand-over-company"))
                                .flatMap(company -> open(complaint, words, staff))
                                .flatMap(handed -> service.getObject()
                                        .apply(
                                                complaint,
                                                TicketCommand.of(
                                                        TicketAction.NOTE,
                                                        Actor.staff(staff),
                                                        notifications
                                                                .getObject()
                                                                .text(Notice.of("complaint-handed-over")
                                                                        .with("name", handed.office()))))));
    }

    private Mono<Ticket> open(Ticket complaint, String words, StaffId staff) {
        return reassignments
                .loadAssignmentPolicy()
                .map(policy -> placeOf(complaint, policy).orElseThrow())
                .zipWhen(
                        any -> contacts.addOffice(complaint.office()),
                        (place, community) -> new NewTicket(
                                community,
                                complaint.category(),
                                complaint.title(),
                                words,
                                "",
                                place.id(),
                                place.fullName(),
                                false))
                .flatMap(ticket -> service.getObject().open(ticket, Actor.staff(staff), AssignmentPolicy::atCompound))
                .delayUntil(handed -> store.link(complaint.id(), handed.id(), clock.instant()));
    }

    @Override
    public Mono<Void> onEvent(Ticket ticket, TicketEvent event) {
        boolean answers = event.action() == TicketAction.RESOLVE && ticket.isHandedOver();
        return answers ? scheduler.schedule(ANSWERED, ticket.id().value(), clock.instant()) : Mono.empty();
    }

    @Override
    public Map<String, LongFunction<Mono<Void>>> jobs() {
        return Map.of(ANSWERED, id -> tickets.find(new TicketId(id)).flatMap(this::passResultOn));
    }

    private Mono<Void> passResultOn(Ticket handed) {
        return tickets.lastNote(handed, TicketAction.RESOLVE)
                .map(result -> TicketCommand.of(TicketAction.NOTE, Actor.SYSTEM, handed.office() + "：" + result)
                        .because(ChangeReason.REFERRAL_DONE)
                        .inPrivate())
                .flatMapMany(note -> tickets.relatedTo(handed)
                        .filter(other -> other.aboutCompany() && other.status().isOpen())
                        .collectList()
                        .flatMapIterable(complaints -> complaints)
                        .concatMap(complaint -> service.getObject().change(complaint.number(), note)))
                .concatMap(complaint -> tellCommunity(complaint, handed))
                .then();
    }

    /** Tells the complaint's assignee, or else whoever has handed it over. */
    private Mono<Void> tellCommunity(Ticket complaint, Ticket handed) {
        Notice notice = Notice.of("work-referral-done")
                .with("name", handed.office())
                .with("ticket.number", complaint.number())
                .with("ticket.title", complaint.title())
                .with("ticket.place", handed.placeText());
        return Mono.justOrEmpty(complaint.assignee())
                .switchIfEmpty(tickets.history(handed)
                        .next()
                        .mapNotNull(opening -> opening.actor().staff()))
                .flatMap(colleague -> notifications.getObject().sendToStaff(colleague, notice))
                .then();
    }
}
