package org.bandeng.ticket.issue;

import java.util.Comparator;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.data.Sql;
import org.bandeng.dialog.HomeRepair;
import org.bandeng.dialog.Subjects;
import org.bandeng.nlu.Gist;
import org.bandeng.nlu.TextVector;
import org.bandeng.ticket.PersonalAlarms;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/**
 * Finds the open tickets that a report may repeat, for the clerk who is entering it. It offers more than {@link SimilarTickets}
 * does, because a clerk reads the other ticket and can ask the caller.
 */
@Repository
@RequiredArgsConstructor
public class OpenDuplicates {

    private static final int MAX_CANDIDATES = 50;

    /** The words of a ticket in another category must be this similar, because either category may be wrong. */
    private static final double OTHER_CATEGORY_THRESHOLD = 0.45;

    private final Sql sql;
    private final TicketRepository tickets;
    private final Comparison comparison;

    /**
     * A report as far as it has been typed.
     *
     * @param places all that its place may mean; empty if the directory has none of them
     */
    public record Report(String category, String words, List<Place> places, String placeText) {}

    private record Candidate(TicketNumber number, String category, String placeText, ComparedWords words) {}

    private record Match(Candidate candidate, double similarity) {}

    /** Returns the most similar first. The caller must leave out what its user may not see. */
    public Flux<Ticket> of(Report report, PlaceDirectory directory) {
        boolean spreads = comparison.affectsCompound(report.category, report.words);
        List<Long> nearby = report.places.stream()
                .flatMap(place -> NearbyPlaces.of(place, directory, spreads).stream())
                .toList();
        return sql.query(Candidate.class, """
                        select number, category, place_text, words, summary from ticket
                        where open and (place_id = any($1::bigint[]) or place_id is null and $2 <> '' and place_text = $2)
                        order by category = $3 desc, id desc limit $4""", nearby, report.placeText, report.category, MAX_CANDIDATES)
                .collectList()
                .publishOn(Schedulers.boundedElastic())
                .flatMapIterable(candidates -> rank(candidates, report, directory))
                .concatMap(tickets::byNumber)
                .filter(PersonalAlarms::maySuggest);
    }

    private List<TicketNumber> rank(List<Candidate> candidates, Report report, PlaceDirectory directory) {
        List<String> estates = report.places.stream()
                .map(place -> directory.compoundOf(place).name())
                .toList();
        TextVector typed = withoutAddress(new ComparedWords(report.words, ""), estates);
        return candidates.stream()
                .map(each -> new Match(each, typed.similarity(withoutAddress(each.words, estates))))
                .filter(match -> maySayTheSame(match, report))
                .sorted(Comparator.comparingDouble(Match::similarity).reversed())
                .map(match -> match.candidate.number)
                .toList();
    }

    /** All candidates share the address, which would make a lift look like a lamp. */
    private TextVector withoutAddress(ComparedWords words, List<String> estates) {
        String text = Gist.withoutDoors(words.text());
        for (String estate : estates) {
            text = text.replace(estate, "");
        }
        return comparison.vectorizer().vector(text);
    }

    private boolean maySayTheSame(Match match, Report report) {
        Candidate other = match.candidate;
        // A plumber who is sent to 301 does not fix the tap in 102.
        if ((HomeRepair.is(other.category) || HomeRepair.is(report.category))
                && !other.placeText.equals(report.placeText)) {
            return false;
        }
        return match.similarity >= OTHER_CATEGORY_THRESHOLD
                || (other.category.equals(report.category)
                        && !Subjects.differ(
                                comparison.subjects(report.category, report.words),
                                comparison.subjects(other.category, other.words.text())));
    }
}
