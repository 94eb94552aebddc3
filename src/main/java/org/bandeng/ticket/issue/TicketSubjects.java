package org.bandeng.ticket.issue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.Sql;
import org.bandeng.ticket.TicketNumber;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Tells what tickets are about, more exactly than their category and without their words. */
@Repository
@RequiredArgsConstructor
public class TicketSubjects {

    private final Sql sql;
    private final Comparison comparison;

    /**
     * Equal for tickets of one category that are about the same thing.
     *
     * @param name a word from the scripts for the thing; empty if they have none
     * @param issue of a thing that its own script does not list; otherwise 0
     */
    public record Subject(String name, long issue) {}

    private record Row(
            TicketNumber number,
            String category,
            String words,
            @Nullable Long issue) {}

    /** Returns the subjects of the tickets that were opened in a period, as far as they are known. */
    public Mono<Map<TicketNumber, Subject>> between(Instant from, Instant until) {
        return sql.query(Row.class, """
                        select number, category, left(coalesce(nullif(words, ''), summary), 300) as words, issue_id
                        from ticket where opened_at >= $1 and opened_at < $2""", from, until)
                .collectList()
                .publishOn(Schedulers.boundedElastic())
                .map(this::subjectsOf);
    }

    private Map<TicketNumber, Subject> subjectsOf(List<Row> rows) {
        Map<TicketNumber, Subject> subjects = new HashMap<>();
        Map<Long, List<Row>> unlisted = new HashMap<>();
        for (Row row : rows) {
            Optional<String> listed =
                    comparison.subjects(row.category, row.words).stream().findFirst();
            if (listed.isPresent()) {
                subjects.put(row.number, new Subject(listed.get(), 0));
            } else if (row.issue != null) {
                unlisted.computeIfAbsent(row.issue, none -> new ArrayList<>()).add(row);
            }
        }
        unlisted.forEach((issue, tickets) ->
                sharedTerms(tickets).forEach((number, term) -> subjects.put(number, new Subject(term, issue))));
        return subjects;
    }

    /** Returns for each ticket a word from the scripts that another one uses too. It is no quotation, so it cannot name anybody. */
    private Map<TicketNumber, String> sharedTerms(List<Row> tickets) {
        Map<TicketNumber, List<String>> terms = tickets.stream()
                .collect(Collectors.toMap(
                        Row::number,
                        row -> tickets.size() > 1 ? comparison.terms(row.category, row.words) : List.of()));
        Map<String, Long> uses = terms.values().stream()
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(term -> term, Collectors.counting()));
        return terms.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        own -> own.getValue().stream()
                                .filter(term -> uses.getOrDefault(term, 0L) > 1)
                                .max(Comparator.comparing((String term) -> uses.getOrDefault(term, 0L))
                                        .thenComparing(Comparator.naturalOrder()))
                                .orElse("")));
    }
}
