package org.bandeng.simulation;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;

/** Reads what the program has stored in one month, with plain SQL. */
final class Records {

    private static final String TICKETS = """
            select t.*, concat(compound.name, building.name, p.name) as stairwell,
                array(select resident_id from ticket_follower where ticket_id = t.id order by 1) as followers,
                array(select score from survey where ticket_id = t.id and score is not null order by id) as ratings,
                array(select distinct office from ticket_event where ticket_id = t.id and office is not null order by 1) as offices
            from ticket t left join place p on p.id = t.place_id left join place building on building.id = p.parent_id
            left join place compound on compound.id = building.parent_id order by t.id""";

    private final JdbcTemplate database;
    private final SimulatedClock clock;
    private final Map<Long, Person> byResident = new HashMap<>();
    private final Map<Long, Person> byStaff = new HashMap<>();
    private long lastMessage;
    private long lastEvent;

    /** An announced outage of one building. */
    record Outage(long id, String building, LocalDateTime start, LocalDateTime end) {}

    Records(SimulatedProgram simulated, Map<Person, Long> residentIds) {
        database = simulated.database;
        clock = simulated.clock;
        residentIds.forEach((person, id) -> byResident.put(id, person));
        simulated.staffIds.forEach((person, id) -> byStaff.put(id, person));
        newMessages();
    }

    Map<Long, TicketState> tickets() {
        Map<Long, TicketState> tickets = new LinkedHashMap<>();
        database.query(connection -> connection.prepareStatement(TICKETS), (row, index) -> ticket(row))
                .forEach(ticket -> tickets.put(ticket.id(), ticket));
        return tickets;
    }

    private TicketState ticket(ResultSet row) throws SQLException {
        return new TicketState(
                row.getLong("id"),
                row.getLong("number"),
                row.getInt("version"),
                Objects.requireNonNull(time(row, "opened_at")),
                row.getLong("resident_id"),
                byResident.get(row.getLong("resident_id")),
                Stream.of((Long[]) row.getArray("followers").getArray())
                        .map(byResident::get)
                        .filter(Objects::nonNull)
                        .toList(),
                row.getString("category"),
                row.getString("status"),
                row.getString("level"),
                row.getString("office"),
                List.of((String[]) row.getArray("offices").getArray()),
                row.getString("words").isEmpty(),
                row.getBoolean("urgent"),
                row.getString("priority").equals("today"),
                row.getString("place_text"),
                row.getString("stairwell"),
                row.getLong("assignee_id"),
                byStaff.get(row.getLong("assignee_id")),
                time(row, "due_at"),
                time(row, "resolve_by"),
                time(row, "appointment_start"),
                time(row, "appointment_end"),
                Objects.toString(row.getString("proposal_side"), ""),
                time(row, "proposal_start"),
                Objects.toString(row.getString("waiting_for"), ""),
                List.of((Integer[]) row.getArray("ratings").getArray()));
    }

    List<SentMessage> newMessages() {
        List<SentMessage> messages = messages("m.id > ?", lastMessage);
        messages.forEach(message -> lastMessage = message.id());
        return messages;
    }

    /** Returns the messages that staff see as not delivered. */
    List<SentMessage> undelivered() {
        return messages("d.status in ('pending', 'sending', 'held', 'unconfirmed')");
    }

    /** Returns those of the messages that have been sent by now, as they were sent. */
    List<SentMessage> sentOf(List<SentMessage> waiting) {
        Object ids = waiting.stream().mapToLong(SentMessage::id).toArray();
        return waiting.isEmpty()
                ? List.of()
                : messages("d.status = 'sent' and d.channel in ('service', 'passive') and m.id = any(?)", ids);
    }

    private List<SentMessage> messages(String condition, Object... values) {
        return database.query(
                """
                select m.id, m.resident_id, m.ticket_id, m.notice, m.content, m.facts::text, d.important, m.created_at
                from message m left join delivery d on d.message_id = m.id where m.direction = 'out' and %s order by m.id""".formatted(condition),
                (row, index) -> new SentMessage(
                        row.getLong("id"),
                        row.getLong("resident_id"),
                        byResident.get(row.getLong("resident_id")),
                        row.getLong("ticket_id"),
                        row.getString("notice"),
                        row.getString("content"),
                        row.getString("facts"),
                        row.getBoolean("important"),
                        time(row, "created_at")),
                values);
    }

    Map<Long, List<String>> newEvents() {
        Map<Long, List<String>> events = new HashMap<>();
        database.query(
                "select id, ticket_id, concat_ws('/', type, cause) as name from ticket_event where id > ? order by id",
                row -> {
                    lastEvent = row.getLong("id");
                    events.computeIfAbsent(row.getLong("ticket_id"), id -> new ArrayList<>())
                            .add(row.getString("name"));
                },
                lastEvent);
        return events;
    }

    boolean hasDueTickets() {
        return database.queryForObject("select exists (select from ticket where due_at <= ?)", Boolean.class, now());
    }

    long placeId(String building) {
        return database.queryForObject(
                "select p.id from place p join place estate on estate.id = p.parent_id where p.name = ? and estate.name = '幸福里'",
                Long.class,
                building);
    }

    /** Returns the outages that have not ended, the oldest first. */
    List<Outage> outages() {
        return database.query(
                """
                select a.id, p.name, a.starts_at, a.ends_at from activity a join place p on p.id = a.place_id
                where a.kind = 'outage' and a.status = 'open' and a.ends_at > ? order by a.id""",
                (row, index) -> new Outage(
                        row.getLong("id"), row.getString("name"), time(row, "starts_at"), time(row, "ends_at")),
                now());
    }

    /** Returns the building of each resident who has stated a home. */
    Map<Person, String> homes() {
        Map<Person, String> homes = new EnumMap<>(Person.class);
        database.query("""
                select r.id, building.name from resident r join place unit on unit.id = r.home_id
                join place building on building.id = unit.parent_id""", row -> {
            Person person = byResident.get(row.getLong("id"));
            if (person != null) {
                homes.put(person, row.getString("name"));
            }
        });
        return homes;
    }

    boolean isErased(long resident) {
        return database.queryForObject(
                "select erased_at is not null from resident where id = ?", Boolean.class, resident);
    }

    /** Returns whether a ticket, its history or the messages about it contain the words. */
    boolean mentions(long ticket, String words) {
        return database.queryForObject("""
                select exists (select from (
                    select id as ticket_id, t::text as words from ticket t union all select ticket_id, e::text from ticket_event e
                    union all select ticket_id, m::text from message m) stored where ticket_id = ? and position(? in words) > 0)""", Boolean.class, ticket, words);
    }

    private Object now() {
        return clock.now().atZone(SimulatedClock.ZONE).toOffsetDateTime();
    }

    private static @Nullable LocalDateTime time(ResultSet row, String column) throws SQLException {
        return row.getTimestamp(column) == null
                ? null
                : LocalDateTime.ofInstant(row.getTimestamp(column).toInstant(), SimulatedClock.ZONE);
    }
}
