package org.bandeng.ticket.survey;

import java.time.Clock;
import java.util.Collection;
import java.util.Map;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.data.Sql;
import org.bandeng.poll.Tally;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.IllegalTicketActionException;
import org.bandeng.ticket.Resolution;
import org.bandeng.ticket.ResolutionFeedback;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.TicketListener;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Asks after each resolution and takes the marks. */
@Service
public class SurveyService implements TicketListener, ResolutionFeedback {

    /** The highest mark that counts as discontent: the ticket is taken up again. */
    public static final int LOW = 2;

    private static final String SELECT = """
            select s.id, t.number as ticket, s.asked_at, s.score, s.comment
            from survey s join ticket t on t.id = s.ticket_id\s""";

    private final Sql sql;
    private final TicketRepository tickets;
    private final ObjectProvider<TicketService> ticketService;
    private final Clock clock;

    /** @param ticketService looked up late, because the desk in turn tells this listener */
    SurveyService(Sql sql, TicketRepository tickets, ObjectProvider<TicketService> ticketService, Clock clock) {
        this.sql = sql;
        this.tickets = tickets;
        this.ticketService = ticketService;
        this.clock = clock;
    }

    /** Of a danger, nobody may be half content. */
    private static int low(Ticket ticket) {
        return ticket.urgent() ? LOW + 1 : LOW;
    }

    /** Everybody who reported a resolved ticket is asked; the question itself is a notice like others. */
    @Override
    public Mono<Void> onEvent(Ticket ticket, TicketEvent event) {
        if (event.action() == TicketAction.REOPEN) {
            return withdraw(ticket);
        }
        if (event.action() != TicketAction.RESOLVE) {
            return Mono.empty();
        }
        return sql.execute("""
                        insert into survey (ticket_id, resident_id, asked_at)
                        select $1, resident_id, $2 from (
                            select resident_id from ticket where id = $1
                            union select resident_id from ticket_follower where ticket_id = $1) reporter
                        where exists (select 1 from resident r where r.id = resident_id and r.erased_at is null)
                        order by resident_id""", ticket.id(), event.at());
    }

    /** What is worked on again nobody is asked about; they are when it is resolved again. */
    private Mono<Void> withdraw(Ticket ticket) {
        return sql.execute("delete from survey where ticket_id = $1 and score is null", ticket.id());
    }

    @Override
    public Mono<Tally> of(Ticket ticket) {
        return sql.queryFirst(Tally.class, """
                        select count(*) as asked, count(*) filter (where score > $1) as fixed,
                            count(*) filter (where score <= $1) as not_fixed
                        from survey where ticket_id = $2
                          and asked_at = (select max(asked_at) from survey where ticket_id = $2)""", low(ticket), ticket.id());
    }

    /** The unanswered survey of the resident's ticket. */
    public Mono<Survey> open(ResidentId resident, TicketNumber ticket) {
        return sql.queryFirst(
                Survey.class,
                SELECT + "where s.resident_id = $1 and t.number = $2 and s.score is null order by s.id desc limit 1",
                resident,
                ticket);
    }

    /** Who was asked about the last resolution and has not answered. */
    public Flux<ResidentId> silent(TicketId ticket) {
        return lastAsked(ticket, "score is null");
    }

    /** Whose low mark was the last one; empty: nobody gave one. */
    public Mono<ResidentId> lastDiscontent(TicketId ticket) {
        return sql.queryFirst(ResidentId.class, """
                        select resident_id from survey where ticket_id = $1 and score <= $2
                        order by answered_at desc limit 1""", ticket, LOW);
    }

    private Flux<ResidentId> lastAsked(TicketId ticket, String which) {
        return sql.query(ResidentId.class, """
                        select resident_id from survey where ticket_id = $1
                          and asked_at = (select max(asked_at) from survey where ticket_id = $1) and %s
                        order by id""".formatted(which), ticket);
    }

    /** The last marks of some tickets, by number; tickets without a mark are not in it. */
    public Mono<Map<TicketNumber, Integer>> marks(Collection<TicketNumber> tickets) {

        return sql.query(Score.class, """
                        select distinct on (t.number) t.number, s.score from survey s join ticket t on t.id = s.ticket_id
                        where t.number = any($1::bigint[]) and s.score is not null order by t.number, s.id desc""", tickets).collectMap(Score::number, Score::score);
    }

    private record Score(TicketNumber number, int score) {}

    /** The surveys of a ticket, latest first. */
    public Flux<Survey> ofTicket(TicketId ticket) {
        return sql.query(Survey.class, SELECT + "where s.ticket_id = $1 order by s.id desc", ticket);
    }

    /**
     * Takes a mark. When enough of those who were asked are content the ticket is closed; when they can no longer be, it is taken
     * up again, one level up.
     *
     * @return what the mark led to; empty if there is no open survey of that resident for the ticket
     */
    public Mono<Rated> rate(ResidentId resident, TicketNumber ticket, int score) {
        return sql.update("""
                        update survey s set score = $1, answered_at = $2 from ticket t
                        where t.id = s.ticket_id and t.number = $3 and s.resident_id = $4 and s.score is null
                          and s.asked_at = (select max(asked_at) from survey where ticket_id = t.id)""", score, clock.instant(), ticket, resident)
                .filter(rows -> rows > 0)
                .flatMap(rows -> tickets.byNumber(ticket))
                .flatMap(rated ->
                        moveOn(rated, rated.resident().equals(resident) ? Actor.RESIDENT : Actor.NEIGHBOUR, score));
    }

    /**
     * Takes the mark that somebody without WeChat gave to a member of the staff who rang them up.
     *
     * @return as {@link #rate}; empty also if it was that member of the staff who resolved the ticket
     */
    public Mono<Rated> rateFor(TicketNumber ticket, int score, StaffId staff) {
        return sql.update("""
                        update survey s set score = $1, answered_at = $2 from ticket t
                        where t.id = s.ticket_id and t.number = $3 and s.resident_id = t.resident_id and s.score is null
                          and s.asked_at = (select max(asked_at) from survey where ticket_id = t.id)
                          and exists (select 1 from resident r where r.id = t.resident_id and r.open_id like 'caller-%')
                          and not exists (select 1 from ticket_event e where e.ticket_id = t.id and e.type = 'resolve' and e.staff_id = $4)""", score, clock.instant(), ticket, staff)
                .filter(rows -> rows > 0)
                .flatMap(rows -> tickets.byNumber(ticket))
                .flatMap(rated -> moveOn(rated, Actor.staff(staff), score));
    }

    /**
     * What a mark led to.
     *
     * @param low whether it shows discontent
     * @param reopened whether the ticket was taken up again
     */
    public record Rated(boolean low, boolean reopened) {}

    /** Adds free words to the last mark that the resident gave the ticket. */
    public Mono<Void> remark(ResidentId resident, TicketNumber ticket, String words) {
        return sql.execute("""
                        update survey set comment = $1 where id = (
                            select s.id from survey s join ticket t on t.id = s.ticket_id
                            where t.number = $2 and s.resident_id = $3 and s.score is not null
                            order by s.answered_at desc limit 1)""", words, ticket, resident);
    }

    /** The ticket may have moved on since it was asked about; then the mark alone is kept. */
    private Mono<Rated> moveOn(Ticket ticket, Actor who, int score) {
        boolean low = score <= low(ticket);
        // Somebody who answers after nobody had does confirm it.
        Resolution end = !low && ticket.outcome() == Resolution.UNCONFIRMED ? Resolution.FIXED : null;
        TicketCommand rate =
                TicketCommand.of(TicketAction.RATE, who, String.valueOf(score)).as(end);
        return ticketService
                .getObject()
                .change(ticket.number(), rate)
                .flatMap(this::of)
                .flatMap(tally -> ticketService.getObject().applyFeedback(ticket.number(), tally))
                .map(moved -> new Rated(low, moved.status().isOpen()))
                .onErrorResume(IllegalTicketActionException.class, moved -> Mono.empty())
                .defaultIfEmpty(new Rated(low, false));
    }
}
