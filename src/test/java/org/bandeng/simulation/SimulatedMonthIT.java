package org.bandeng.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.bandeng.support.SearchSize;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Simulates months of random steps. {@code -Dsimulation.seed} and {@code -Dsimulation.steps} choose them, and
 * {@code -Dsimulation.replay} takes a printed sequence instead. Each month has the next seed, so it can be run alone.
 */
@Tag(Tags.SIMULATION)
class SimulatedMonthIT {

    private static final int STEPS_A_MONTH = 250;
    private static final int USUAL_STEPS = 500;
    private static final int STEPS_A_PROGRESS_LINE = 2500;
    private static final long SEED = Long.getLong("simulation.seed", 1);
    private static final int STEPS = Integer.getInteger("simulation.steps", SearchSize.of(USUAL_STEPS, 1500));
    private static final String REPLAY = System.getProperty("simulation.replay", "");

    /** Shrinking takes seconds for each kind of violation, so only the first few that match are shrunk. */
    private static final Pattern SHRUNK = Pattern.compile(System.getProperty("simulation.shrink", ""));

    /** Prints every step, which is quicker than shrinking. */
    private static final boolean VERBOSE = Boolean.getBoolean("simulation.verbose");

    private static final int MOST_SHRUNK = 12;

    /** A shorter run may miss a rare kind of step by chance. */
    private static final int STEPS_FOR_ALL_KINDS = 1500;

    private final Map<String, Failure> failures = new LinkedHashMap<>();
    private final Map<String, Integer> tried = new HashMap<>();
    private final Map<String, Integer> effective = new HashMap<>();

    private record Failure(long seed, List<Step> steps, String ticket, Violation violation) {}

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void nothingChangesBehindAnybodysBack() throws Exception {
        try (SimulatedProgram program = new SimulatedProgram()) {
            if (REPLAY.isEmpty()) {
                simulate(program);
                assertThat(report(program)).isEmpty();
                assertThat(Month.KINDS.keySet())
                        .as("the kinds of step that never took effect")
                        .filteredOn(kind -> !effective.containsKey(kind))
                        .hasSizeLessThanOrEqualTo(kindsThatMayBeMissed());
            } else {
                assertThat(replay(program, Step.parseAll(REPLAY), System.out::print))
                        .isEmpty();
            }
        }
    }

    private static int kindsThatMayBeMissed() {
        if (STEPS >= STEPS_FOR_ALL_KINDS) {
            return 0;
        }
        return STEPS >= USUAL_STEPS ? Month.KINDS.size() / 6 : Month.KINDS.size();
    }

    private void simulate(SimulatedProgram program) throws Exception {
        long start = System.nanoTime();
        Duration used = program.processorTime();
        for (int done = 0; done < STEPS; done += STEPS_A_MONTH) {
            simulateMonth(program, SEED + done / STEPS_A_MONTH, Math.min(STEPS_A_MONTH, STEPS - done));
            if (done > 0 && done % STEPS_A_PROGRESS_LINE == 0) {
                System.out.printf(
                        "%d steps in %d s%n",
                        done + STEPS_A_MONTH,
                        Duration.ofNanos(System.nanoTime() - start).toSeconds());
            }
        }
        Month.KINDS
                .keySet()
                .forEach(kind -> System.out.printf(
                        "%-22s took effect %6d of %6d times%n",
                        kind, effective.getOrDefault(kind, 0), tried.getOrDefault(kind, 0)));
        System.out.printf(
                "%d steps from seed %d, %.0f a second, %d ms of processor time each, %d kinds of violation%n",
                STEPS,
                SEED,
                STEPS * 1e9 / (System.nanoTime() - start),
                program.processorTime().minus(used).toMillis() / STEPS,
                failures.size());
    }

    private void simulateMonth(SimulatedProgram program, long seed, int length) throws Exception {
        Month month = new Month(program);
        StepChooser chooser = new StepChooser(seed, month);
        List<Step> steps = new ArrayList<>();
        while (steps.size() < length) {
            Step step = steps.isEmpty() ? StepChooser.first(seed) : chooser.next();
            steps.add(step);
            Month.Result result = month.take(step);
            if (VERBOSE) {
                System.out.printf(
                        "%d/%d %s", seed, steps.size(), result.transcript().get());
            }
            tried.merge(step.kind(), 1, Integer::sum);
            if (result.tookEffect()) {
                effective.merge(step.kind(), 1, Integer::sum);
            }
            for (Violation violation : result.violations()) {
                if (!failures.containsKey(violation.kind())) {
                    System.out.printf(
                            "Seed %d, step %d: %s%n%s",
                            seed,
                            steps.size(),
                            violation.kind(),
                            result.transcript().get());
                    failures.put(
                            violation.kind(),
                            new Failure(seed, List.copyOf(steps), month.labelOf(violation.ticketId()), violation));
                }
            }
        }
    }

    /** Prints each failure with its shortest sequence and all that was said in it. Returns one line for each. */
    private List<String> report(SimulatedProgram program) throws Exception {
        List<String> lines = new ArrayList<>();
        int shrunk = 0;
        for (Failure failure : failures.values()) {
            String kind = failure.violation.kind();
            String line = "%s (seed %d, step %d)".formatted(kind, failure.seed, failure.steps.size());
            if (SHRUNK.matcher(kind).find() && ++shrunk <= MOST_SHRUNK) {
                List<Step> shortest = new Shrinker(program, failure.steps, kind).shrink(failure.ticket);
                line += " -Dsimulation.replay='" + Step.format(shortest) + "'";
                System.out.println("\nViolation: " + line);
                replay(program, shortest, System.out::print);
            } else {
                System.out.println("\nViolation: " + line + "\n  ! "
                        + failure.violation.detail().replace('\n', ' '));
            }
            lines.add(line);
        }
        return lines;
    }

    private static List<Violation> replay(SimulatedProgram program, List<Step> steps, Consumer<String> transcript)
            throws Exception {
        Month month = new Month(program);
        List<Violation> violations = new ArrayList<>();
        for (Step step : steps) {
            Month.Result result = month.take(step);
            transcript.accept(result.transcript().get());
            result.violations()
                    .forEach(found -> transcript.accept("  ! " + found.kind() + ": " + found.detail() + "\n"));
            violations.addAll(result.violations());
        }
        return violations;
    }
}
