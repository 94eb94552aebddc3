package org.bandeng.ticket.routing;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.Sql;
import org.bandeng.data.ValidationException;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.notification.staff.StaffMessages;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.notification.TicketViewers;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Passes a ticket to an outside party and takes their answers. These are private notes: the resident hears of the result from
 * the office, which checks the work and resolves the ticket.
 */
@Service
@RequiredArgsConstructor
public class ReferralService {

    /** Begins a note that only staff read. */
    private static final String WITHDRAWN = "链接已收回：";

    private final Sql sql;
    private final TicketRepository tickets;
    private final TicketService ticketService;
    private final NotificationService notifications;
    private final StaffRepository colleagues;
    private final TicketViewers viewers;
    private final Clock clock;

    /** A referral whose link works, with its ticket. */
    public record Case(Referral referral, Ticket ticket) {}

    /** Returns a ticket's referrals, oldest first. */
    public Flux<Referral> of(TicketId ticket) {
        return sql.query(Referral.class, "select * from ticket_referral where ticket_id = $1 order by id", ticket);
    }

    /** Fails with a {@link ValidationException} if the ticket has ended. */
    @Transactional
    public Mono<Ticket> refer(TicketNumber number, String party, String request, Duration life, StaffId staff) {
        Instant now = clock.instant();
        return tickets.byNumber(number)
                .doOnNext(ticket -> ValidationException.require(ticket.status().isOpen(), "referral", ""))
                .flatMap(
                        ticket -> note(ticket, Actor.staff(staff), ChangeReason.REFERRED, "→ " + party + "：" + request))
                .delayUntil(ticket -> sql.execute("""
                        insert into ticket_referral (ticket_id, party, request, staff_id, created_at, expires_at)
                        values ($1, $2, $3, $4, $5, $6)""", ticket.id(), party, request, staff, now, now.plus(life)));
    }

    /** Makes a link stop working. Returns empty if the ticket has no such link. */
    @Transactional
    public Mono<Ticket> withdraw(TicketNumber number, long id, StaffId staff) {
        return tickets.byNumber(number)
                .flatMap(ticket -> sql.queryFirst(String.class, """
                        update ticket_referral set withdrawn_at = $3 where id = $1 and ticket_id = $2 and withdrawn_at is null
                        returning party""", id, ticket.id(), clock.instant())
                        .flatMap(party -> ticket.allows(TicketAction.NOTE)
                                ? note(ticket, Actor.staff(staff), ChangeReason.REFERRAL_WITHDRAWN, WITHDRAWN + party)
                                : Mono.just(ticket)));
    }

    /** Returns empty if the link has expired or was withdrawn. A merged ticket's referral belongs to the one that goes on. */
    public Mono<Case> find(long id) {
        return sql.queryFirst(Referral.class, "select * from ticket_referral where id = $1", id)
                .filter(referral -> referral.isValid(clock.instant()))
                .flatMap(referral -> tickets.find(referral.ticket())
                        .expand(ticket -> Mono.justOrEmpty(ticket.mergedInto()).flatMap(tickets::find))
                        .last()
                        .map(ticket -> new Case(referral, ticket)));
    }

    /** Records an answer, and tells the assignee and who has asked. Returns empty if no answer is taken any more. */
    @Transactional
    public Mono<Ticket> answer(long id, String words, boolean done) {
        return find(id).filter(open ->
                        open.referral.takesAnswers() && open.ticket.status().isOpen())
                // A form that is sent twice counts once.
                .filterWhen(open -> sql.update("""
                                update ticket_referral set answer = $2, answers = answers + 1, done_at = $3
                                where id = $1 and done_at is null and (answer <> $2 or $4)""", id, words, done ? clock.instant() : null, done)
                        .map(rows -> rows == 1))
                .flatMap(open -> note(
                                open.ticket,
                                Actor.SYSTEM,
                                done ? ChangeReason.REFERRAL_DONE : ChangeReason.REFERRAL_ANSWERED,
                                open.referral.party() + "：" + words)
                        .delayUntil(ticket -> tell(open, done ? "work-referral-done" : "work-referral-answered")));
    }

    /** The words stay on the ticket, where the usual rules say who may read them. The assignee gets the link to it. */
    private Mono<Void> tell(Case open, String name) {
        Notice notice = Notice.of(name)
                .with("name", open.referral.party())
                .with("ticket.number", open.ticket.number())
                .with("ticket.title", open.ticket.title());
        return Flux.just(open.referral.staff())
                .concatWith(Mono.justOrEmpty(open.ticket.assignee()))
                .distinct()
                .concatMap(colleague -> placeFor(colleague, open.ticket)
                        .flatMap(place -> notifications.sendToStaff(
                                colleague,
                                notice.with("ticket.place", place).with(StaffMessages.RECIPIENT, colleague.value()))))
                .then();
    }

    /** Whoever made the referral may no longer see the ticket. */
    private Mono<String> placeFor(StaffId colleague, Ticket ticket) {
        return colleagues
                .find(colleague)
                .flatMap(viewers::visibilityOf)
                .filter(visibility -> visibility.covers(ticket))
                .map(visibility -> visibility.mask(ticket).placeText())
                .defaultIfEmpty("");
    }

    private Mono<Ticket> note(Ticket ticket, Actor actor, ChangeReason cause, String text) {
        return ticketService.change(
                ticket.number(),
                TicketCommand.of(TicketAction.NOTE, actor, text).because(cause).inPrivate());
    }
}
