package org.bandeng.ticket.staff;

import java.time.Clock;
import java.util.List;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Excerpt;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.StaffId;
import org.bandeng.data.Sql;
import org.bandeng.nlu.LearnedExamples;
import org.bandeng.nlu.place.PlaceReader;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.publishing.LearnedExamplesSource;
import org.bandeng.ticket.Ticket;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores staff corrections and provides them as training examples. */
@Repository
@RequiredArgsConstructor
public class StaffCorrectionRepository implements LearnedExamplesSource {

    /** Longer texts are cut, because a correction says little about a long story. */
    private static final int MAX_TEXT_LENGTH = 300;

    /** Shorter texts, such as 报修 or 你好, are not learned. */
    private static final int MIN_TEXT_LENGTH = 4;

    private static final String SELECT = """
            select l.id, l.words, coalesce(l.category, '') as category, l.place_id, t.number as ticket, l.staff_id, l.learned_at, l.withdrawn_by
            from staff_correction l join ticket t on t.id = l.ticket_id\s""";

    private final Sql sql;
    private final PlaceRepository places;
    private final Clock clock;

    /** Stores the ticket's first message as an example of its category. Skips emergencies and very short texts. */
    public Mono<Void> learnCategory(Ticket ticket, StaffId staff) {
        String words = PersonalData.remove(ticket.words());
        boolean nothing = ticket.urgent() || words.length() < MIN_TEXT_LENGTH;
        return nothing ? Mono.empty() : learn(words, ticket.category(), null, ticket, staff);
    }

    /** Stores an alias for a place. */
    public Mono<Void> learnPlaceAlias(String name, Place place, Ticket ticket, StaffId staff) {
        return learn(name.strip(), null, place.id(), ticket, staff);
    }

    private Mono<Void> learn(
            String said, @Nullable String category, @Nullable PlaceId place, Ticket ticket, StaffId staff) {
        String words = Excerpt.start(said, MAX_TEXT_LENGTH);
        if (words.isEmpty()) {
            return Mono.empty();
        }
        return sql.execute("""
                        insert into staff_correction (words, category, place_id, ticket_id, staff_id, learned_at)
                        values ($1, nullif($2, ''), $3, $4, $5, $6)""", words, category, place, ticket.id(), staff, clock.instant());
    }

    /** Withdraws a correction. Returns false if it does not exist or is already withdrawn. */
    public Mono<Boolean> withdraw(long id, StaffId staff) {
        return sql.update(
                        "update staff_correction set withdrawn_at = $1, withdrawn_by = $2 where id = $3 and withdrawn_at is null",
                        clock.instant(),
                        staff,
                        id)
                .map(rows -> rows == 1);
    }

    /** Returns the latest corrections, including withdrawn ones. */
    public Flux<StaffCorrection> latest(int limit) {
        return sql.query(StaffCorrection.class, SELECT + "order by l.id desc limit $1", limit);
    }

    /** Returns the active corrections as NLU training data. */
    @Override
    public Mono<LearnedExamples> learnedExamples() {
        return sql.query(StaffCorrection.class, SELECT + "where l.withdrawn_at is null order by l.id")
                .collectList()
                .zipWhen(all -> places.directory().map(PlaceReader::new), StaffCorrectionRepository::toExamples);
    }

    private static LearnedExamples toExamples(List<StaffCorrection> corrections, PlaceReader reader) {
        List<LearnedExamples.Example> examples = corrections.stream()
                .filter(correction -> !correction.category().isEmpty())
                .map(correction ->
                        new LearnedExamples.Example(reader.withoutNames(correction.words()), correction.category()))
                .toList();
        List<LearnedExamples.Alias> names = corrections.stream()
                .flatMap(correction -> Optional.ofNullable(correction.place())
                        .map(place -> new LearnedExamples.Alias(correction.words(), place))
                        .stream())
                .toList();
        return new LearnedExamples(examples, names);
    }
}
