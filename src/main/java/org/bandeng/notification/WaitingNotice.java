package org.bandeng.notification;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import lombok.With;
import org.bandeng.community.ResidentId;
import org.jspecify.annotations.Nullable;

/**
 * A notice that could not be sent when it was written. Its wording can be brought up to date, apart from what people have written.
 *
 * @param eventId the ticket event that it announces, if any
 * @param later the names of the notices about the same ticket that were written to the recipient since, and have not failed
 */
public record WaitingNotice(
        ResidentId recipient,
        @With String name,
        Map<String, String> facts,
        @With String text,
        @Nullable Long ticketId,
        @Nullable Long eventId,
        Instant writtenAt,
        List<String> later) {

    /** The facts that may hold a person's own words, or a name such as 光明天桥. */
    private static final List<String> QUOTED = List.of(
            "note",
            "summary",
            "text",
            "title",
            "name",
            "place",
            "ticket.title",
            NoticeTemplates.GIST,
            "ticket.place",
            "ticket.office",
            "staff.name");

    public String fact(String key) {
        return facts.getOrDefault(key, "");
    }

    /** Returns a copy with the present values of those facts that it has. */
    public WaitingNotice updated(Map<String, String> present) {
        Map<String, String> all = new HashMap<>(facts);
        Map<String, String> replaced = quotes(UnaryOperator.identity());
        present.forEach((key, value) -> {
            if (!fact(key).isEmpty()) {
                all.put(key, value);
                replaced.put(fact(key), value);
            }
        });
        return with(all, rewritten(text, replaced, UnaryOperator.identity()));
    }

    /** Returns a copy that names dates in place of words such as 明天. */
    WaitingNotice withDates(LocalDate written) {
        UnaryOperator<String> dated = words -> RelativeDays.toDates(words, written);
        Map<String, String> quotes = quotes(RelativeDays::withoutThoseBeforeDates);
        Map<String, String> all = new HashMap<>(facts);
        all.replaceAll((key, value) -> rewritten(value, quotes, dated));
        return with(all, rewritten(text, quotes, dated));
    }

    /** Our own note has the status and then its deadline, which earlier releases put in brackets. A worker may write 已接单，明天来. */
    private static boolean isStatus(String words, String status) {
        return words.startsWith(status + "（") || (words.startsWith(status + "，") && words.contains("最晚"));
    }

    private Map<String, String> quotes(UnaryOperator<String> change) {
        String status = fact("ticket.status");
        Map<String, String> quotes = new HashMap<>();
        QUOTED.stream()
                .map(this::fact)
                .filter(words -> !words.isEmpty() && (status.isEmpty() || !isStatus(words, status)))
                .forEach(words -> quotes.put(words, change.apply(words)));
        return quotes;
    }

    /** Replaces in one pass, the longest first, so that a place inside a person's words stays as they wrote it. */
    private static String rewritten(String text, Map<String, String> replaced, UnaryOperator<String> between) {
        if (replaced.isEmpty()) {
            return between.apply(text);
        }
        Matcher found = Pattern.compile(replaced.keySet().stream()
                        .sorted(Comparator.comparingInt(String::length).reversed())
                        .map(Pattern::quote)
                        .collect(Collectors.joining("|")))
                .matcher(text);
        StringBuilder result = new StringBuilder();
        int end = 0;
        while (found.find()) {
            result.append(between.apply(text.substring(end, found.start()))).append(replaced.get(found.group()));
            end = found.end();
        }
        return result.append(between.apply(text.substring(end))).toString();
    }

    private WaitingNotice with(Map<String, String> otherFacts, String otherText) {
        return new WaitingNotice(recipient, name, otherFacts, otherText, ticketId, eventId, writtenAt, later);
    }
}
