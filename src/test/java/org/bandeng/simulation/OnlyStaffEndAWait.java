package org.bandeng.simulation;

import java.time.LocalDateTime;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.bandeng.inbox.QueueEntry;
import org.bandeng.inbox.QueueRepository;
import org.bandeng.ticket.TicketVisibility;

/** A request for a person stays in the queue, with its waiting time, until staff reply or hand the conversation back. */
final class OnlyStaffEndAWait implements Invariant {

    private static final int WHOLE_QUEUE = 500;

    /** A wait shares the row of its resident's ticket, which shows only the most pressing reason. */
    private static final List<String> MORE_PRESSING = List.of("URGENT", "DANGER", "TODAY");

    private final Map<Person, LocalDateTime> waiting = new EnumMap<>(Person.class);

    @Override
    public void check(Outcome outcome, Consumer<Violation> violations) {
        Town town = outcome.town();
        outcome.turns().stream()
                .filter(turn -> turn.words().equals(ResidentSteps.FOR_A_PERSON))
                .forEach(turn -> waiting.putIfAbsent(turn.person(), outcome.now()));
        if (List.of("reply", "hand-back").contains(outcome.step().kind())) {
            waiting.remove(outcome.before().get(outcome.subject()).reporter());
        }
        waiting.keySet().removeIf(town::isGone);
        if (waiting.isEmpty()) {
            return;
        }
        List<QueueEntry> rows = town.bean(QueueRepository.class)
                .queue(new QueueRepository.Reader(TicketVisibility.ALL, true), QueueRepository.View.OPEN, WHOLE_QUEUE)
                .collectList()
                .block();
        Map.copyOf(waiting).forEach((person, since) -> {
            if (rows.stream().noneMatch(row -> row.residentId() == town.residentId(person) && shows(row, since))) {
                waiting.remove(person);
                violations.accept(new Violation(
                        "a request for a person loses its row or its time, after the step "
                                + outcome.step().kind(),
                        outcome.subject(),
                        person + " asked at " + since));
            }
        });
    }

    private static boolean shows(QueueEntry row, LocalDateTime since) {
        String reason = String.valueOf(row.reason());
        return MORE_PRESSING.contains(reason)
                || (reason.equals("WAITING")
                        && !LocalDateTime.ofInstant(row.since(), SimulatedClock.ZONE)
                                .isAfter(since));
    }
}
