package org.bandeng.simulation;

import java.time.LocalDateTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A ticket is offered once a fitting colleague is on duty, goes only where there are people, and is due only while somebody works. */
final class SomebodyHasTheJob implements Invariant {

    private static final Set<String> BY_HAND = Set.of("dispatch", "api-assign", "hand-over", "escalate", "undo");

    /** Who has declined a ticket, let its time pass or been relieved of it. */
    private final Map<Long, Set<Person>> hadTheirTurn = new HashMap<>();

    /** The tickets that went up on purpose or after failed work. The repairers below are not asked again. */
    private final Set<Long> raised = new HashSet<>();

    /** The limits that each ticket has had. One comes back when the visit that replaced it is called off. */
    private final Map<Long, Set<LocalDateTime>> limits = new HashMap<>();

    private final Set<String> reported = new HashSet<>();

    @Override
    public void check(Outcome outcome, Consumer<Violation> violations) {
        for (TicketState ticket : outcome.tickets()) {
            remember(ticket, outcome);
            if (ticket.isOpen()) {
                faults(ticket, outcome).forEach((rule, broken) -> {
                    if (broken && reported.add(ticket.id() + rule)) {
                        violations.accept(outcome.violation(rule, ticket, ticket));
                    }
                });
                limits.computeIfAbsent(ticket.id(), id -> new HashSet<>()).add(ticket.due());
            }
        }
    }

    private void remember(TicketState ticket, Outcome outcome) {
        TicketState before = outcome.former(ticket);
        boolean byHand = BY_HAND.contains(outcome.step().kind()) && outcome.subject() == ticket.id();
        Set<Person> had = hadTheirTurn.computeIfAbsent(ticket.id(), id -> new HashSet<>());
        if (byHand || outcome.had(ticket, "reopen|.*/(declined|not-accepted|not-resolved|unreached)")) {
            had.add(before.assignee());
            // Within one step, a failed alert may pass an emergency through several hands.
            outcome.messages().stream()
                    .filter(message -> message.ticketId() == ticket.id()
                            && message.notice().equals("work-offered"))
                    .map(SentMessage::to)
                    .filter(person -> person != ticket.assignee())
                    .forEach(had::add);
        }
        if ((byHand && !ticket.level().equals(before.level())) || outcome.had(ticket, "reopen|escalate/not-resolved")) {
            raised.add(ticket.id());
        }
    }

    private Map<String, Boolean> faults(TicketState ticket, Outcome outcome) {
        Town town = outcome.town();
        TicketState before = outcome.former(ticket);
        boolean byHand = BY_HAND.contains(outcome.step().kind());
        Map<String, Boolean> faults = new LinkedHashMap<>();
        faults.put(
                "a ticket lies unoffered while a fitting colleague is on duty",
                outcome.timePasses()
                        && ticket.assigneeId() == 0
                        && !raised.contains(ticket.id())
                        && ticket.isEverydayJob()
                        && !ticket.stairwell().isEmpty()
                        && town.onDutyFor(ticket, outcome.now())
                                .anyMatch(
                                        person -> !hadTheirTurn.get(ticket.id()).contains(person)));
        faults.put(
                "a ticket climbs to a level without people",
                ticket.level().equals("street") && !before.level().equals("street") && !byHand);
        faults.put(
                "a job is offered to somebody who is away",
                ticket.isOffered()
                        && town.isAway(ticket.assignee(), outcome.now())
                        && ((!byHand && (outcome.had(ticket, "open") || before.assignee() != ticket.assignee()))
                                || (outcome.step().kind().equals("take-leave")
                                        && outcome.actor() == ticket.assignee())));
        faults.put("an hour is promised at which nobody works", promisesEmptyHour(ticket, outcome));
        return faults;
    }

    /** People choose the end of a hold and the time of a visit themselves. A limit that is running does not move for a later leave. */
    private boolean promisesEmptyHour(TicketState ticket, Outcome outcome) {
        LocalDateTime due = ticket.due();
        TicketState before = outcome.former(ticket);
        return (outcome.had(ticket, "open")
                        || !(due.equals(before.due())
                                || due.equals(before.deadline())
                                || (before.visit() != null
                                        && limits.getOrDefault(ticket.id(), Set.of())
                                                .contains(due))))
                && !ticket.urgent()
                && !ticket.is("waiting")
                && ticket.visit() == null
                && Stream.of(due, due.minusMinutes(1))
                        .noneMatch(time -> outcome.town().isStaffed(ticket, time));
    }
}
