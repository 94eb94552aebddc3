package org.bandeng.reporting;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.chinese.NaturalOrder;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.Scope;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.issue.TicketSubjects.Subject;
import org.bandeng.ticket.search.TicketTimes;

/**
 * The tickets of a period, and what a report may say about them. A confidential ticket counts in the totals, as it does on the
 * statistics page, and appears nowhere with its category or its place. Pure.
 */
record ReportTickets(List<TicketTimes> all, Predicate<TicketTimes> confidential, PlaceDirectory directory) {

    /** More buildings than these would fill pages with zeros. */
    private static final int MAX_BUILDINGS = 120;

    private static final int MAX_REPEATED = 8;
    private static final int LOWEST_GOOD_RATING = 4;

    /** Two of these at one place are not the same problem. Action items are filed under {@code other}. */
    private static final Set<String> NO_PROBLEMS = Set.of("other", "praise", "policy-question");

    /** Their photos show a neighbour, or where one lives. */
    private static final Set<String> ABOUT_NEIGHBOURS =
            Set.of("neighbour-dispute", "noise", "pets", "illegal-building");

    /** Their photos mostly show the inside of a home or a person in need, also if no room is named. */
    private static final Set<String> PRIVATE = Set.of("water-power-gas-heating", "emergency");

    /** Each is about one installation. A lift that stops and later shakes is one problem, unlike ice and rubbish. */
    private static final Set<String> INSTALLATIONS = Set.of("elevator", "lighting");

    private static final Subject WHOLE_CATEGORY = new Subject("", 0);

    /** One thing of a category at a building, or at a named place outdoors. */
    record Problem(String title, Subject subject, Place place) {}

    Summary total() {
        return Summary.of(all);
    }

    Summary withheld() {
        return Summary.of(all.stream().filter(confidential).toList());
    }

    Breakdown shown() {
        return new Breakdown(all.stream().filter(confidential.negate()).toList());
    }

    List<Breakdown.Group<String>> categories() {
        return shown().by(each -> Optional.of(each.title()));
    }

    /** Returns the buildings of a scope with their counts, in the order of their names. A large area shows only its busiest. */
    List<Map.Entry<Place, Long>> buildings(Scope scope) {
        Map<Place, Long> counts = shown().byBuilding(directory).stream()
                .collect(Collectors.toMap(
                        Breakdown.Group::key, group -> group.summary().opened()));
        List<Map.Entry<Place, Long>> buildings = Stream.concat(
                        counts.keySet().stream(),
                        directory.ofKind(Place.Kind.BUILDING).stream().filter(each -> scope.contains(each.id())))
                .distinct()
                .map(building -> Map.entry(building, counts.getOrDefault(building, 0L)))
                .toList();
        Comparator<Map.Entry<Place, Long>> byName =
                Comparator.comparing(each -> each.getKey().fullName(), NaturalOrder::compare);
        return buildings.stream()
                .filter(each -> buildings.size() <= MAX_BUILDINGS || each.getValue() > 0)
                .sorted(Map.Entry.<Place, Long>comparingByValue().reversed().thenComparing(byName))
                .limit(MAX_BUILDINGS)
                .sorted(byName)
                .toList();
    }

    /** Returns the problems that have several tickets, the most frequent first. */
    List<Breakdown.Group<Problem>> repeated(Map<TicketNumber, Subject> subjects) {
        return shown()
                .by(each -> placeOf(each)
                        .filter(place -> place.kind() != Place.Kind.COMPOUND && !NO_PROBLEMS.contains(each.category()))
                        .flatMap(place ->
                                subjectOf(each, subjects).map(subject -> new Problem(each.title(), subject, place))))
                .stream()
                .filter(group -> group.summary().opened() > 1)
                .limit(MAX_REPEATED)
                .toList();
    }

    private static Optional<Subject> subjectOf(TicketTimes ticket, Map<TicketNumber, Subject> subjects) {
        return Optional.ofNullable(
                INSTALLATIONS.contains(ticket.category()) ? WHOLE_CATEGORY : subjects.get(ticket.number()));
    }

    /** Returns the finished tickets that may serve as examples, the best rated first. */
    List<TicketTimes> possibleCases() {
        return shown().tickets().stream()
                .filter(each -> !each.open()
                        && each.resolvedAt() != null
                        && placeOf(each).isPresent())
                .filter(each -> !ABOUT_NEIGHBOURS.contains(each.category()) && !PRIVATE.contains(each.category()))
                .filter(each -> each.mark() == null || each.mark() >= LOWEST_GOOD_RATING)
                .sorted(Comparator.comparing(TicketTimes::mark, Comparator.nullsLast(Comparator.reverseOrder())))
                .toList();
    }

    /** Returns a ticket's place, but no more exactly than its building. */
    Optional<Place> placeOf(TicketTimes ticket) {
        return Optional.ofNullable(directory.buildingOf(ticket.place()))
                .or(() -> Optional.ofNullable(ticket.place()))
                .flatMap(directory::place);
    }
}
