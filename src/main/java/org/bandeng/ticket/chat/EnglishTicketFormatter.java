package org.bandeng.ticket.chat;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.interpreter.english.EnglishPlaces;
import org.bandeng.ticket.Ticket;

/** Formats a ticket for a resident who writes English. */
public record EnglishTicketFormatter(NotificationTexts texts, PlaceDirectory directory, ZoneId zone) {

    /** A date stays true in a message that has to wait, and "tomorrow" would not. */
    private static final DateTimeFormatter DEADLINE = DateTimeFormatter.ofPattern("EEE d MMM, HH:mm", Locale.ENGLISH);

    /** Returns the variables of a script or a notice, with English values where they have any. */
    public Map<String, String> translate(Map<String, String> chinese, Ticket ticket) {
        Instant due = ticket.dueAt();
        String deadline = due == null || !ticket.status().isOpen() ? "" : DEADLINE.format(due.atZone(zone));
        String place = new EnglishPlaces(texts, directory).toEnglish(ticket.placeText());
        Map<String, String> values = new HashMap<>(chinese);
        values.put("ticket.number", ticket.number().toString());
        values.put("ticket.title", title(ticket));
        values.put("ticket.subject", "");
        values.put("ticket.place", place);
        values.put("ticket.due", deadline);
        values.put("due", deadline);
        Instant done = ticket.assignment().resolveBy();
        values.put("ticket.done", done == null ? "" : DEADLINE.format(done.atZone(zone)));
        values.put("title", title(ticket) + (place.isEmpty() ? "" : ", " + place));
        values.put("text", texts.render("english-status-" + TicketFormatter.statusCode(ticket), values));
        values.put("ticket.line", texts.render("english-line", values));
        return values;
    }

    List<Candidate> candidates(List<Ticket> tickets) {
        return tickets.stream()
                .map(ticket -> new Candidate(
                        ticket.number().toString(), texts.render("english-line", translate(Map.of(), ticket))))
                .toList();
    }

    /** A script's name is English, and stands in for a title that the list lacks. */
    private String title(Ticket ticket) {
        return texts.rows("english-titles").stream()
                .filter(row -> row.get(0).equals(ticket.category()))
                .map(row -> row.get(1))
                .findFirst()
                .orElse(ticket.category().replace('-', ' '));
    }
}
