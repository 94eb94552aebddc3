package org.bandeng.portal.work.web;

import java.time.Clock;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffMember;
import org.bandeng.conversation.history.Attachments;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.appointment.Appointment;
import org.bandeng.ticket.appointment.AppointmentChange;
import org.bandeng.ticket.appointment.Proposal;
import org.bandeng.ticket.appointment.VisitClashes;
import org.bandeng.ticket.chat.TicketFormatter;
import org.bandeng.ticket.notification.TicketViewers;
import org.bandeng.ticket.parking.CarFinder;
import org.bandeng.ticket.price.Price;
import org.bandeng.ticket.price.PriceRepository;
import org.bandeng.ticket.routing.Routing;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Builds the assignee's view of their tickets. */
@Component
@RequiredArgsConstructor
class JobViews {

    private static final PhoneContacts.ContactDetails NO_CONTACT = new PhoneContacts.ContactDetails("", "");

    private final TicketRepository tickets;
    private final TicketViewers viewers;
    private final TicketFormatter formatter;
    private final Attachments attachments;
    private final ResidentRepository residents;
    private final PhoneContacts contacts;
    private final JobRemarks remarks;
    private final PriceRepository prices;
    private final VisitClashes clashes;
    private final CarFinder cars;
    private final PublishedDialogs dialogs;
    private final Clock clock;

    /** Returns the rows of a member's plan under the names {@code today} and {@code later}. */
    Mono<Map<String, List<JobView.Summary>>> planOf(StaffMember member) {
        return tickets.assignedTo(member.id())
                .collectList()
                .map(open -> DayPlan.of(open, ZonedDateTime.now(clock)))
                .map(plan -> Map.of(
                        "today", plan.today().stream().map(this::summary).toList(),
                        "later", plan.later().stream().map(this::summary).toList()));
    }

    Mono<JobView> of(StaffMember member, Ticket ticket) {
        boolean needsPhoto = dialogs.release().config(Routing.class).photo().contains(ticket.category());
        return viewers.visibilityOf(member)
                .flatMap(visibility -> Mono.zip(
                        visibility.mayCall(ticket) && ticket.status().isOpen()
                                ? contacts.contact(ticket.resident())
                                : Mono.just(NO_CONTACT),
                        residents
                                .find(ticket.resident())
                                .map(found ->
                                        !found.isErased() && !found.openId().isCaller()),
                        mediaOf(ticket, visibility).collectList(),
                        remarks.of(ticket, visibility),
                        clashes.of(ticket),
                        carsOf(member, ticket),
                        visibility.mayWorkOn(ticket) ? prices.of(ticket.id()) : Mono.just(Price.NONE)))
                .map(found -> new JobView(
                        summary(ticket),
                        member.id().equals(ticket.assignee()),
                        found.getT1(),
                        found.getT2(),
                        needsPhoto,
                        found.getT3(),
                        found.getT4(),
                        found.getT5(),
                        found.getT6(),
                        found.getT7()));
    }

    private Mono<List<JobView.CarView>> carsOf(StaffMember member, Ticket ticket) {
        return cars.ofAssignee(member, ticket)
                .concatMap(car -> remarks.answersOf(car, ticket).map(answers -> new JobView.CarView(car, answers)))
                .collectList();
    }

    /** Returns whether a picture or video is one that the member's page shows with the ticket. */
    Mono<Boolean> shows(StaffMember member, Ticket ticket, long media) {
        return viewers.visibilityOf(member)
                .flatMapMany(visibility -> mediaOf(ticket, visibility))
                .any(each -> each.id() == media);
    }

    /** Phones cannot play WeChat's voice format. A picture that was pushed to staff is in the transcript twice. */
    private Flux<Attachments.Attachment> mediaOf(Ticket ticket, TicketVisibility visibility) {
        return visibility.mayWorkOn(ticket)
                ? tickets.withDuplicates(ticket)
                        .concatMap(each -> attachments.mediaOf(each.id().value()))
                        .filter(each -> !each.kind().equals("voice"))
                        .distinct(Attachments.Attachment::id)
                : Flux.empty();
    }

    private JobView.Summary summary(Ticket ticket) {
        Instant now = clock.instant();
        return new JobView.Summary(
                ticket,
                formatter.due(ticket),
                ticket.isOverdue(now),
                text(Optional.ofNullable(ticket.appointment())),
                text(AppointmentChange.awaiting(ticket, Proposal.Side.STAFF, now)),
                text(AppointmentChange.awaiting(ticket, Proposal.Side.RESIDENT, now)));
    }

    private String text(Optional<Appointment> time) {
        return time.map(each -> each.text(clock)).orElse("");
    }
}
