package org.bandeng.simulation;

import java.time.LocalDateTime;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Every open ticket has somebody who can work on it, and the rules for visits and emergencies hold. */
final class TicketsAreLookedAfter implements Invariant {

    private static final Pattern CLASH_WARNING = Pattern.compile("还约了");

    private final Set<String> reported = new HashSet<>();

    @Override
    public void check(Outcome outcome, Consumer<Violation> violations) throws Exception {
        for (TicketState ticket : outcome.tickets()) {
            Map<String, Boolean> faults = new LinkedHashMap<>();
            checkAssignee(ticket, outcome, faults);
            checkVisit(ticket, outcome, faults);
            faults.put(
                    "the place has a name that the directory no longer has",
                    ticket.isOpen() && !ticket.place().startsWith(ticket.stairwell()));
            faults.forEach((rule, broken) -> {
                if (broken && reported.add(ticket.id() + rule)) {
                    violations.accept(outcome.violation(rule, ticket, ticket));
                }
            });
        }
    }

    private static void checkAssignee(TicketState ticket, Outcome outcome, Map<String, Boolean> faults) {
        TicketState before = outcome.former(ticket);
        faults.put("a viewer has the ticket", ticket.isOpen() && ticket.assignee() == Person.AUDITOR);
        faults.put(
                "somebody who has left has the ticket",
                ticket.isOpen() && outcome.town().isGone(ticket.assignee()));
        faults.put(
                "who resolves for the assignee takes the credit",
                outcome.had(ticket, "resolve")
                        && before.assigneeId() != 0
                        && before.assigneeId() != ticket.assigneeId());
        faults.put(
                "the dispatchers are not told of an emergency",
                ticket.urgent() && outcome.had(ticket, "open") && !outcome.isToldOrAwaits(Person.DISPATCHER, ticket));
        faults.put(
                "somebody is told that a job has gone to another while nobody has it",
                ticket.isOffered()
                        && outcome.messages().stream()
                                .anyMatch(message -> message.ticketId() == ticket.id()
                                        && message.notice().equals("work-taken")));
    }

    private static void checkVisit(TicketState ticket, Outcome outcome, Map<String, Boolean> faults) throws Exception {
        TicketState before = outcome.former(ticket);
        LocalDateTime agreed = before.comingVisit(outcome.now());
        faults.put(
                "an agreed visit is not proposed to the new assignee",
                agreed != null
                        && ticket.isOpen()
                        && before.assigneeId() != 0
                        && before.assigneeId() != ticket.assigneeId()
                        && ticket.proposal() == null);
        boolean newVisit = outcome.had(ticket, "schedule/visit-agreed") && !Objects.equals(agreed, ticket.visit());
        faults.put(
                "the dispatchers are not told that staff have moved the deadline by a visit",
                newVisit
                        && outcome.step().kind().endsWith("set-visit")
                        && !before.proposedBy().equals("resident")
                        && ticket.deadline().isAfter(before.deadline())
                        && !outcome.isToldOrAwaits(Person.DISPATCHER, ticket));
        faults.put("two visits at one time get no warning", newVisit && clashes(ticket, outcome) && !warns(outcome));
    }

    private static boolean clashes(TicketState ticket, Outcome outcome) {
        return ticket.assigneeId() != 0
                && outcome.tickets().stream()
                        .anyMatch(other -> other.id() != ticket.id()
                                && other.hasVisit()
                                && other.assigneeId() == ticket.assigneeId()
                                && other.visit().equals(ticket.visit()));
    }

    private static boolean warns(Outcome outcome) throws Exception {
        return outcome.messages().stream()
                        .filter(message -> message.to() != null && message.to().role != Person.Role.RESIDENT)
                        .anyMatch(
                                message -> CLASH_WARNING.matcher(message.text()).find())
                || CLASH_WARNING.matcher(outcome.town().lastPage()).find();
    }
}
