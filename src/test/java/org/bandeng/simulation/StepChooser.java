package org.bandeng.simulation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Chooses the random steps of one month. Most make sense for their ticket, and a few come at the wrong moment. */
final class StepChooser {

    private static final int WRONG_MOMENT_ONE_IN = 25;

    /** Features meet when several things happen to one ticket, so few are open at a time. */
    private static final int MOST_OPEN_TICKETS = 6;

    private static final Set<String> UNDOABLE = Set.of("dispatch", "relocate", "prioritize", "inbox-resolve");

    private static final List<StepKind> BY_WEIGHT = Month.KINDS.values().stream()
            .flatMap(kind -> Stream.generate(() -> kind).limit(kind.weight()))
            .toList();

    private final Random random;
    private final Month month;
    private int reports;
    private Step last = new Step("", Step.NONE, Step.NONE, Step.NONE);

    StepChooser(long seed, Month month) {
        // Random's first numbers are alike for neighbouring seeds.
        this.random = new Random(new SplittableRandom(seed).nextLong());
        this.month = month;
    }

    /** Returns the step that chooses the kind of account. */
    static Step first(long seed) {
        List<String> kinds = WorldSteps.ACCOUNT.values();
        return new Step(WorldSteps.ACCOUNT.name(), Step.NONE, Step.NONE, kinds.get(Math.floorMod(seed, kinds.size())));
    }

    Step next() {
        last = Stream.generate(() -> attempt(any(BY_WEIGHT)))
                .flatMap(Optional::stream)
                .filter(month::canTake)
                .findFirst()
                .orElseThrow();
        return last;
    }

    private Optional<Step> attempt(StepKind kind) {
        List<String> open = labels(TicketState::isOpen);
        List<String> tickets = ticketsFor(kind, open.size());
        List<String> values = kind.values().contains(StepKind.OTHER_TICKET) ? open : kind.values();
        return tickets.isEmpty() || values.isEmpty()
                ? Optional.empty()
                : Optional.of(new Step(kind.name(), any(tickets), any(kind.actors()), any(values)));
    }

    private List<String> ticketsFor(StepKind kind, int open) {
        if (kind.opensTicket()) {
            return open < MOST_OPEN_TICKETS ? List.of("t" + ++reports) : List.of();
        }
        if (kind.suits() == null) {
            boolean possible = switch (kind.name()) {
                case "end-outage" -> month.hasOutage();
                case "wechat-fails" -> !month.isWeChatFailing();
                case "wait-for-wechat" -> month.isWeChatFailing();
                default -> true;
            };
            return possible ? List.of(Step.NONE) : List.of();
        }
        // Only one's own last action can be undone.
        if (kind.name().equals("undo")) {
            return UNDOABLE.contains(last.kind()) ? List.of(last.ticket()) : List.of();
        }
        return labels(random.nextInt(WRONG_MOMENT_ONE_IN) == 0 ? ticket -> true : kind.suits());
    }

    private List<String> labels(Predicate<TicketState> suits) {
        return month.labelled().entrySet().stream()
                .filter(each -> suits.test(each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
