package org.bandeng.ticket.issue;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Clauses;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.ResidentId;
import org.bandeng.data.Read;
import org.bandeng.data.Sql;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.HomeRepair;
import org.bandeng.dialog.Subjects;
import org.bandeng.nlu.TextAnalyses;
import org.bandeng.nlu.TextVector;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Confidentiality;
import org.bandeng.ticket.PersonalAlarms;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Finds neighbours' open tickets that match a new report. */
@Repository
@RequiredArgsConstructor
public class SimilarTickets {

    /** Older tickets are ignored, even if they are still open. */
    private static final Duration RECENT = Duration.ofDays(30);

    /** The maximum number of tickets compared. More duplicates in one month are unlikely. */
    private static final int MAX_CANDIDATES = 30;

    /** The minimum similarity for suggesting a ticket with the same place and category. */
    private static final double SAME_PLACE_THRESHOLD = 0.2;

    /** The higher minimum similarity for other places. A power cut in one building must not match cold radiators in another. */
    private static final double OTHER_PLACE_THRESHOLD = 0.45;

    /** Texts with fewer characters are too short to compare. */
    private static final int MIN_TEXT_LENGTH = 4;

    private static final int LONGEST_WHOLE = 40;

    private static final Pattern INDOORS =
            Pattern.compile("我家(?![门楼这那])|家里|屋里|马桶|厨房|卫生间|卧室|客厅|单元[0-9]{3,4}+(?!室?(?:门|的?楼道))");

    /** 我家没电了 may be the first word of an outage. One fitting or one room without supply is not. */
    private static final Pattern ONE_FLAT = Pattern.compile("插[座孔排]|空开|空气开关|保险丝|热水器|花洒|(?:家里?|屋里)[^，,。 ]{0,4}跳闸"
            + "|(?:厨房|卫生间|厕所|卧室?|客厅|阳台|房间|书房|马桶)[^，,。 都]{0,5}[没停断]有?[水电气]"
            + "|(?:就|只有)[我俺]们?一?家|(?:邻居|别人?家|隔壁|对门)家?都?(?:有[水电气]|正常)");

    private static final Pattern SHARED = Pattern.compile(
            "(?:[全整]个?(?:[栋幢楼]|单元|小区)|(?:邻居|隔壁|对门|楼道|电梯)家?也)[^，,。 就只]{0,4}[没停断黑]|(?:楼道|走廊|大厅|[车电]棚|[车地]库)[^，,。 ]{0,4}插座");

    private static final Read<Report, Open> NEARBY = new Read<>(Report.class, Open.class, """
            select t.number, t.words, t.summary, t.place_id = given.place as here from ticket t
            where t.category = given.category and t.place_id = any(given.places::bigint[]) and t.resident_id <> given.resident
              and t.open and t.opened_at > given.since
            order by here desc, t.id desc limit\s""" + MAX_CANDIDATES);

    private final Sql sql;
    private final TicketRepository tickets;
    private final Comparison comparison;
    private final TicketVectors vectors;
    private final PublishedDialogs dialogs;
    private final Clock clock;

    /** @param here whether the ticket is at exactly the same place */
    private record Open(TicketNumber number, boolean here, ComparedWords words) {}

    private record Report(ResidentId resident, String category, PlaceId place, List<Long> places, Instant since) {}

    private record Near(TicketNumber number, double similarity) {}

    /**
     * Finds the most similar open ticket of another resident.
     *
     * @param report the resident's first choice, followed by the report
     */
    public Mono<Ticket> find(
            ResidentId resident,
            String category,
            Place place,
            PlaceDirectory directory,
            String report,
            TextAnalyses analyses) {
        if (HomeRepair.is(category)) {
            return Mono.empty();
        }
        String words = upToItsFault(report);
        boolean spreads = comparison.affectsCompound(category, words);
        Set<String> subjects = comparison.subjects(category, words);
        List<Long> places = List.copyOf(NearbyPlaces.of(place, directory, spreads));
        return sql.read(
                        NEARBY,
                        new Report(
                                resident,
                                category,
                                place.id(),
                                places,
                                clock.instant().minus(RECENT)))
                .filter(open -> spreads
                        || !areDifferentFlats(
                                analyses.gloss(words),
                                analyses.gloss(open.words().words())))
                .filter(open -> !isInOneFlat(report)
                        && !isInOneFlat(
                                open.words().words() + " " + open.words().summary()))
                .filter(open -> !Subjects.differ(
                        subjects,
                        comparison.subjects(category, vectors.of(open.words()).text())))
                .collectList()
                .filter(open -> !open.isEmpty())
                .publishOn(Schedulers.boundedElastic())
                .flatMap(open -> Mono.justOrEmpty(nearest(
                                open.stream()
                                        .filter(each -> each.here() && isRecognizable(each, category, subjects))
                                        .toList(),
                                words,
                                SAME_PLACE_THRESHOLD,
                                analyses)
                        .or(() -> nearest(open, words, OTHER_PLACE_THRESHOLD, analyses))))
                .flatMap(tickets::byNumber)
                .filter(PersonalAlarms::maySuggest)
                // The offer would tell a neighbour, perhaps the one concerned, that somebody has complained.
                .filter(ticket -> !Confidentiality.of(dialogs.scripts()).covers(ticket));
    }

    /** A long report goes on to tell who suffers at home, which neither puts the fault into a flat nor helps to compare it. */
    private static String upToItsFault(String report) {
        List<String> clauses = Clauses.of(report);
        return IntStream.range(0, report.length() > LONGEST_WHOLE ? clauses.size() : 0)
                .filter(at -> AnswerPatterns.describesProblem(clauses.get(at)))
                .mapToObj(at -> String.join("，", clauses.subList(0, at + 1)))
                .findFirst()
                .orElse(report);
    }

    /** The offer shows a ticket without a subject only by its category. Whoever reports a swing would take that for the swing. */
    private boolean isRecognizable(Open open, String category, Set<String> reported) {
        return reported.isEmpty()
                || !comparison
                        .subjects(category, vectors.of(open.words()).text())
                        .isEmpty();
    }

    /** Returns whether either problem is inside a flat. A plumber sent to 301 does not fix the toilet in 102. */
    private static boolean areDifferentFlats(String one, String other) {
        return INDOORS.matcher(one).find() || INDOORS.matcher(other).find();
    }

    private static boolean isInOneFlat(String words) {
        return ONE_FLAT.matcher(words).find() && !SHARED.matcher(words).find();
    }

    private Optional<TicketNumber> nearest(List<Open> open, String words, double least, TextAnalyses analyses) {
        if (open.isEmpty()) {
            return Optional.empty();
        }
        String told = analyses.withoutPersonalData(words);
        // English words cannot be compared with Chinese ones, so the category and the place have to do.
        if ((told.length() < MIN_TEXT_LENGTH || analyses.isEnglish()) && least == SAME_PLACE_THRESHOLD) {
            return open.stream().map(Open::number).findFirst();
        }
        TextVector vector = comparison.vectorizer().vector(told, analyses);
        return open.stream()
                .map(each -> new Near(
                        each.number(),
                        vector.similarity(vectors.of(each.words()).vector())))
                .filter(near -> near.similarity() >= least)
                .max(Comparator.comparingDouble(Near::similarity))
                .map(Near::number);
    }
}
