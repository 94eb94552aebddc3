package org.bandeng.simulation;

import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The place, visit, assignee and deadline that last reached a reporter are the ticket's, unless news is still on its way. A follower is told neither the visit nor
 * the room. A caller without WeChat is told only the visit and the outcome.
 */
final class ResidentsAreTold implements Invariant {

    private final Map<Reader, Belief> beliefs = new HashMap<>();
    private final Set<Long> overdue = new HashSet<>();

    /** The person is null for a caller. */
    private record Reader(long ticket, @Nullable Person person) {}

    @Override
    public void check(Outcome outcome, Consumer<Violation> violations) {
        Set<Reader> present = new HashSet<>();
        for (TicketState ticket : outcome.tickets()) {
            boolean overdueAgain = isOverdueAgain(ticket, outcome);
            List<Person> people = new ArrayList<>(ticket.followers());
            people.add(ticket.reporter());
            people.removeIf(person -> outcome.town().isGone(person));
            for (Person person : people) {
                Reader reader = new Reader(ticket.id(), person);
                present.add(reader);
                Belief belief = beliefs.computeIfAbsent(reader, key -> atFirst(person, ticket));
                update(belief, person, ticket, outcome);
                if (overdueAgain || (overdue.contains(ticket.id()) && outcome.isToldOrAwaits(person, ticket))) {
                    belief.learnDeadline(ticket);
                }
                if (outcome.awaits(person, ticket)) {
                    continue;
                }
                String who = person == null ? "a caller" : person == ticket.reporter() ? "the reporter" : "a follower";
                compare(
                        belief,
                        person,
                        ticket,
                        outcome.now(),
                        (what, detail) -> violations.accept(
                                outcome.violation(who + " is not told the " + what, ticket, person + " " + detail)));
            }
        }
        beliefs.keySet().retainAll(present);
    }

    /** At the highest level a short limit starts anew again and again, also at night. That is said once, without a deadline. */
    private static boolean restartsOften(TicketState ticket, Outcome outcome) {
        return outcome.had(ticket, "overdue") && (ticket.isOffered() || ticket.urgent() || ticket.today());
    }

    private boolean isOverdueAgain(TicketState ticket, Outcome outcome) {
        if (!ticket.isOpen() || outcome.had(ticket, "accept|dispatch|decline|escalate")) {
            overdue.remove(ticket.id());
        }
        return restartsOften(ticket, outcome) && !overdue.add(ticket.id());
    }

    /** People know the ticket that they report or join. */
    private static Belief atFirst(@Nullable Person person, TicketState ticket) {
        Belief belief = new Belief();
        belief.open = ticket.isOpen();
        belief.place = placeFor(person, ticket);
        belief.assignee = ticket.assignee();
        belief.learnDeadline(ticket);
        return belief;
    }

    private static String placeFor(@Nullable Person person, TicketState ticket) {
        return person == ticket.reporter() ? ticket.place() : ticket.stairwell();
    }

    private static void update(Belief belief, @Nullable Person person, TicketState ticket, Outcome outcome) {
        if (outcome.isOwnStep(person, ticket)) {
            belief.open = ticket.isOpen();
            // Who moves a visit also moves the deadline that follows from it.
            if (outcome.had(ticket, "schedule") && belief.deadline != null) {
                belief.deadline = Wording.Told.exactly(ticket.deadline());
            }
        }
        // Staff record a caller's visit because they have agreed on it on the telephone.
        if (person == null && outcome.had(ticket, "schedule/visit-agreed")) {
            belief.visit = ticket.visit();
        }
        for (Arrival arrival : outcome.told(person, ticket)) {
            if (arrival.template()) {
                belief.looksUp(ticket, placeFor(person, ticket));
            }
            Wording wording = arrival.wording();
            belief.read(wording, ticket, placeFor(person, ticket));
            belief.open = ticket.isOpen();

            if (ticket.assignee() != null && wording.names(ticket.assignee())) {
                belief.assignee = ticket.assignee();
            } else if (!ticket.isTaken() && wording.saysNobodyHasIt()) {
                belief.assignee = null;
            }
        }
        if (!belief.open && !ticket.isOpen()) {
            belief.learnDeadline(ticket);
        }
    }

    private static void compare(
            Belief belief,
            @Nullable Person person,
            TicketState ticket,
            LocalDateTime now,
            BiConsumer<String, String> differs) {
        if (belief.open != ticket.isOpen() && (person != null || ticket.is("resolved", "withdrawn"))) {
            differs.accept("status", belief.describe(belief.open ? "open" : "ended", ticket.status()));
        }
        belief.open = ticket.isOpen();
        if (person == ticket.reporter()) {
            belief.compareVisit(ticket, now, differs);
        }
        if (person == null || !ticket.isOpen()) {
            belief.accepted = false;
            return;
        }
        belief.comparePlace(placeFor(person, ticket), differs);
        if (ticket.urgent() && ticket.isOffered() && !belief.accepted) {
            // Until somebody accepts an emergency, the few messages that WeChat allows are kept for the warnings.
            return;
        }
        belief.accepted = ticket.isTaken();
        belief.compareDeadline(ticket, differs);
        // While a ticket is only offered, a message may name the office instead of the person.
        if (belief.assignee != ticket.assignee() && (belief.assignee != null || ticket.isTaken())) {
            differs.accept("assignee", belief.describe(belief.assignee, ticket.assignee()));
            belief.assignee = ticket.assignee();
        }
    }
}
