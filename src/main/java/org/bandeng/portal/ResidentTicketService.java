package org.bandeng.portal;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ChangeFeed;
import org.bandeng.community.ResidentRepository;
import org.bandeng.conversation.history.Attachments;
import org.bandeng.data.ValidationException;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.IllegalTicketActionException;
import org.bandeng.ticket.RepairChecks;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.appointment.Appointment;
import org.bandeng.ticket.appointment.AppointmentService;
import org.bandeng.ticket.chat.WebComments;
import org.bandeng.ticket.chat.WebRepairs;
import org.bandeng.ticket.price.PriceService;
import org.bandeng.ticket.survey.SurveyService;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

/** Makes the changes that a resident asks for on a ticket's page. Each is one transaction, and returns the code of what the page then says. */
@Service
@RequiredArgsConstructor
public class ResidentTicketService {

    /** A second tap must not ring the repairer again. */
    private static final Duration BETWEEN_URGES = Duration.ofHours(1);

    private static final Duration BETWEEN_URGES_IN_DANGER = Duration.ofMinutes(1);

    /** After that, a fault is a new one. */
    private static final Duration DENIABLE = Duration.ofDays(30);

    private final TicketService ticketService;
    private final TicketRepository tickets;
    private final RepairChecks repairChecks;
    private final Attachments attachments;
    private final SurveyService surveys;
    private final ResidentRepository residents;
    private final WebComments webComments;
    private final WebRepairs repairs;
    private final PriceService prices;
    private final AppointmentService appointments;
    private final Clock clock;
    private final ChangeFeed live;
    private final TransactionalOperator transaction;

    /**
     * A low score also hands the conversation over to staff.
     *
     * @param version the ticket's version that the page showed; null for the present one
     */
    public Mono<String> rate(Ticket ticket, int score, @Nullable String words, @Nullable Integer version) {
        int seen = version == null ? SurveyService.LATEST_VERSION : version;
        return change(
                ticket,
                () -> surveys.findRatable(ticket.resident(), ticket.number(), seen)
                        .flatMap(survey -> surveys.rateAsSeen(ticket.resident(), ticket.number(), score, seen))
                        .flatMap(rated -> remark(ticket, words)
                                .then(rated.low() ? residents.handOver(ticket.resident()) : Mono.empty())
                                .thenReturn(thanks(rated)))
                        .defaultIfEmpty("changed"));
    }

    private static String thanks(SurveyService.RatingResult rated) {
        if (rated.reopened()) {
            return "low";
        }
        return rated.low() ? "low-noted" : "rated";
    }

    private Mono<Void> remark(Ticket ticket, @Nullable String words) {
        return words == null || words.isBlank()
                ? Mono.empty()
                : surveys.addComment(ticket.resident(), ticket.number(), WebComments.normalize(words));
    }

    /** Notes that a repair has lasted. Unlike a comment on an ended ticket, this asks for nobody's attention. */
    public Mono<String> confirmRepair(Ticket ticket) {
        return answerCheck(ticket, TicketCommand.of(TicketAction.ADD, Actor.RESIDENT, "还好好的"), "lasted");
    }

    public Mono<String> reopenRepair(Ticket ticket) {
        return answerCheck(
                ticket,
                TicketCommand.of(TicketAction.REOPEN, Actor.RESIDENT, "又坏了").because(ChangeReason.NOT_FIXED),
                "reopened");
    }

    /** The ticket is read again under the lock, so that a double tap answers once. */
    private Mono<String> answerCheck(Ticket linked, TicketCommand answer, String said) {
        return change(
                linked,
                () -> tickets.byNumber(linked.number())
                        .filterWhen(ticket -> tickets.history(ticket)
                                .collectList()
                                .map(all -> repairChecks.awaitsAnswer(ticket, all)))
                        .delayUntil(ticket -> attachments.addFromPage(
                                ticket.resident(), ticket.id().value(), "text", answer.note(), null))
                        .flatMap(ticket -> ticketService.change(ticket.number(), answer))
                        .map(changed -> said)
                        .defaultIfEmpty("changed"));
    }

    /**
     * Accepts or declines a quote. The caller has checked that the page is the reporter's.
     *
     * @param version that of the quote which the page showed
     */
    public Mono<String> answerQuote(Ticket ticket, int version, boolean accepts) {
        return change(
                ticket,
                () -> prices.answer(ticket.number(), version, Actor.RESIDENT, accepts, "")
                        .map(_ -> accepts ? "quote-accepted" : "quote-declined")
                        .defaultIfEmpty("quote-stale"));
    }

    public Mono<String> relocate(Ticket ticket, String words) {
        Supplier<Mono<String>> move = () -> repairs.relocate(ticket, words).map(moved -> moved ? "moved" : "not-moved");
        // An emergency is registered even without a place, which then follows.
        return ticket.status().isOpen() && ticket.placeText().isEmpty() ? change(ticket, move) : repair(ticket, move);
    }

    public Mono<String> recategorize(Ticket ticket, String words) {
        return repair(
                ticket,
                () -> repairs.recategorize(ticket, words).map(changed -> changed ? "recategorized" : "reworded"));
    }

    private Mono<String> repair(Ticket ticket, Supplier<Mono<String>> repair) {
        return change(ticket, () -> WebRepairs.isRepairable(ticket) ? repair.get() : Mono.just("changed"));
    }

    public Mono<String> urge(Ticket ticket) {
        Instant since = clock.instant().minus(ticket.urgent() ? BETWEEN_URGES_IN_DANGER : BETWEEN_URGES);
        return change(
                        ticket,
                        () -> tickets.history(ticket)
                                .any(event -> event.action() == TicketAction.URGE
                                        && event.actor().equals(Actor.RESIDENT)
                                        && event.at().isAfter(since))
                                .flatMap(urged -> urged
                                        ? Mono.just("urged-before")
                                        : ticketService
                                                .change(
                                                        ticket.number(),
                                                        TicketCommand.of(TicketAction.URGE, Actor.RESIDENT, ""))
                                                .thenReturn("urged")))
                .onErrorReturn(IllegalTicketActionException.class, "changed");
    }

    /**
     * Proposes a time for the visit, or agrees to one.
     *
     * @param agrees whether the page showed this time as the repairer's proposal, which may have changed since
     */
    public Mono<String> arrangeVisit(Ticket ticket, Appointment time, boolean agrees) {
        return change(
                        ticket,
                        () -> (agrees
                                        ? appointments.confirm(ticket.number(), Actor.RESIDENT, time, "")
                                        : appointments.propose(ticket.number(), Actor.RESIDENT, time, ""))
                                .map(result -> result.cause() == ChangeReason.VISIT_PROPOSED
                                        ? "visit-proposed"
                                        : "visit-agreed")
                                .defaultIfEmpty("changed"))
                .onErrorReturn(IllegalTicketActionException.class, "changed")
                .onErrorReturn(ValidationException.class, "no-time");
    }

    /** Returns whether the reporter can still say that a resolved ticket is not fixed. */
    public static boolean isDeniable(Ticket ticket, List<TicketEvent> history, Instant now) {
        return ticket.allows(TicketAction.REOPEN)
                && history.stream()
                        .anyMatch(event -> event.action() == TicketAction.RESOLVE
                                && event.at().plus(DENIABLE).isAfter(now));
    }

    /** Reopens a ticket that was resolved too early. If that is no longer possible, staff still get the words. */
    public Mono<String> denyFix(Ticket linked, String words) {
        String note = words.isBlank() ? "没修好" : words;
        TicketCommand reopen =
                TicketCommand.of(TicketAction.REOPEN, Actor.RESIDENT, note).because(ChangeReason.NOT_FIXED);
        return change(
                linked,
                () -> tickets.byNumber(linked.number())
                        .filterWhen(ticket -> tickets.history(ticket)
                                .collectList()
                                .map(all -> isDeniable(ticket, all, clock.instant())))
                        .flatMap(ticket -> ticketService
                                .change(ticket.number(), reopen)
                                .then(attachments.addFromPage(
                                        ticket.resident(), ticket.id().value(), "text", note, null))
                                .then(surveys.answerNotFixed(ticket.resident(), ticket.number(), note))
                                .thenReturn("reopened"))
                        .switchIfEmpty(Mono.defer(() -> webComments
                                .add(linked.resident(), linked.id(), note, null)
                                .thenReturn("added"))));
    }

    public Mono<String> makeForToday(Ticket ticket) {
        return change(ticket, () -> repairs.makeForToday(ticket).map(raised -> raised ? "today" : "changed"));
    }

    public Mono<String> withdraw(Ticket ticket, String why) {
        return change(
                ticket,
                () -> ticketService
                        .change(ticket.number(), TicketCommand.of(TicketAction.WITHDRAW, Actor.RESIDENT, why))
                        .thenReturn("withdrawn")
                        .onErrorResume(IllegalTicketActionException.class, refused -> keepReason(ticket, why)));
    }

    /** An open ticket that cannot be withdrawn is an alarm that only staff can lower. They must read why. */
    private Mono<String> keepReason(Ticket ticket, String why) {
        if (!ticket.urgent() || !ticket.status().isOpen()) {
            return Mono.just("changed");
        }
        return (why.isBlank() ? Mono.empty() : webComments.add(ticket.resident(), ticket.id(), why, null))
                .thenReturn("kept");
    }

    public Mono<String> restore(Ticket ticket) {
        return change(
                ticket,
                () -> ticketService
                        .change(ticket.number(), TicketCommand.of(TicketAction.RESTORE, Actor.RESIDENT, ""))
                        .thenReturn("restored")
                        .onErrorReturn(IllegalTicketActionException.class, "changed"));
    }

    private Mono<String> change(Ticket ticket, Supplier<Mono<String>> change) {
        return transaction
                .transactional(residents.lock(ticket.resident()).then(Mono.defer(change)))
                .flatMap(said -> live.publish(ticket.resident()).thenReturn(said));
    }
}
