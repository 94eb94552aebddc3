package org.bandeng.ticket.issue;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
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
     * @param name the script's standard name for the thing; empty if it has none
     * @param issue of a thing without a name; otherwise 0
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
                .publishOn(Schedulers.boundedElastic())
                .flatMapIterable(row -> subjectOf(row).map(subject -> Map.entry(row.number, subject)).stream()
                        .toList())
                .collectMap(Map.Entry::getKey, Map.Entry::getValue);
    }

    private Optional<Subject> subjectOf(Row row) {
        return comparison.subjects(row.category, row.words).stream()
                .findFirst()
                .map(name -> new Subject(name, 0))
                .or(() -> Optional.ofNullable(row.issue).map(issue -> new Subject("", issue)));
    }
}
