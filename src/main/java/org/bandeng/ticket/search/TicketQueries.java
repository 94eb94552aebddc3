package org.bandeng.ticket.search;

import static org.bandeng.ticket.TicketRepository.COLUMNS;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.CharacterVariants;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.community.household.RegisteredNames;
import org.bandeng.data.Sql;
import org.bandeng.data.SqlParameters;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketVisibility;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Queries ticket lists. Uses keyset paging, so later pages are as fast as the first. */
@Repository
@RequiredArgsConstructor
public class TicketQueries {

    private static final String ORDER = " order by (urgent and open) desc, updated_at desc, id desc ";
    private static final String ORDER_BY_DEADLINE = " order by due_at, id ";

    /** Matches the display name of a resident who has no name. */
    private static final Pattern RESIDENT = Pattern.compile("居民\\s*([1-9][0-9]{0,17})");

    private static final int MIN_NAME_LENGTH = 2;
    private static final int BATCH_SIZE = 500;

    /** A search first reads this many tickets in the order of the list, which takes some milliseconds. */
    private static final int HEAD_SIZE = 5_000;

    private final Clock clock;
    private final PhoneContacts contacts;
    private final RegisteredNames register;
    private final PlaceRepository places;
    private final ResidentRepository residents;
    private final StaffRepository staff;
    private final Sql sql;

    /**
     * A page of a list.
     *
     * @param next the cursor of the next page; null on the last page
     */
    public record Page(List<Ticket> tickets, @Nullable TicketCursor next) {
        public Page {
            tickets = List.copyOf(tickets);
        }
    }

    /**
     * Returns a page of matching tickets in the filter's order.
     *
     * @param after the cursor; null for the first page
     */
    public Mono<Page> page(TicketFilter filter, @Nullable TicketCursor after, int size) {
        return resolve(filter)
                .flatMap(resolved -> rows(filter, resolved, after, size + 1)
                        .collectList()
                        .map(rows -> {
                            boolean more = rows.size() > size;
                            List<Ticket> shown = more ? rows.subList(0, size) : rows;
                            return new Page(
                                    matchingAfterMasking(shown, filter, resolved.text),
                                    more ? TicketCursor.after(shown.get(size - 1), filter.byDeadline()) : null);
                        }));
    }

    /**
     * Returns all matching tickets in the filter's order, {@link #inBatches in batches}. It reads all their ids first, which take 8
     * bytes each: paging would miss a ticket that changes meanwhile, because a change moves it to the front.
     */
    public Flux<List<Ticket>> all(TicketFilter filter) {
        return resolve(filter).flatMapMany(resolved -> {
            SqlParameters values = new SqlParameters();
            List<String> conditions = conditions(filter, resolved, values);
            conditions.add(resolved.text.matches(values));
            return sql.stream(Long.class, "select id from ticket" + where(conditions) + order(filter), values)
                    .collect(LongStream::builder, LongStream.Builder::add)
                    .flatMapMany(ids -> inBatches(ids.build().toArray(), filter.visibility()))
                    .map(batch -> matchingAfterMasking(batch, filter, resolved.text));
        });
    }

    /**
     * Loads tickets in the order of their ids in the array, without those that are no longer visible. A batch is read when the
     * subscriber asks for it, and no connection is held in between.
     */
    public Flux<List<Ticket>> inBatches(long[] ids, TicketVisibility visibility) {
        return Flux.range(0, (ids.length + BATCH_SIZE - 1) / BATCH_SIZE)
                .map(batch -> Arrays.stream(ids, batch * BATCH_SIZE, Math.min(ids.length, (batch + 1) * BATCH_SIZE))
                        .boxed()
                        .toList())
                .concatMap(batch -> sql.query(Ticket.class, "select " + COLUMNS + """
                        from unnest($1::bigint[]) with ordinality given (id, position) join ticket using (id) order by position""", batch)
                        .filter(visibility::covers)
                        .collectList());
    }

    /** Returns the tickets with these numbers, in no order. */
    public Flux<Ticket> withNumbers(List<TicketNumber> numbers) {
        return sql.query(Ticket.class, "select " + COLUMNS + "from ticket where number = any($1::bigint[])", numbers);
    }

    /**
     * Returns the tickets that still match after masking. Without this check, a viewer could guess a masked number digit by
     * digit.
     */
    private static List<Ticket> matchingAfterMasking(List<Ticket> tickets, TicketFilter filter, TextSearch text) {
        if ((text.words().isEmpty() && filter.tag().isEmpty())
                || filter.visibility().seesResidents()) {
            return tickets;
        }
        return tickets.stream()
                .filter(ticket -> {
                    Ticket seen = filter.visibility().mask(ticket);
                    return (filter.tag().isEmpty() || seen.labels().tags().contains(filter.tag()))
                            && text.isShownBy(seen);
                })
                .toList();
    }

    private Mono<Resolved> resolve(TicketFilter filter) {
        String name = filter.visibility().seesResidents() ? filter.text().strip() : "";
        Flux<ResidentId> waiting =
                filter.view() == TicketFilter.View.TO_ANSWER ? residents.findWithStaff() : Flux.empty();
        return Mono.zip(places.directory(), reporters(name, filter).collectList(), assignees(name))
                .map(found ->
                        new TextSearch(TextSearch.wordsOf(filter.text(), found.getT1()), found.getT2(), found.getT3()))
                .zipWith(waiting.collectList(), Resolved::new);
    }

    /** Finds residents by name, phone number or id (居民 17). */
    private Flux<ResidentId> reporters(String words, TicketFilter filter) {
        Matcher number = RESIDENT.matcher(words);
        if (number.matches()) {
            return Flux.just(new ResidentId(Long.parseLong(number.group(1))));
        }
        if (words.length() < MIN_NAME_LENGTH) {
            return Flux.empty();
        }
        Flux<ResidentId> byCard = contacts.search(CharacterVariants.regex(words), words);
        return filter.inRegister()
                ? byCard.concatWith(register.find(words, filter.visibility().scope()))
                : byCard;
    }

    private Mono<List<StaffId>> assignees(String name) {
        Pattern wanted = Pattern.compile("(?iu)" + CharacterVariants.regex(name));
        return (name.length() < MIN_NAME_LENGTH ? Flux.<StaffMember>empty() : staff.all())
                .filter(member -> wanted.matcher(member.name()).find())
                .map(StaffMember::id)
                .collectList();
    }

    private Flux<Ticket> rows(TicketFilter filter, Resolved resolved, @Nullable TicketCursor after, int limit) {
        SqlParameters values = new SqlParameters();
        List<String> conditions = conditions(filter, resolved, values);
        if (after != null) {
            conditions.add(
                    filter.byDeadline()
                            ? "(due_at, id) > (:afterTime, :afterId)"
                            : "((urgent and open), updated_at, id) < (:afterFirst, :afterTime, :afterId)");
            values.with("afterTime", after.at());
            values.with("afterId", after.id().value());
            if (!filter.byDeadline()) {
                values.with("afterFirst", after.first());
            }
        }
        String rest = order(filter) + "limit :limit";
        values.with("limit", limit);
        if (resolved.text.words().isEmpty()) {
            return select("ticket" + where(conditions) + rest, values);
        }
        // Frequent words fill a page from the head of the list, and the text index is fast for all others.
        // Without "offset 0", the planner walks the whole list for a word that was frequent years ago.
        String matching = " ticket where " + resolved.text.matches(values);
        String head =
                "(select * from ticket" + where(conditions) + order(filter) + "limit " + HEAD_SIZE + ")" + matching;
        conditions.add(resolved.text.candidates(values));
        // The candidates are sorted first, so the exact check stops when the page is full.
        String indexed = """
                unnest(array(select id from (select * from ticket%s offset 0) ticket%s)) with ordinality found (found_id, position),
                lateral (select * from ticket where id = found_id offset 0)%s order by position limit :limit""".formatted(where(conditions), order(filter), matching);
        return select(head + rest, values)
                .collectList()
                .flatMapMany(found -> found.size() == limit ? Flux.fromIterable(found) : select(indexed, values));
    }

    private Flux<Ticket> select(String from, SqlParameters values) {
        return sql.query(Ticket.class, "select " + COLUMNS + "from " + from, values);
    }

    private static String where(List<String> conditions) {
        return conditions.isEmpty() ? "" : " where " + String.join(" and ", conditions);
    }

    private static String order(TicketFilter filter) {
        return filter.byDeadline() ? ORDER_BY_DEADLINE : ORDER;
    }

    /**
     * An external query for the tickets opened in a period.
     *
     * @param categories the categories to include
     * @param open true for open tickets, false for the others, null for both
     */
    public record PeriodQuery(
            Set<String> categories,
            Instant from,
            Instant until,
            @Nullable Boolean open,
            int offset,
            int limit) {
        public PeriodQuery {
            categories = Set.copyOf(categories);
        }
    }

    /**
     * Returns the tickets opened in a period and not withdrawn, latest first. An urgent ticket counts as opened at the start of
     * its day, which is its published time.
     */
    public Flux<Ticket> opened(PeriodQuery query) {
        String status = query.open() == null ? "" : query.open() ? " and open" : " and not open";
        return sql.query(
                Ticket.class,
                "select " + COLUMNS + """
                        from ticket where opened_at between :from and :until + interval '1 day'
                            and case when urgent then date_trunc('day', opened_at, :zone) else opened_at end between :from and :until
                            and category = any(:categories)
                          and status <> 'withdrawn'%s order by opened_at desc, id desc offset :offset limit :limit""".formatted(status),
                SqlParameters.of(query).with("zone", clock.getZone().getId()));
    }

    /** Builds SQL conditions only for the criteria that are set, so each list can use its own index. Leaves the text out. */
    private List<String> conditions(TicketFilter filter, Resolved resolved, SqlParameters values) {
        List<String> conditions = new ArrayList<>();
        boolean whatever = filter.view() == TicketFilter.View.ALL
                || filter.view() == TicketFilter.View.DISCARDED
                || filter.view() == TicketFilter.View.MENTIONED
                || filter.view() == TicketFilter.View.COMPLAINED;
        if (!whatever || filter.byDeadline()) {
            conditions.add("open");
        }
        addViewCondition(filter.view(), filter.visibility(), resolved, conditions, values);
        addVisibilityCondition(filter.visibility(), conditions, values);
        Scope places = filter.places();
        if (places != null && !places.isEverywhere()) {
            conditions.add("place_id = any(:places)");
            values.with("places", places.ids());
        }
        if (filter.status() != null) {
            conditions.add("status = :status");
            values.with("status", filter.status().stored());
        }
        if (!filter.category().isEmpty()) {
            conditions.add("category = :category");
            values.with("category", filter.category());
        }
        if (filter.assignee() != null) {
            conditions.add("assignee_id = :assignee");
            values.with("assignee", filter.assignee().value());
        }
        if (filter.level() != null) {
            conditions.add("level = :level");
            values.with("level", filter.level().code());
        }
        if (filter.mark() != null) {
            conditions.add("exists (select 1 from survey s where s.ticket_id = ticket.id and s.score = :mark)");
            values.with("mark", filter.mark());
        }
        if (filter.from() != null) {
            conditions.add("opened_at >= :from");
            values.with("from", filter.from());
        }
        if (filter.until() != null) {
            conditions.add("opened_at < :until");
            values.with("until", filter.until());
        }
        if (!filter.tag().isEmpty()) {
            conditions.add("tags @> array[:tag]::text[]");
            values.with("tag", filter.tag());
        }
        return conditions;
    }

    private void addViewCondition(
            TicketFilter.View view,
            TicketVisibility visibility,
            Resolved resolved,
            List<String> conditions,
            SqlParameters values) {
        switch (view) {
            case ALL, OPEN -> {}
            case UNASSIGNED -> conditions.add("assignee_id is null");
            case SOON -> {
                conditions.add("due_at >= :now and remind_at is null");
                values.with("now", Instant.now(clock));
            }
            case OVERDUE -> {
                conditions.add("first_missed(ticket, :now) is not null");
                values.with("now", Instant.now(clock));
            }
            case TODAY -> conditions.add("priority = 'today'");
            case COMPLAINED -> conditions.add("complained_at is not null");
            case DISCARDED -> conditions.add(TicketRepository.DISCARDED);
            case TO_ANSWER -> {
                conditions.add("resident_id = any(:withStaff::bigint[])");
                values.with("withStaff", resolved.withStaff);
            }
            case MENTIONED -> {
                conditions.add("id in (select ticket_id from ticket_mention where staff_id = :called)");
                values.with(
                        "called",
                        visibility.staff() == null ? 0L : visibility.staff().value());
            }
        }
    }

    /** Restricts the query to the user's scope plus the tickets assigned to them. */
    private static void addVisibilityCondition(
            TicketVisibility visibility, List<String> conditions, SqlParameters values) {
        if (visibility.scope().firm() != null) {
            conditions.add(visibility.firmCondition("ticket"));
        }
        if (visibility.scope().isEverywhere()) {
            return;
        }
        StaffId staff = visibility.staff();
        conditions.add(staff == null ? "place_id = any(:seen)" : "(place_id = any(:seen) or assignee_id = :me)");
        values.with("seen", visibility.scope().ids());
        if (staff != null) {
            values.with("me", staff.value());
        }
    }

    /** The parts of a filter that other tables decide. */
    private record Resolved(TextSearch text, List<ResidentId> withStaff) {}

    /**
     * Extra columns of a ticket list.
     *
     * @param lateSince the first missed deadline, or null
     * @param resolvedAt null if the ticket is not resolved
     */
    public record Details(
            TicketId id,
            @Nullable Instant lateSince,
            @Nullable Instant resolvedAt,
            @Nullable Instant complainedAt) {}

    public Flux<Details> details(List<Ticket> tickets) {
        return sql.query(Details.class, """
                select t.id, first_missed(t, $2) as late_since, t.complained_at,
                    case when t.status in ('resolved', 'closed') then t.resolved_at end as resolved_at
                from ticket t where t.id = any($1::bigint[])""", tickets.stream().map(Ticket::id).toList(), clock.instant());
    }
}
