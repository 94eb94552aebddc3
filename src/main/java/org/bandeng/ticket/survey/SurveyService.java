package org.bandeng.ticket.survey;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffId;
import org.bandeng.conversation.history.StaffWaits;
import org.bandeng.data.Read;
import org.bandeng.data.Sql;
import org.bandeng.data.UnitOfWork;
import org.bandeng.data.Write;
import org.bandeng.notification.TicketDeliveries;
import org.bandeng.poll.Tally;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.IllegalTicketActionException;
import org.bandeng.ticket.Resolution;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.TicketListener;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.TicketStatus;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Creates surveys after each resolution and records the ratings. */
@Service
@RequiredArgsConstructor
public class SurveyService implements TicketListener, ResolutionFeedback {

    /** The highest rating that counts as dissatisfied and can reopen the ticket. */
    public static final int LOW = 2;

    /** Stands for a ticket's present version, where an answer does not tell which resolution it has seen. */
    public static final int LATEST_VERSION = Integer.MAX_VALUE;

    /** How long a resident can correct a rating. */
    private static final Duration CORRECTION_WINDOW = Duration.ofHours(1);

    /** A fault that returns later than this says little about the repair. */
    private static final Duration RECENT = Duration.ofDays(14);

    /** Holds for a survey {@code s} whose ticket has been resolved again since. */
    private static final String EARLIER =
            "s.asked_at < (select max(asked_at) from survey where ticket_id = s.ticket_id)";

    private static final String SELECT = """
            select s.id, t.number as ticket, s.asked_at, s.score, s.comment, s.resolver_id
            from survey s join ticket t on t.id = s.ticket_id\s""";

    /** Selects the id of the last survey that resident $1 had been sent when ticket $2 had version $3. */
    private static final String SEEN = """
            (select max(seen.id) from survey seen join ticket on ticket.id = seen.ticket_id
             where seen.resident_id = $1 and ticket.number = $2 and ($3 >= ticket.version or seen.asked_at <= (
                 select max(at) from ticket_event where ticket_id = ticket.id and version <= $3)))""";

    private static final Read<TicketId, Answer> LATEST = new Read<>(TicketId.class, Answer.class, """
            select id, resident_id, score from survey
            where ticket_id = given.value and asked_at = (select max(asked_at) from survey where ticket_id = given.value)""");

    private static final Write<Rating> RATE = Write.change(
            Rating.class,
            "update survey s set score = given.score, answered_at = at from given where s.id = survey and s.score is null");

    private final Sql sql;
    private final TicketRepository tickets;
    private final ResidentRepository residents;
    private final Respondents respondents;
    private final StaffWaits waits;
    private final TicketDeliveries deliveries;

    /** Resolved lazily, because that service depends on this listener. */
    private final ObjectProvider<TicketService> ticketService;

    private final Clock clock;

    /** Returns the highest rating that counts as dissatisfied. For emergencies this includes the neutral rating. */
    private static int low(Ticket ticket) {
        return ticket.urgent() ? LOW + 1 : LOW;
    }

    /** Creates a survey for each reporter of a resolved ticket. The question is sent as an ordinary notification. */
    @Override
    public Mono<Void> onEvent(Ticket ticket, TicketEvent event) {
        if (event.action() == TicketAction.REOPEN) {
            // A resolution that was entered by mistake takes its question back. Any other can still be rated.
            return event.cause() == ChangeReason.UNDONE ? deleteUnanswered(ticket) : Mono.empty();
        }
        if (event.action() == TicketAction.LINK && !ticket.status().isOpen()) {
            // An undone merge has taken its reporters away, and they must not be asked about somebody else's ticket.
            return sql.execute("""
                    delete from survey where ticket_id = $1 and score is null and resident_id <> $2
                        and resident_id not in (select resident_id from ticket_follower where ticket_id = $1)""", ticket.id(), ticket.resident());
        }
        if (event.action() != TicketAction.RESOLVE) {
            return Mono.empty();
        }
        return respondents
                .of(ticket, event)
                .collectList()
                .flatMapMany(residents::withoutErased)
                .collectSortedList(Comparator.comparingLong(ResidentId::value))
                .flatMap(asked -> sql.execute(
                        "insert into survey (ticket_id, resident_id, asked_at, resolver_id) select $1, unnest($2::bigint[]), $3, $4",
                        ticket.id(),
                        asked,
                        event.at(),
                        ticket.assignee()));
    }

    private Mono<Void> deleteUnanswered(Ticket ticket) {
        return sql.execute("""
                delete from survey where ticket_id = $1 and score is null and answered_at is null and asked_at >= (
                    select max(at) from ticket_event where ticket_id = $1 and type = 'resolve')""", ticket.id());
    }

    @Override
    public Mono<Tally> tally(Ticket ticket) {
        return latestAnswers(ticket).collectList().map(all -> {
            List<Integer> scores =
                    all.stream().map(Answer::score).filter(Objects::nonNull).toList();
            int fixed =
                    (int) scores.stream().filter(score -> score > low(ticket)).count();
            return new Tally(all.size(), fixed, scores.size() - fixed);
        });
    }

    /** A resident's survey. Its score is null until they answer. */
    public record Answer(
            long id, ResidentId resident, @Nullable Integer score) {}

    private record Rating(long survey, int score, Instant at) {}

    /** Returns a row for everybody who was asked last, with the ratings that the caller has not stored yet. */
    private Flux<Answer> latestAnswers(Ticket ticket) {
        return UnitOfWork.waiting(RATE)
                .defaultIfEmpty(List.of())
                .flatMapMany(ratings -> sql.read(LATEST, ticket.id())
                        .map(stored -> ratings.stream()
                                .filter(rating -> rating.survey == stored.id)
                                .map(rating -> new Answer(stored.id, stored.resident, rating.score))
                                .findAny()
                                .orElse(stored)));
    }

    /** Finds the survey that the resident saw at a version of the ticket, if it is unanswered or {@link #rateAsSeen} can correct it. */
    public Mono<Survey> findRatable(ResidentId resident, TicketNumber ticket, int version) {
        return sql.queryFirst(
                Survey.class,
                SELECT + "where (s.score is null or s.answered_at > $4 and %s) and s.id = %s".formatted(EARLIER, SEEN),
                resident,
                ticket,
                version,
                correctableSince());
    }

    private Instant correctableSince() {
        return clock.instant().minus(CORRECTION_WINDOW);
    }

    /** Returns each resident's latest answer about the repair of these tickets, or else their open survey. */
    public Flux<Answer> aboutRepairs(List<TicketNumber> numbers, Instant askedSince) {
        return sql.query(Answer.class, """
                select distinct on (s.resident_id) s.id, s.resident_id, s.score from survey s join ticket t on t.id = s.ticket_id
                where t.number = any($1::bigint[]) and s.asked_at >= $2 and t.outcome is distinct from 'explained'
                  and (s.score is not null or not t.open)
                order by s.resident_id, s.score is null, s.id desc""", numbers, askedSince);
    }

    /** Returns the residents who have not answered the latest survey, and may be reminded. */
    public Flux<ResidentId> nonRespondents(TicketId ticket) {
        return withoutDeclined(ticket, sql.query(ResidentId.class, """
                select resident_id from survey where ticket_id = $1 and score is null
                  and asked_at = (select max(asked_at) from survey where ticket_id = $1) order by id""", ticket));
    }

    /** Leaves out the residents who do not want to be asked about a ticket. */
    public Flux<ResidentId> withoutDeclined(TicketId ticket, Flux<ResidentId> asked) {
        return sql.query(
                        ResidentId.class,
                        "select resident_id from survey where ticket_id = $1 and declined_at is not null",
                        ticket)
                .collectList()
                .flatMapMany(declined -> asked.filter(resident -> !declined.contains(resident)));
    }

    /** Records that a resident does not want to be asked again, and drops the reminders that wait for them. They can still rate. */
    public Mono<Void> decline(ResidentId resident, TicketNumber ticket) {
        return sql.queryFirst(
                        Long.class,
                        "update survey set declined_at = $4 where id = %s returning ticket_id".formatted(SEEN),
                        resident,
                        ticket,
                        LATEST_VERSION,
                        clock.instant())
                .flatMap(id ->
                        deliveries.cancelFor(resident, id, List.of("survey-again", "unconfirmed", "still-fixed")));
    }

    /** Returns the resident who gave the latest low rating, or empty if there is none or two gave it at one time. */
    public Mono<ResidentId> lastDissatisfied(Ticket ticket) {
        return sql.queryFirst(ResidentId.class, """
                        select min(resident_id) from survey where ticket_id = $1 and score <= $2
                            and answered_at = (select max(answered_at) from survey where ticket_id = $1 and score <= $2)
                        having count(distinct resident_id) = 1""", ticket.id(), low(ticket));
    }

    /** Returns the ratings of each ticket. Unrated tickets are left out. */
    public Mono<Map<TicketId, Ratings>> ratingsOf(List<Ticket> rated) {
        return sql.query(
                        Score.class,
                        "select ticket_id, resident_id, score, resolver_id from survey where ticket_id = any($1::bigint[]) and score is not null order by asked_at, answered_at, id",
                        rated.stream().map(Ticket::id).toList())
                .collect(Collectors.groupingBy(
                        Score::ticketId, Collectors.collectingAndThen(Collectors.toList(), SurveyService::ratings)));
    }

    private record Score(
            TicketId ticketId,
            ResidentId residentId,
            int score,
            @Nullable StaffId resolver) {}

    private static Ratings ratings(List<Score> scores) {
        Map<ResidentId, Integer> latest = new HashMap<>();
        scores.forEach(each -> latest.put(each.residentId, each.score));
        return new Ratings(
                scores.stream()
                        .map(each -> new Ratings.Rating(each.score, each.resolver))
                        .toList(),
                Collections.min(latest.values()));
    }

    /** The surveys of the ticket's own reporter, latest first. */
    public Flux<Survey> ofReporter(Ticket ticket) {
        return sql.query(
                Survey.class,
                SELECT + "where s.ticket_id = $1 and s.resident_id = t.resident_id order by s.id desc",
                ticket.id());
    }

    /** The surveys of a ticket, latest first. */
    public Flux<Survey> ofTicket(TicketId ticket) {
        return sql.query(Survey.class, SELECT + "where s.ticket_id = $1 order by s.id desc", ticket);
    }

    /**
     * Records a rating. Closes the ticket once enough reporters are satisfied. Reopens it one level higher once that is no
     * longer possible.
     *
     * @return the result; empty if the resident has no open survey for the ticket
     */
    public Mono<RatingResult> rate(ResidentId resident, TicketNumber ticket, int score) {
        return tickets.byNumber(ticket)
                .filterWhen(found -> latestAnswers(found)
                        .filter(answer -> answer.resident.equals(resident) && answer.score == null)
                        .delayUntil(open -> sql.write(RATE, new Rating(open.id, score, clock.instant())))
                        .count()
                        .map(rated -> rated > 0))
                .flatMap(rated -> rated.status().isOpen()
                        ? rateReopened(rated, actor(rated, resident), score)
                        : applyRating(rated, actor(rated, resident), score));
    }

    /**
     * Like {@link #rate}, for the question at a version of the ticket. The rating of an earlier resolution changes no ticket, so a
     * second one simply replaces it.
     */
    public Mono<RatingResult> rateAsSeen(ResidentId resident, TicketNumber number, int score, int version) {
        Mono<RatingResult> earlier =
                version == LATEST_VERSION ? Mono.empty() : rateEarlier(SEEN, resident, number, version, score);
        return earlier.switchIfEmpty(Mono.defer(() -> rate(resident, number, score)));
    }

    /** Corrects the rating that the resident has just given, if it was for an earlier resolution. Otherwise like {@link #rate}. */
    public Mono<RatingResult> rateAgain(ResidentId resident, TicketNumber number, int score) {
        String justGiven = """
                (select given.id from survey given join ticket on ticket.id = given.ticket_id
                 where given.resident_id = $1 and ticket.number = $2 and ticket.version <= $3 and score is not null
                 order by answered_at desc limit 1)""";
        return rateEarlier(justGiven, resident, number, LATEST_VERSION, score)
                .switchIfEmpty(Mono.defer(() -> rate(resident, number, score)));
    }

    private Mono<RatingResult> rateEarlier(
            String survey, ResidentId resident, TicketNumber number, int version, int score) {
        return sql.update(
                        "update survey s set score = $4, answered_at = $5 where (score is null or answered_at > $6) and %s and id = %s"
                                .formatted(EARLIER, survey),
                        resident,
                        number,
                        version,
                        score,
                        clock.instant(),
                        correctableSince())
                .filter(rows -> rows > 0)
                .flatMap(rows -> tickets.byNumber(number))
                .map(ticket -> new RatingResult(score <= low(ticket), false));
    }

    /** Keeps the words of a resident who answers a recent survey by reopening the ticket. They have given no score, and still can. */
    public Mono<Void> answerNotFixed(ResidentId resident, TicketNumber number, String words) {
        return sql.execute(
                "update survey set answered_at = $4, comment = $5 where answered_at is null and score is null and asked_at > $6 and id = "
                        + SEEN,
                resident,
                number,
                LATEST_VERSION,
                clock.instant(),
                words,
                clock.instant().minus(RECENT));
    }

    /** Like {@link #rate}, for a rating of something larger. It says nothing of a resolution that has been reopened. */
    public Mono<RatingResult> rateIfFinished(ResidentId resident, TicketNumber number, int score) {
        return tickets.byNumber(number)
                .filter(ticket -> ticket.allows(TicketAction.RATE))
                .flatMap(ticket -> rate(resident, number, score));
    }

    /** A reopened ticket stays open, unless low ratings have reopened it and are too few after a correction. */
    private Mono<RatingResult> rateReopened(Ticket reopened, Actor who, int score) {
        if (score <= low(reopened)) {
            return tickets.history(reopened)
                    .filter(event -> event.action() == TicketAction.REOPEN)
                    .takeLast(1)
                    .any(event -> event.cause() == ChangeReason.LOW_MARK)
                    .map(byRatings -> new RatingResult(true, byRatings));
        }
        return undoReopening(reopened)
                .flatMap(resolved -> applyRating(resolved, who, score))
                .defaultIfEmpty(new RatingResult(false, false));
    }

    /** Undoes what a retracted rating has caused, because its author may never give another: a reopening, or the confirmation of the fix. */
    public Mono<Ticket> leaveUnrated(Ticket ticket) {
        return undoReopening(ticket)
                .switchIfEmpty(Mono.defer(() -> tally(ticket)).flatMap(tally -> {
                    boolean unconfirmed = ticket.status() == TicketStatus.CLOSED
                            && ticket.outcome() == Resolution.FIXED
                            && tally.fixed() == 0;
                    TicketCommand note = TicketCommand.of(TicketAction.NOTE, Actor.SYSTEM, "")
                            .because(ChangeReason.MARK_CORRECTED)
                            .withOutcome(unconfirmed ? Resolution.UNCONFIRMED : null)
                            .inPrivate();
                    return ticket.allows(TicketAction.NOTE)
                            ? ticketService.getObject().change(ticket.number(), note)
                            : Mono.just(ticket);
                }));
    }

    /** Makes a ticket resolved again if the ratings that reopened it no longer stand; otherwise returns empty. */
    private Mono<Ticket> undoReopening(Ticket reopened) {
        return tally(reopened).flatMap(tally -> ticketService.getObject().undoReopening(reopened.number(), tally));
    }

    /**
     * Records a rating that a resident without WeChat gave to staff by phone.
     *
     * @return see {@link #rate}; also empty if this staff member resolved the ticket
     */
    public Mono<RatingResult> rateByPhone(TicketNumber ticket, int score, StaffId staff) {
        return tickets.byNumber(ticket)
                .flatMap(found -> residents.find(found.resident()))
                .filter(reporter -> reporter.openId().isCaller())
                .flatMap(caller -> sql.update("""
                        update survey s set score = $1, answered_at = $2 from ticket t
                        where t.id = s.ticket_id and t.number = $3 and s.resident_id = t.resident_id and s.score is null
                          and s.asked_at = (select max(asked_at) from survey where ticket_id = t.id)
                          and not exists (select 1 from ticket_event e where e.ticket_id = t.id and e.type = 'resolve' and e.staff_id = $4)""", score, clock.instant(), ticket, staff))
                .filter(rows -> rows > 0)
                .flatMap(rows -> tickets.byNumber(ticket))
                .flatMap(rated -> applyRating(rated, Actor.staff(staff), score));
    }

    /**
     * The result of a rating.
     *
     * @param low whether it counts as dissatisfied
     * @param reopened whether the ticket was reopened
     */
    public record RatingResult(boolean low, boolean reopened) {}

    /**
     * Clears the resident's latest rating, so that {@link #rate} accepts another in the same transaction. The handover that a low
     * rating caused ends. A ticket that it has reopened stays open until the next rating or {@link #leaveUnrated}, and its assignee reads the words.
     *
     * @param rated the ticket whose rating is meant; null for any
     * @param version that of the ticket when the button was sent, or {@link #LATEST_VERSION}
     * @return the rated ticket; empty if the rating is older than an hour, or a later resolution has replaced it or the button
     */
    public Mono<Ticket> retract(ResidentId resident, @Nullable TicketId rated, int version, String words) {
        return sql.queryFirst(Retracted.class, """
                        update survey s set score = null, answered_at = null
                        from (select id, score, answered_at from survey where resident_id = $1 and answered_at > $2 and score is not null
                            and ($3::bigint is null or ticket_id = $3) order by answered_at desc limit 1) latest
                        where s.id = latest.id and asked_at = (select max(asked_at) from survey where ticket_id = s.ticket_id)
                            and not exists (select from ticket_event where ticket_id = s.ticket_id and type = 'resolve' and version > $4)
                        returning s.ticket_id, latest.score, latest.answered_at""", resident, correctableSince(), rated, version)
                .flatMap(rating -> tickets.find(rating.ticketId)
                        .delayUntil(ticket -> rating.score <= low(ticket)
                                ? waits.find(resident)
                                        .filter(StaffWaits.Wait::isRequest)
                                        .hasElement()
                                        .flatMap(requested -> requested
                                                ? Mono.empty()
                                                : residents.handBackIfHandedOverSince(resident, rating.answeredAt))
                                : Mono.empty()))
                .flatMap(ticket -> ticket.status().isOpen() && !words.isBlank()
                        ? ticketService
                                .getObject()
                                .change(
                                        ticket.number(),
                                        TicketCommand.of(TicketAction.ADD, actor(ticket, resident), words))
                        : Mono.just(ticket));
    }

    private record Retracted(TicketId ticketId, int score, Instant answeredAt) {}

    private static Actor actor(Ticket ticket, ResidentId resident) {
        return ticket.resident().equals(resident) ? Actor.RESIDENT : Actor.NEIGHBOUR;
    }

    /** Adds a comment to the resident's latest rating, and to the ticket's history, where its assignee reads it. */
    public Mono<Void> addComment(ResidentId resident, TicketNumber number, String words) {
        return Mono.just(words)
                .filter(said -> !said.isBlank())
                .flatMap(said -> sql.update("""
                        update survey set comment = concat_ws(chr(10), nullif(comment, ''), $1::text) where id = (
                            select s.id from survey s join ticket t on t.id = s.ticket_id
                            where t.number = $2 and s.resident_id = $3 and s.score is not null
                            order by s.answered_at desc limit 1)""", said, number, resident))
                .flatMap(rows -> tickets.byNumber(number))
                .filter(ticket -> ticket.allows(TicketAction.ADD))
                .flatMap(ticket -> ticketService
                        .getObject()
                        .change(
                                number,
                                TicketCommand.of(TicketAction.ADD, actor(ticket, resident), words)
                                        .because(ChangeReason.RATED)))
                .then();
    }

    /** Applies a rating to the ticket. If its status no longer allows that, the rating is only stored in the survey. */
    private Mono<RatingResult> applyRating(Ticket ticket, Actor who, int score) {
        boolean low = score <= low(ticket);
        // A late positive rating confirms an unconfirmed ticket.
        Resolution end = !low && ticket.outcome() == Resolution.UNCONFIRMED ? Resolution.FIXED : null;
        TicketCommand rate =
                TicketCommand.of(TicketAction.RATE, who, String.valueOf(score)).withOutcome(end);
        return ticketService
                .getObject()
                .change(ticket.number(), rate)
                .flatMap(this::tally)
                .flatMap(tally -> ticketService.getObject().applyFeedback(ticket.number(), tally))
                .map(moved -> new RatingResult(low, moved.status().isOpen()))
                .onErrorResume(IllegalTicketActionException.class, moved -> Mono.empty())
                .defaultIfEmpty(new RatingResult(low, false));
    }
}
