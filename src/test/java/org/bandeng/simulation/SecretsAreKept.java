package org.bandeng.simulation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Nobody is sent what they may not see, and an erased resident's name is gone from their ended tickets. */
final class SecretsAreKept implements Invariant {

    /** The question for the home gives this example to everybody, and a simulated resident happens to live there. */
    private static final String EXAMPLE = "比如“3号楼2单元501”";

    private static final List<Person> RESIDENTS = Person.withRole(Person.Role.RESIDENT);
    private static final Pattern PHONE = Pattern.compile("13800000[0-9]{3}|" + OfficeSteps.CALLER_PHONE);

    private final Set<Long> erasedTickets = new HashSet<>();
    private final Set<String> candidates = new HashSet<>();
    private final Map<Long, Set<Person>> everAssigned = new HashMap<>();

    @Override
    public void check(Outcome outcome, Consumer<Violation> violations) {
        for (TicketState ticket : outcome.tickets()) {
            everAssigned.computeIfAbsent(ticket.id(), id -> new HashSet<>()).add(ticket.assignee());
        }
        for (SentMessage message : outcome.messages()) {
            leak(message, outcome)
                    .ifPresent(what -> violations.accept(new Violation(
                            what + ", in the message " + message.notice(), message.ticketId(), message.toString())));
        }
        for (Town.Turn turn : outcome.turns()) {
            if (turn.person() == Person.VIEWER
                    && isTooMuchForViewer(turn.answer(), outcome.after().get(outcome.subject()))) {
                violations.accept(new Violation(
                        "a viewer reads a room in a dispute or a number", outcome.subject(), turn.answer()));
            }
        }
        if (outcome.timePasses()) {
            checkErasure(outcome, violations);
        }
    }

    private Optional<String> leak(SentMessage message, Outcome outcome) {
        Person to = message.to();
        TicketState ticket = outcome.after().get(message.ticketId());
        String all = message.text().replace(EXAMPLE, "") + message.variables();
        if (to == null || to.role == Person.Role.RESIDENT) {
            return leakToResident(message, all, ticket, outcome);
        }
        // A colleague who has left can still report a fault, and is then reminded of it like any resident.
        if (outcome.town().isGone(to) && (ticket != null || !message.notice().isEmpty())) {
            return Optional.of("somebody who has left gets a message");
        }
        if (to.role == Person.Role.VIEWER && isTooMuchForViewer(all, ticket)) {
            return Optional.of("a viewer is sent a room in a dispute or a number");
        }
        boolean stranger = to.role == Person.Role.STEWARD
                && ticket != null
                && !message.notice().isEmpty()
                && message.residentId() != ticket.reporterId()
                && !everAssigned.get(ticket.id()).contains(to)
                && !isOutlineForCandidate(message, all, ticket);
        return stranger ? Optional.of("a steward is told of somebody else's ticket") : Optional.empty();
    }

    /** The duty of a possible estate is called to an alarm that has none, and hears how it ends. They read no room and no words. */
    private boolean isOutlineForCandidate(SentMessage message, String all, TicketState ticket) {
        String call = ticket.id() + " " + message.to();
        if (ticket.urgent() && ticket.stairwell().isEmpty() && message.text().contains("可能在您负责的小区")) {
            candidates.add(call);
        }
        return candidates.contains(call)
                && !all.contains("止不住")
                && RESIDENTS.stream().noneMatch(each -> identifies(all, each));
    }

    private static Optional<String> leakToResident(
            SentMessage message, String all, @Nullable TicketState ticket, Outcome outcome) {
        Person to = message.to();
        if (all.contains(OfficeSteps.PRIVATE_WORDS)) {
            return Optional.of("a resident is sent a private note");
        }
        if (RESIDENTS.stream().anyMatch(other -> other != to && identifies(all, other))) {
            return Optional.of("a resident is sent a neighbour's room, name or number");
        }
        if (ticket == null || message.residentId() == ticket.reporterId()) {
            return Optional.empty();
        }
        if (to != null
                && !ticket.followers().contains(to)
                && !outcome.former(ticket).followers().contains(to)) {
            return Optional.of("a resident is told of somebody else's ticket");
        }
        return new Wording(all, outcome.now()).namesVisit()
                ? Optional.of("a follower is sent the visit")
                : Optional.empty();
    }

    private static boolean identifies(String text, Person person) {
        return text.contains("单元" + person.room) || text.contains(person.fullName) || text.contains(person.phone());
    }

    private static boolean isTooMuchForViewer(String text, @Nullable TicketState ticket) {
        return PHONE.matcher(text).find()
                || (ticket != null && ticket.isDispute() && text.matches("(?s).*(楼上302|单元[0-9]{3}).*"));
    }

    private void checkErasure(Outcome outcome, Consumer<Violation> violations) {
        Records records = outcome.town().records();
        for (TicketState ticket : outcome.tickets()) {
            boolean ended = !ticket.isOpen()
                    && !ticket.is("resolved")
                    && outcome.eventsOf(ticket).isEmpty();
            if (ended
                    && outcome.town().isGone(ticket.reporter())
                    && !erasedTickets.contains(ticket.id())
                    && records.isErased(ticket.reporterId())) {
                erasedTickets.add(ticket.id());
                if (records.mentions(ticket.id(), ticket.reporter().fullName)) {
                    violations.accept(new Violation(
                            "an erased resident's name stays on the ticket", ticket.id(), ticket.toString()));
                }
            }
        }
    }
}
