package org.bandeng.simulation;

import java.time.Duration;
import java.time.LocalDateTime;
import java.util.function.Consumer;

/** A report is on a ticket half an hour later, although its writer has not said where it is. */
final class SilenceLosesNoReport implements Invariant {

    private static final Duration REMIND_AFTER = Duration.ofMinutes(30);

    private LocalDateTime stepBegan = SimulatedClock.START;

    @Override
    public void check(Outcome outcome, Consumer<Violation> violations) {
        boolean timedOut = outcome.now().isAfter(stepBegan.plus(REMIND_AFTER));
        stepBegan = outcome.now();
        outcome.turns().stream()
                .filter(turn -> timedOut && turn.words().equals(ResidentSteps.WITHOUT_PLACE))
                .filter(turn -> outcome.tickets().stream()
                        .noneMatch(ticket -> ticket.isOpen()
                                && ticket.isReportOf(turn.person())
                                && outcome.town().records().mentions(ticket.id(), turn.words())))
                .forEach(turn -> violations.accept(
                        new Violation("a report without a place gets no ticket", 0, turn.toString())));
    }
}
