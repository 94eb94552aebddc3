package org.bandeng.simulation;

import java.time.Duration;
import java.time.LocalDateTime;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * No ticket is ever at an estate for which there was no evidence: its name in the step, the reporter's home or lately named estate, or
 * a building that only this estate has.
 */
final class EstatesHaveEvidence implements Invariant {

    private static final List<String> ESTATES = List.of("安居苑", "幸福里", "金水湾");
    private static final Duration LATELY = Duration.ofDays(1);

    private final Map<Person, Named> named = new EnumMap<>(Person.class);
    private final Set<String> visited = new HashSet<>();
    private LocalDateTime stepBegan = SimulatedClock.START;

    private record Named(String estate, LocalDateTime at) {}

    @Override
    public void check(Outcome outcome, Consumer<Violation> violations) {
        for (TicketState ticket : outcome.tickets()) {

            String estate = estateOf(ticket);
            // Staff may undo a move, and a ticket then returns to where it has been.
            boolean arrives = !estate.isEmpty() && visited.add(ticket.id() + estate);
            if (arrives && !hasEvidence(ticket, estate, outcome)) {
                violations.accept(
                        outcome.violation("a ticket is at an estate without evidence", ticket, ticket.place()));
            }
        }
        outcome.turns()
                .forEach(turn -> ESTATES.stream()
                        .filter(turn.words()::contains)
                        .forEach(estate -> named.put(turn.person(), new Named(estate, stepBegan))));
        stepBegan = outcome.now();
    }

    private boolean hasEvidence(TicketState ticket, String estate, Outcome outcome) {
        Person reporter = ticket.reporter();
        if (outcome.turns().stream().anyMatch(turn -> turn.words().contains(estate)) || isCarriedOn(ticket, outcome)) {
            return true;
        }
        if (outcome.step().kind().equals(CompanySteps.PASS_TO_COMPANY)) {
            return estate.equals(estateOf(outcome.before().get(outcome.subject())));
        }
        // Staff always name 幸福里, every home is there, and only its buildings are renamed to 43 or 45.
        boolean ofStaff = outcome.actor() == null ? reporter == null : outcome.actor().role != Person.Role.RESIDENT;
        if (ofStaff
                || ticket.place().matches(".*4[35]号楼.*")
                || outcome.town().records().homes().containsKey(reporter)) {
            return estate.equals("幸福里");
        }
        Named last = named.get(reporter);
        return last != null && last.estate.equals(estate) && !stepBegan.isAfter(last.at.plus(LATELY));
    }

    /** A neighbour keeps a ticket at the place that they had joined. */
    private static boolean isCarriedOn(TicketState ticket, Outcome outcome) {
        return outcome.before().values().stream()
                .anyMatch(earlier -> earlier.followers().contains(ticket.reporter())
                        && !outcome.eventsOf(earlier).isEmpty()
                        && estateOf(earlier).equals(estateOf(ticket)));
    }

    private static String estateOf(TicketState ticket) {
        return ESTATES.stream()
                .filter(ticket.stairwell()::startsWith)
                .findFirst()
                .orElse("");
    }
}
