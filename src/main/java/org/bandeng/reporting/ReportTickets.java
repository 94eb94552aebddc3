package org.bandeng.reporting;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.dialog.HomeRepair;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.issue.TicketSubjects.Subject;
import org.bandeng.ticket.search.Figure;
import org.bandeng.ticket.search.Selection;
import org.bandeng.ticket.search.TicketTimes;

/**
 * The single tickets that a report may speak of. A confidential ticket appears nowhere with its category or its place. Pure.
 *
 * @param opened the tickets that were opened in the period
 * @param finished those that were resolved in it
 */
record ReportTickets(
        List<TicketTimes> opened, List<TicketTimes> finished, Selection.Withheld withheld, PlaceDirectory directory) {

    private static final int MAX_REPEATED = 8;

    /** Two of these at one place are not the same problem. Action items are filed under {@code other}. */
    private static final Set<String> NO_PROBLEMS = Set.of(HomeRepair.CATEGORY, "other", "praise", "policy-question");

    /** Their photos show a neighbour, or where one lives. */
    private static final Set<String> ABOUT_NEIGHBOURS =
            Set.of("neighbour-dispute", "noise", "pets", "illegal-building");

    /** Their photos mostly show the inside of a home or a person in need, also if no room is named. */
    private static final Set<String> PRIVATE = Set.of(HomeRepair.CATEGORY, "water-power-gas-heating", "emergency");

    /** Each is about one installation. A lift that stops and later shakes is one problem, unlike ice and rubbish. */
    private static final Set<String> INSTALLATIONS = Set.of("elevator", "lighting");

    private static final Subject WHOLE_CATEGORY = new Subject("", 0);

    /** One thing of a category at a building, or at a named place outdoors. */
    record Problem(String title, Subject subject, Place place) {}

    private Stream<TicketTimes> shown(List<TicketTimes> tickets) {
        return tickets.stream().filter(each -> !withheld.covers(each.category(), each.number()));
    }

    /** Returns the problems that have several tickets, the most frequent first. */
    List<Map.Entry<Problem, List<TicketTimes>>> repeated(Map<TicketNumber, Subject> subjects) {
        Map<Problem, List<TicketTimes>> problems = new LinkedHashMap<>();
        shown(opened)
                .forEach(each -> placeOf(each)
                        .filter(place -> place.kind() != Place.Kind.COMPOUND && !NO_PROBLEMS.contains(each.category()))
                        .flatMap(place ->
                                subjectOf(each, subjects).map(subject -> new Problem(each.title(), subject, place)))
                        .ifPresent(problem -> problems.computeIfAbsent(problem, none -> new ArrayList<>())
                                .add(each)));
        return problems.entrySet().stream()
                .filter(problem -> problem.getValue().size() > 1)
                .sorted(Comparator.comparingInt(problem -> -problem.getValue().size()))
                .limit(MAX_REPEATED)
                .toList();
    }

    private static Optional<Subject> subjectOf(TicketTimes ticket, Map<TicketNumber, Subject> subjects) {
        return Optional.ofNullable(
                INSTALLATIONS.contains(ticket.category()) ? WHOLE_CATEGORY : subjects.get(ticket.number()));
    }

    /** Returns the finished tickets that may serve as examples, the best rated first. */
    List<TicketTimes> possibleCases() {
        return shown(finished)
                .filter(each -> !each.open()
                        && each.resolvedAt() != null
                        && placeOf(each).isPresent())
                .filter(each -> !ABOUT_NEIGHBOURS.contains(each.category()) && !PRIVATE.contains(each.category()))
                .filter(each -> each.mark() == null || each.mark() >= Figure.LOWEST_GOOD_MARK)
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
