package org.bandeng.support;

import java.util.List;

/** Reads what the database holds about a test resident's tickets. */
public record ResidentTickets(TestProgram program, TestResident resident) {

    /** Returns an SQL expression over the ticket {@code t} for each ticket, oldest first. */
    public List<Object> each(String expression) {
        return program
                .rows(
                        "select %s as value from ticket t join resident r on r.id = t.resident_id where open_id = '%s' order by t.id"
                                .formatted(expression, resident.openId()))
                .stream()
                .map(row -> row.get("value"))
                .toList();
    }

    /** Returns the notes of each ticket's history as one text. */
    public List<Object> notes() {
        return each("(select string_agg(note, '|' order by id) from ticket_event where ticket_id = t.id)");
    }
}
