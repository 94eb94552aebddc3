package org.bandeng.ticket.search;

import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketId;

/**
 * A paging cursor that points after the last ticket shown.
 *
 * @param first whether that ticket is urgent and open
 * @param at its sort time: the last change or the deadline
 */
public record TicketCursor(boolean first, Instant at, TicketId id) {

    private static final Pattern FORMAT = Pattern.compile("([01])-([0-9]{1,18})-([0-9]{1,18})");
    private static final long MICROS = 1_000_000;
    private static final int NANOS = 1_000;

    public static TicketCursor after(Ticket last, boolean byDeadline) {
        Instant due = last.dueAt();
        Instant at = byDeadline && due != null ? due : last.updatedAt();
        return new TicketCursor(last.urgent() && last.status().isOpen(), at, last.id());
    }

    /** Formats the cursor for a URL. */
    @Override
    public String toString() {
        long micros = at.getEpochSecond() * MICROS + at.getNano() / NANOS;
        return "%d-%d-%d".formatted(first ? 1 : 0, micros, id.value());
    }

    /** Parses a cursor from a URL. Returns empty if it is malformed. */
    public static Optional<TicketCursor> parse(String text) {
        Matcher written = FORMAT.matcher(text);
        if (!written.matches()) {
            return Optional.empty();
        }
        long micros = Long.parseLong(written.group(2));
        return Optional.of(new TicketCursor(
                written.group(1).equals("1"),
                Instant.ofEpochSecond(micros / MICROS, micros % MICROS * NANOS),
                new TicketId(Long.parseLong(written.group(3)))));
    }
}
