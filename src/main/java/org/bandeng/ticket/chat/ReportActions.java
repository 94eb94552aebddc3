package org.bandeng.ticket.chat;

import static org.bandeng.conversation.DialogActionExecutor.HAS_PICTURE;
import static org.bandeng.conversation.DialogActionExecutor.NOTICE;
import static org.bandeng.ticket.chat.TicketLookup.place;
import static org.bandeng.ticket.chat.TicketLookup.with;

import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.Arrival;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.history.Attachments;
import org.bandeng.dialog.DialogAction;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.Confidentiality;
import org.bandeng.ticket.JobsInHand;
import org.bandeng.ticket.NewTicket;
import org.bandeng.ticket.PriorityService;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.notification.EmergencyAlerts;
import org.bandeng.ticket.routing.EnquiryRoutes;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Executes the dialog actions that open a ticket or join that of a neighbour. */
@Component
@RequiredArgsConstructor
class ReportActions {

    private final TicketLookup lookup;
    private final TicketChanges changes;
    private final TicketService ticketService;
    private final TicketRepository tickets;
    private final Attachments attachments;
    private final EmergencyAlerts alerts;
    private final StaffRepository staff;
    private final PriorityService priorities;
    private final PhoneQuestion phoneQuestion;
    private final JobsInHand jobs;
    private final Clock clock;

    /** A colleague's alarm that names no place is at their job, or else in their jobs' estate. They are still asked where they are. */
    Mono<Map<String, String>> open(DialogAction.OpenTicket open, MessageContext context) {
        boolean unplacedAlarm = open.urgent()
                && context.subjects().staff()
                && context.home() == null
                && open.place().isEmpty()
                && open.placeText().isEmpty();
        Mono<Site> guessed = unplacedAlarm
                ? jobs.of(context.sender(), clock.instant(), Confidentiality.of(context.scripts()))
                        .map(job -> new Site(job.place(), job.placeText()))
                        .switchIfEmpty(jobs.estateOf(context.sender(), context.directory())
                                .map(estate -> new Site(estate.id(), estate.fullName())))
                : Mono.empty();
        return guessed.singleOptional().flatMap(site -> open(open, site.orElse(null), context));
    }

    private record Site(@Nullable PlaceId place, String text) {}

    private Mono<Map<String, String>> open(
            DialogAction.OpenTicket open, @Nullable Site guessed, MessageContext context) {
        Optional<Place> place = place(open.place(), context)
                .or(() -> EnquiryRoutes.compoundAsked(
                        open.category(),
                        open.summary(),
                        context.reader().estate() == null
                                ? context.home()
                                : context.reader().estate(),
                        context.directory()));
        NewTicket ticket = new NewTicket(
                context.resident().id(),
                open.category(),
                open.title(),
                open.summary().strip(),
                open.words().strip(),
                guessed == null ? place.map(Place::id).orElse(null) : guessed.place,
                guessed == null ? open.placeText() : guessed.text,
                open.urgent(),
                open.today());
        return reporter(context)
                .flatMap(actor -> ticketService.open(ticket, actor))
                .flatMap(opened -> changes.attach(opened, context)
                        .then(Mono.defer(
                                () -> opened.countsElapsedTime() ? alerts.willReachStaff(opened) : Mono.just(false)))
                        .map(told -> with(lookup.scriptVariables(opened, context), "ticket.told", String.valueOf(told)))
                        .zipWhen(
                                values -> phoneQuestion.isDue(opened),
                                (values, due) -> with(values, "ticket.needs_phone", String.valueOf(due)))
                        .zipWith(
                                Arrival.current().map(Arrival::hasRecentMedia).defaultIfEmpty(false),
                                (values, sent) -> sent ? with(values, HAS_PICTURE, "true") : values)
                        .flatMap(values -> takePictures(opened, context)
                                .map(moved -> with(values, NOTICE, "picture-moved"))
                                .defaultIfEmpty(values)));
    }

    /** Returns the reporting actor. Stewards on patrol use the same dialogs as residents. */
    private Mono<Actor> reporter(MessageContext context) {
        // A turn without a message has not looked up who the resident is.
        boolean maybeStaff = context.subjects().staff() || context.messageId() == 0;
        return (maybeStaff ? staff.findByResident(context.resident().id()) : Mono.<StaffMember>empty())
                .map(member -> Actor.steward(member.id()))
                .defaultIfEmpty(Actor.RESIDENT);
    }

    /** A photo that came just before this report was taken for one of an earlier ticket. Empty if there is none. */
    private Mono<Long> takePictures(Ticket opened, MessageContext context) {
        if (!context.subjects().tickets() || opened.urgent() || opened.words().isEmpty()) {
            return Mono.empty();
        }
        return Arrival.current()
                .map(Arrival::hasRecentMedia)
                .defaultIfEmpty(true)
                .filter(recent -> recent)
                .flatMapMany(recent -> tickets.reportedOrFollowedBy(opened.resident(), TicketLookup.TICKETS_SHOWN))
                .filter(earlier -> !earlier.id().equals(opened.id()))
                .map(earlier -> earlier.id().value())
                .collectList()
                .filter(earlier -> !earlier.isEmpty())
                .flatMap(earlier -> attachments.movePicturesToReport(
                        opened.resident(), earlier, opened.words(), opened.id().value()))
                .filter(moved -> moved > 0);
    }

    Mono<Map<String, String>> join(DialogAction.Join join, MessageContext context) {
        return Mono.justOrEmpty(TicketNumber.parse(join.ticket()))
                .flatMap(number -> ticketService.join(number, context.resident().id(), join.note()))
                .flatMap(ticket -> join.today() && !ticket.urgent()
                        ? priorities
                                .makeForToday(ticket.number(), Actor.NEIGHBOUR, join.note())
                                .defaultIfEmpty(ticket)
                        : Mono.just(ticket))
                .flatMap(ticket -> changes.attach(ticket, context).thenReturn(lookup.scriptVariables(ticket, context)))
                .defaultIfEmpty(Map.of());
    }
}
