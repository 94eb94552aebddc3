package org.bandeng.ticket.price;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Objects;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Amount;
import org.bandeng.chinese.Markup;
import org.bandeng.community.StaffId;
import org.bandeng.data.ValidationException;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.notification.NoticeSource;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.OnHold;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.staff.MentionException;
import org.bandeng.ticket.staff.Mentions;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Mono;

/**
 * Records quotes, their answers and payments. The amounts stand only in private events, because followers read the others. Each
 * method fails with an {@link IllegalTicketActionException} if the actor may not work on the ticket.
 */
@Service
@RequiredArgsConstructor
public class PriceService {

    public static final int LONGEST_SUBJECT = 200;
    private static final Duration LONGEST_HOLD = Duration.ofDays(2);

    private final PriceRepository prices;
    private final TicketService tickets;
    private final NoticeSource texts;
    private final Clock clock;

    /**
     * Sends the reporter a quote, which replaces any earlier one. The job waits for the answer, unless it cannot wait or waits already. Fails with a
     * {@link ValidationException} for an amount of nothing, a subject that is missing or too long, or a ticket that has ended, stands for a complaint or waits for a colleague to accept it.
     */
    @Transactional
    public Mono<Ticket> quote(TicketNumber number, Actor actor, Amount amount, String typed) {
        String subject = Markup.strip(typed).strip();
        return tickets.lockAndLoad(number)
                .doOnNext(ticket -> requireQuotable(ticket, actor, amount, subject))
                .flatMap(ticket -> isRepeated(ticket, amount, subject)
                        .flatMap(repeated -> repeated ? Mono.just(ticket) : send(ticket, actor, amount, subject)));
    }

    /** A second tap, or a form that is sent twice, asks nobody again. */
    private Mono<Boolean> isRepeated(Ticket ticket, Amount amount, String subject) {
        return prices.of(ticket.id())
                .map(price -> ticket.updatedAt().plus(KnownTicket.ONE_TALK).isAfter(clock.instant())
                        && price.openQuote()
                                .filter(open -> open.amount().equals(amount)
                                        && open.subject().equals(subject))
                                .isPresent());
    }

    private Mono<Ticket> send(Ticket before, Actor actor, Amount amount, String subject) {
        return (before.allows(TicketAction.ACCEPT)
                        ? change(
                                before,
                                TicketCommand.of(TicketAction.ACCEPT, actor, "").inPrivate())
                        : Mono.just(before))
                .flatMap(ticket ->
                        ticket.countsElapsedTime() || waitsForOthers(ticket) ? Mono.just(ticket) : hold(ticket, actor))
                .delayUntil(ticket -> prices.saveQuote(ticket, amount, subject))
                .flatMap(ticket -> note(ticket, actor, ChangeReason.QUOTED, line("price-quote", amount, subject)));
    }

    /** A quote accepts the job, which nobody may do in a colleague's name: it would end the search for somebody who comes. */
    public static boolean hasTaker(Ticket ticket, @Nullable StaffId quoter) {
        return !ticket.allows(TicketAction.ACCEPT) || (quoter != null && quoter.equals(ticket.assignee()));
    }

    private static void requireQuotable(Ticket ticket, Actor actor, Amount amount, String subject) {
        ValidationException.require(ticket.status().isOpen() && !ticket.isHandedOver(), "quote-ticket", "");
        ValidationException.require(hasTaker(ticket, actor.staff()), "quote-unaccepted", "");
        ValidationException.require(amount.fen() > 0, "amount", "amount");
        ValidationException.require(
                !subject.isEmpty() && subject.length() <= LONGEST_SUBJECT, "quote-subject", "subject");
        if (Mentions.containsMention(subject)) {
            throw new MentionException();
        }
    }

    /** The answer would end a hold for the quote, although the part is still missing. */
    private static boolean waitsForOthers(Ticket ticket) {
        OnHold hold = ticket.waiting();
        return hold != null && hold.what() != OnHold.Reason.RESIDENT;
    }

    private Mono<Ticket> hold(Ticket ticket, Actor actor) {
        // Deadlines are rounded up to a minute.
        Instant until = clock.instant().plus(LONGEST_HOLD).truncatedTo(ChronoUnit.MINUTES);
        return (ticket.allows(TicketAction.RESUME)
                        ? change(
                                ticket,
                                TicketCommand.of(TicketAction.RESUME, actor, "").inPrivate())
                        : Mono.just(ticket))
                .flatMap(running -> change(
                        running,
                        TicketCommand.hold(actor, OnHold.Reason.RESIDENT, until, line("price-awaited", null, ""))
                                .because(ChangeReason.QUOTED)));
    }

    /**
     * Records the answer of the reporter, or of a clerk for them. Neither answer closes the ticket. The caller checks that a resident
     * is the reporter, who can also accept after declining, because the two links stand side by side.
     *
     * @param version that of the quote which was shown
     * @param words what the reporter has said, for the repairer
     * @return empty if that quote can no longer get this answer
     */
    @Transactional
    public Mono<Ticket> answer(TicketNumber number, int version, Actor actor, boolean accepts, String words) {
        ChangeReason cause = accepts ? ChangeReason.QUOTE_ACCEPTED : ChangeReason.QUOTE_DECLINED;
        return tickets.lockAndLoad(number)
                .filterWhen(ticket -> prices.of(ticket.id())
                        .flatMap(price -> Mono.justOrEmpty(price.openQuote()))
                        .switchIfEmpty(accepts && actor.staff() == null ? prices.declined(ticket.id()) : Mono.empty())
                        .map(quote -> quote.version() == version))
                .delayUntil(ticket ->
                        prices.saveAnswer(ticket.id(), accepts ? Quote.Status.ACCEPTED : Quote.Status.DECLINED))
                .flatMap(ticket -> ticket.waiting() == null || waitsForOthers(ticket)
                        ? Mono.just(ticket)
                        : change(
                                ticket,
                                TicketCommand.of(TicketAction.RESUME, Actor.SYSTEM, "")
                                        .because(cause)))
                .flatMap(ticket -> note(ticket, actor, cause, words));
    }

    /** Records the total that was paid, or corrects it. An amount of nothing says that nothing was paid. */
    @Transactional
    public Mono<Ticket> recordPayment(TicketNumber number, Actor actor, Amount paid) {
        return tickets.lockAndLoad(number)
                .flatMap(ticket -> prices.of(ticket.id())
                        // A form that is sent twice counts once.
                        .filter(price -> !paid.equals(price.paid()))
                        .flatMap(_ -> prices.savePayment(ticket.id(), paid)
                                .then(note(ticket, actor, ChangeReason.PAID, line("price-paid", paid, ""))))
                        .defaultIfEmpty(ticket));
    }

    private Mono<Ticket> note(Ticket ticket, Actor actor, ChangeReason cause, String text) {
        TicketAction action = actor.staff() == null ? TicketAction.ADD : TicketAction.NOTE;
        return change(
                ticket, TicketCommand.of(action, actor, text).because(cause).inPrivate());
    }

    private Mono<Ticket> change(Ticket ticket, TicketCommand command) {
        return Mono.defer(() -> tickets.change(ticket.number(), command));
    }

    private String line(String notice, @Nullable Amount amount, String subject) {
        return texts.notices().render(notice, Map.of("amount", Objects.toString(amount, ""), "text", subject));
    }
}
