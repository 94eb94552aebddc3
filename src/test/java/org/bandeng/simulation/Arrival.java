package org.bandeng.simulation;

import java.time.LocalDateTime;
import java.time.MonthDay;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A message as a phone shows it.
 *
 * @param template whether it is a template message, which has only a few values and leads to the ticket's page
 * @param written the time from which its reader counts 今天 and 明天: that of its stamp, or else that of its arrival
 */
record Arrival(String text, boolean template, LocalDateTime written) {

    private static final Pattern NUMBER = Pattern.compile("(?<!还约了|（同)编号 ([0-9]+)");
    private static final Pattern STAMP = Pattern.compile("(?m)^【([0-9]{2}-[0-9]{2}) ([0-9]{2}):([0-9]{2})】");

    /** Splits a bubble into the reply and the waiting messages that it carries. */
    static List<Arrival> split(String bubble, boolean template, LocalDateTime now) {
        List<Arrival> parts = new ArrayList<>();
        Matcher stamp = STAMP.matcher(bubble);
        LocalDateTime written = now;
        int start = 0;
        while (stamp.find()) {
            parts.add(new Arrival(bubble.substring(start, stamp.start()), template, written));
            start = stamp.end();
            written = MonthDay.parse("--" + stamp.group(1))
                    .atYear(now.getYear())
                    .atTime(Integer.parseInt(stamp.group(2)), Integer.parseInt(stamp.group(3)));
        }
        parts.add(new Arrival(bubble.substring(start), template, written));
        parts.removeIf(part -> part.text.isBlank());
        return parts;
    }

    /** Returns what a text says about a ticket. Each line is about the ticket that was named last. */
    static String about(String text, TicketState ticket) {
        String number = String.valueOf(ticket.number());
        if (!text.contains(number)) {
            return "";
        }
        List<String> lines = new ArrayList<>();
        boolean meant = false;
        for (String line : text.lines().toList()) {
            Matcher named = NUMBER.matcher(line);
            // A neighbour's ticket is shown without its number, and a new report's place comes before its number.
            meant = named.find()
                    ? named.group(1).equals(number)
                    : meant && !line.isEmpty() && !line.contains("邻居已经报过") && !line.startsWith("地点按");
            if (meant) {
                lines.add(line);
            }
        }
        return String.join("\n", lines);
    }

    /** Returns the part about a ticket, whose text may be empty. */
    Arrival about(TicketState ticket) {
        boolean whole = template && text.lines().anyMatch(String.valueOf(ticket.number())::equals);
        return whole ? this : new Arrival(about(text, ticket), template, written);
    }

    Wording wording() {
        return new Wording(text, written);
    }
}
