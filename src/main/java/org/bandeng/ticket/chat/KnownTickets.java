package org.bandeng.ticket.chat;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.PhoneContacts;
import org.bandeng.conversation.Arrival;
import org.bandeng.conversation.ArrivalSource;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.TicketSource;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.data.Read;
import org.bandeng.data.Sql;
import org.bandeng.data.UnitOfWork;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.YesNo;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.KnownTicket.Visit.Stage;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.nlu.danger.Triage;
import org.bandeng.notification.Outbox;
import org.bandeng.ticket.Labels;
import org.bandeng.ticket.LoadedTickets;
import org.bandeng.ticket.StoredTicket;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ticket.TriageService;
import org.bandeng.ticket.appointment.Appointment;
import org.bandeng.ticket.appointment.Proposal;
import org.bandeng.ticket.price.PriceRepository;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Loads the tickets that a message may be about, with one statement unless one of them is an open emergency. */
@Repository
@RequiredArgsConstructor
class KnownTickets implements TicketSource, ArrivalSource {

    private static final int MAX_TICKETS = 12;

    /** A bare number does not answer an older survey. */
    private static final Duration SURVEY_LIFE = Duration.ofDays(14);

    /** As long as {@code SurveyService} lets a rating be corrected. */
    private static final Duration CORRECTION_WINDOW = Duration.ofHours(1);

    /** Selects the tickets of {@code who}. A survey, a proposal, a quote or an offer counts from its arrival. The offsets keep each part a lookup by index. */
    private static final String KNOWN =
            """
            select t.*, k.assigned,
                   greatest(t.opened_at, (select max(m.created_at) from message m left join delivery d on d.message_id = m.id
                       where m.resident_id = who.sender_id and m.ticket_id = t.id and m.kind <> 'report'
                         and (d.problem is null or %3$s)),
                            (select max(e.at) from ticket_event e
                             where k.assigned and e.ticket_id = t.id and e.staff_id = t.assignee_id)) as told_at, surveys.*,
                   t.proposal_side is not null and coalesce((
                       select m.ticket_id = t.id and m.notice like '%%appointment-proposed'
                       from message m left join delivery d on d.message_id = m.id
                       where m.resident_id = who.sender_id and m.direction = 'out' and m.media_id is null
                         and (d.status is null or %3$s)
                       order by %5$s desc, m.id desc limit 1), false) as just_proposed,
                   t.proposal_side is not null and coalesce((
                       select %3$s from message m join delivery d on d.message_id = m.id
                       where m.ticket_id = t.id and m.resident_id = who.sender_id and m.notice like '%%appointment-proposed'
                       order by m.id desc limit 1), false) as proposal_arrived,
                   k.assigned and t.status = 'dispatched' and coalesce((
                       select not %3$s from message m join delivery d on d.message_id = m.id
                       where m.ticket_id = t.id and m.resident_id = who.sender_id and m.notice = 'work-offered'
                       order by m.id desc limit 1), false) as offer_waits,
                   exists (select 1 from ticket_price p where p.ticket_id = t.id and %4$s) and coalesce((
                       select %3$s from message m join delivery d on d.message_id = m.id
                       where m.ticket_id = t.id and m.resident_id = who.sender_id and m.facts ->> 'wording' = 'quote'
                       order by m.id desc limit 1), false) as quoted,
                   coalesce((select case when m.direction = 'in' or m.reply_to is not null then 'THEIRS'
                           when not (d.status is null or %3$s) or exists (
                                     select 1 from message later
                                     where later.resident_id = who.sender_id and later.id > m.id and later.id <> who.message_id
                                       and later.direction = 'in' and later.kind <> 'event'
                                       and later.created_at >= %5$s) then 'PAST'
                                 when t.status in ('accepted', 'in_progress', 'waiting')
                                      and m.notice in ('staff-message', 'progress', 'waiting-resident') then 'ASSIGNEES'
                                 else 'OURS' end
                       from message m left join delivery d on d.message_id = m.id
                       where m.resident_id = who.sender_id and m.ticket_id = t.id and m.kind <> 'report'
                       order by m.id desc limit 1), 'THEIRS') as last_word
            from ((select id, false as assigned from ticket where resident_id = who.sender_id
                   union select ticket_id, false from ticket_follower where resident_id = who.sender_id order by 1 desc limit %1$d)
                  union all
                  (select t.id, true from ticket t join staff s on s.id = t.assignee_id
                   where who.staff and s.resident_id = who.sender_id and t.open order by t.updated_at desc limit %1$d)
                  union all
                  (select t.id, true from staff s,
                       lateral (select id, status from ticket where assignee_id = s.id
                                order by (urgent and open) desc, updated_at desc limit %1$d) t
                   where who.staff and s.resident_id = who.sender_id and t.status = 'resolved')) k,
            lateral (%2$s where t.id = k.id offset 0) t,
            lateral (select case when (array_agg(score order by id desc))[1] is null then max((
                         select %5$s from message m join delivery d on d.message_id = m.id
                         where m.ticket_id = t.id and m.resident_id = who.sender_id and starts_with(m.choices, 'rate:')
                           and m.created_at >= asked_at and not exists (select from message next where next.ticket_id = t.id
                                   and next.resident_id = m.resident_id and next.id > m.id and next.notice in ('resolved', 'explained'))
                               and %3$s order by m.id limit 1)) filter (where score is null) end as survey_at,
                     -- A rating cannot be corrected once the next survey is on its way.
                    case when (array_agg(score order by id desc))[1] is not null then max(answered_at) end as rated_at,
                    count(declined_at) > 0 as declined
                 from survey where ticket_id = t.id and resident_id = who.sender_id) surveys
            where who.tickets or who.staff order by t.id desc offset 0""".formatted(MAX_TICKETS, StoredTicket.SELECT, Outbox.ARRIVED, PriceRepository.IS_OPEN, Outbox.ARRIVED_AT);

    private static final Read<Arrival.Key, Found> SITUATION = new Read<>(
            Arrival.Key.class,
            Found.class,
            "select * from (%s offset 0) who left join lateral (%s) known on true".formatted(Arrival.SELECT, KNOWN));

    private static final String OF_RESIDENT =
            "select known.* from (select $1::bigint as sender_id, $2::boolean as staff, $3::bigint as message_id, true as tickets) who, lateral ("
                    + KNOWN + ") known";

    private final Sql sql;
    private final WorkHandlers work;
    private final TriageService triages;
    private final Clock clock;

    @Override
    public Mono<Arrival> lookUp(InboundMessage message) {
        return sql.read(SITUATION, Arrival.Key.of(message, clock.instant()))
                .collectList()
                .flatMap(found -> {
                    Arrival arrival = found.get(0).arrival;
                    List<Row> rows = found.stream()
                            .map(Found::known)
                            .filter(Objects::nonNull)
                            .toList();
                    return LoadedTickets.current()
                            .doOnNext(loaded -> {
                                rows.forEach(row -> loaded.add(row.stored));
                                if (rows.size() < MAX_TICKETS) {
                                    loaded.markCompleteFor(arrival.sender().id());
                                }
                            })
                            .then(UnitOfWork.remember(new Remembered(rows)))
                            .then(UnitOfWork.remember(arrival))
                            .then(PhoneContacts.remember(arrival.sender().id(), arrival.contact()))
                            .thenReturn(arrival);
                });
    }

    private record Found(Arrival arrival, @Nullable Row known) {}

    private record Remembered(List<Row> rows) {}

    @Override
    public Mono<List<KnownTicket>> ticketsOf(MessageContext context) {
        if (!context.subjects().tickets() && !context.subjects().staff()) {
            return Mono.just(List.of());
        }
        return LoadedTickets.current()
                .filter(LoadedTickets::isUnchanged)
                .flatMap(loaded -> UnitOfWork.recall(Remembered.class))
                .map(Remembered::rows)
                .switchIfEmpty(sql.query(
                                Row.class,
                                OF_RESIDENT,
                                context.sender(),
                                context.subjects().staff(),
                                context.messageId())
                        .collectList())
                .flatMap(rows -> {
                    Instant now = clock.instant();
                    return Flux.fromIterable(rows)
                            .filter(row -> !(row.offerWaits && isBareAnswer(context)) && !row.isOldJob(now))
                            .concatMap(row -> withTriage(row, row.toTicket(context, now, clock.getZone())))
                            .collectList();
                });
    }

    /** Words such as 好的 take no job whose offer has not arrived. Words that name the job or the step still count. */
    private static boolean isBareAnswer(MessageContext context) {
        return context.content() instanceof InboundMessage.Content.Text said
                && said.choice().isEmpty()
                && (AnswerPatterns.normalize(said.text()).length() == 1
                        || YesNo.isYes(said.text())
                        || YesNo.isNo(said.text()));
    }

    /** The reporter of an alarm that staff have just merged into a neighbour's still needs its card. */
    private Mono<KnownTicket> withTriage(Row row, KnownTicket ticket) {
        boolean merged = row.stored.ticket().status() == TicketStatus.MERGED
                && ticket.changed().compareTo(Situation.Emergency.SAME_TALK) < 0;
        return ticket.urgent() && ticket.isOwn() && (ticket.isOpen() || merged)
                ? triages.read(row.stored.ticket())
                        .flatMap(triage -> triages.isStaffOnly(row.stored.ticket(), triage)
                                .map(ticket.withTriage(triage)::withStaffOnly))
                : Mono.just(ticket);
    }

    @Override
    public Mono<Command> workPhoto(MessageContext context) {
        return work.photo(context);
    }

    @Override
    public Flux<String> awaitingAnswer(MessageContext context) {
        return UnitOfWork.withoutFlush(sql.query(
                                Long.class,
                                "select number from ticket where resident_id = $1 and waiting_for = 'resident'",
                                context.sender())
                        .collectList())
                .flatMapIterable(numbers -> numbers)
                .map(String::valueOf);
    }

    @Override
    public Mono<Boolean> hasReportedBefore(MessageContext context, Instant time) {
        return context.subjects().tickets()
                ? sql.queryFirst(
                        Boolean.class,
                        "select exists (select 1 from ticket where resident_id = $1 and opened_at < $2)",
                        context.sender(),
                        time)
                : Mono.just(false);
    }

    private record Row(
            StoredTicket stored,
            boolean assigned,
            Instant toldAt,
            @Nullable Instant surveyAt,
            @Nullable Instant ratedAt,
            boolean declined,
            boolean justProposed,
            boolean proposalArrived,
            boolean offerWaits,
            boolean quoted,
            String lastWord) {

        /** A resolved job can be talked about, and taken back, for the rest of the conversation. */
        boolean isOldJob(Instant now) {
            return assigned
                    && !stored.ticket().status().isOpen()
                    && toldAt.plus(KnownTicket.ONE_CONVERSATION).isBefore(now);
        }

        KnownTicket toTicket(MessageContext context, Instant now, ZoneId zone) {
            Ticket ticket = stored.ticket();
            boolean own = ticket.resident().equals(context.sender());
            // A neighbour's words may name their door.
            boolean mayRead = own || assigned;
            return new KnownTicket(
                    ticket.number().toString(),
                    ticket.category(),
                    ticket.title(),
                    mayRead ? ticket.words() : "",
                    mayRead ? ticket.placeText() : context.directory().nameOf(ticket.place()),
                    ticket.place(),
                    assigned
                            ? KnownTicket.Relation.ASSIGNED
                            : own ? KnownTicket.Relation.OWN : KnownTicket.Relation.FOLLOWED,
                    progress(),
                    Duration.between(toldAt, now),
                    Duration.between(ticket.updatedAt(), now),
                    surveyed(now),
                    ratedAt != null && ratedAt.plus(CORRECTION_WINDOW).isAfter(now),
                    declined,
                    0,
                    mayRead && ticket.status().isOpen() ? visit(now, zone) : KnownTicket.Visit.NONE,
                    ticket.urgent(),
                    Triage.NONE,
                    false,
                    ticket.labels().priority() == Labels.Priority.TODAY,
                    ticket.company() != null,
                    KnownTicket.LastWord.valueOf(lastWord),
                    own && !assigned && quoted);
        }

        /** Once a reopened ticket is being worked on, a bare number more likely answers its assignee. */
        private @Nullable Duration surveyed(Instant now) {
            Ticket ticket = stored.ticket();
            boolean open = ticket.status().isOpen();
            boolean answerable = open ? !lastWord.equals("ASSIGNEES") : ticket.allows(TicketAction.RATE);
            Duration life = open ? KnownTicket.REPLY_WINDOW : SURVEY_LIFE;
            return surveyAt == null || !answerable || surveyAt.plus(life).isBefore(now)
                    ? null
                    : Duration.between(surveyAt, now);
        }

        private KnownTicket.Visit visit(Instant now, ZoneId zone) {
            Proposal proposal = stored.ticket().proposal();
            Appointment appointment = stored.ticket().appointment();
            boolean mine = proposal != null && assigned == (proposal.side() == Proposal.Side.STAFF);
            if (proposal != null && !proposal.time().isOver(now) && (mine || proposalArrived)) {
                Stage theirs = justProposed ? Stage.ASKED : Stage.PROPOSED;
                return new KnownTicket.Visit(
                        mine ? Stage.OFFERED : theirs, LocalDateTime.ofInstant(proposal.start(), zone));
            }
            return appointment == null || appointment.isOver(now)
                    ? KnownTicket.Visit.NONE
                    : new KnownTicket.Visit(Stage.AGREED, LocalDateTime.ofInstant(appointment.start(), zone));
        }

        private KnownTicket.Status progress() {
            return switch (stored.ticket().status()) {
                case OPENED, DISPATCHED -> KnownTicket.Status.DISPATCHED;
                case ACCEPTED, IN_PROGRESS, WAITING -> KnownTicket.Status.ACCEPTED;
                case RESOLVED -> KnownTicket.Status.RESOLVED;
                case CLOSED, MERGED -> KnownTicket.Status.CLOSED;
                case WITHDRAWN -> KnownTicket.Status.WITHDRAWN;
            };
        }
    }
}
