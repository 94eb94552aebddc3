package org.bandeng.simulation;

import java.time.LocalDateTime;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Each colleague knows which tickets are theirs, also those that are only offered, with their place, visit and deadline, unless news is still on its way. */
final class AssigneesAreTold implements Invariant {

    private static final List<Person> COLLEAGUES =
            Person.withRole(Person.Role.STEWARD, Person.Role.HANDLER, Person.Role.DISPATCHER);

    private final Map<Long, Map<Person, Belief>> beliefs = new HashMap<>();

    @Override
    public void check(Outcome outcome, Consumer<Violation> violations) {
        for (TicketState ticket : outcome.tickets()) {
            Map<Person, Belief> known = beliefs.computeIfAbsent(ticket.id(), id -> new EnumMap<>(Person.class));
            for (Person person : COLLEAGUES) {
                boolean has = ticket.isOpen() && ticket.assignee() == person;
                if ((has || known.containsKey(person)) && !outcome.town().isGone(person)) {
                    Belief belief = known.computeIfAbsent(person, key -> new Belief());
                    update(belief, person, has, ticket, outcome);
                    BiConsumer<String, String> differs = (what, detail) -> violations.accept(
                            outcome.violation("the assignee is not told the " + what, ticket, person + " " + detail));
                    if (outcome.awaits(person, ticket)) {
                        continue;
                    }
                    if (has) {
                        compare(belief, person, ticket, outcome.now(), differs);
                    } else if (known.remove(person).assignee != null) {
                        differs.accept("end of the job", belief.describe("that it is theirs", ticket.status()));
                    }
                }
            }
        }
    }

    private static void update(Belief belief, Person person, boolean has, TicketState ticket, Outcome outcome) {
        belief.interrupted |= !has;
        for (Arrival arrival : outcome.told(person, ticket)) {
            if (arrival.template()) {
                sees(belief, has ? person : null, ticket);
            }
            Wording wording = arrival.wording();
            if (wording.offersJob() && belief.interrupted) {
                // A job that comes back from somebody else starts without a visit. Its assignee is asked on accepting.
                belief.interrupted = false;
                belief.visit = null;
            }
            belief.read(wording, ticket, ticket.place());
            if (wording.releasesAssignee()) {
                belief.assignee = null;
            } else if (has) {
                belief.assignee = person;
            }
        }
        boolean accepts = outcome.actor() == person && outcome.had(ticket, "accept");
        if (accepts
                || (outcome.isOwnStep(person, ticket)
                        && !outcome.eventsOf(ticket).isEmpty())) {
            sees(belief, has ? person : null, ticket);
        }
    }

    private static void sees(Belief belief, @Nullable Person assignee, TicketState ticket) {
        belief.looksUp(ticket, ticket.place());
        belief.assignee = assignee;
    }

    private static void compare(
            Belief belief, Person person, TicketState ticket, LocalDateTime now, BiConsumer<String, String> differs) {
        if (belief.assignee == null) {
            differs.accept("job", belief.describe("nothing", "theirs"));
            sees(belief, person, ticket);
        }
        belief.comparePlace(ticket.place(), differs);
        belief.compareVisit(ticket, now, differs);
        belief.compareDeadline(ticket, differs);
    }
}
