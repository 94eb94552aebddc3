package org.bandeng.simulation;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.bandeng.data.Sql;

/**
 * On an account without templates, only a new alarm takes the last of a colleague's five messages. An alarm that could not reach
 * them comes before any other push, as long as nobody has accepted it.
 */
final class AlarmsGetThrough implements Invariant {

    private static final List<Person> COLLEAGUES =
            Person.withRole(Person.Role.STEWARD, Person.Role.HANDLER, Person.Role.DISPATCHER);

    private final Set<Alarm> known = new HashSet<>();
    private final Set<Alarm> missed = new HashSet<>();
    private final Set<Person> usedUp = new HashSet<>();
    private boolean withoutTemplates;

    private record Alarm(Person person, long ticket) {}

    @Override
    public void check(Outcome outcome, Consumer<Violation> violations) {
        if (outcome.step().kind().equals(WorldSteps.ACCOUNT.name())) {
            withoutTemplates = outcome.step().value().equals("VERIFIED_SUBSCRIPTION");
        }
        if (!withoutTemplates) {
            return;
        }
        known.removeIf(alarm -> !isAlarm(outcome.after().get(alarm.ticket)));
        List<Long> withoutMessages = withoutMessages(outcome.town());
        for (Person person : COLLEAGUES) {
            List<Arrival> pushes = pushesTo(person, outcome);
            checkOrder(person, pushes, outcome, violations);
            boolean alarmed = learnsOfAlarm(person, pushes, outcome);
            if (!withoutMessages.contains(outcome.town().residentId(person))) {
                usedUp.remove(person);
            } else if (usedUp.add(person) && !alarmed) {
                violations.accept(new Violation("no message is left for an alarm", 0, person + " got " + pushes));
            }
        }
        outcome.traffic().written().stream()
                .filter(message -> message.notice().matches("work-(offered|unassigned|alerted)"))
                .forEach(message -> missed.add(new Alarm(message.to(), message.ticketId())));
        missed.removeIf(alarm -> known.contains(alarm) || !needsCall(alarm, outcome));
    }

    private void checkOrder(Person person, List<Arrival> pushes, Outcome outcome, Consumer<Violation> violations) {
        List<Arrival> first = pushes.stream()
                .takeWhile(push -> outcome.tickets().stream().anyMatch(each -> isAlarm(each) && names(push, each)))
                .toList();
        for (TicketState ticket : outcome.tickets()) {
            Alarm alarm = new Alarm(person, ticket.id());
            if (first.size() < pushes.size()
                    && missed.remove(alarm)
                    && needsCall(alarm, outcome)
                    && first.stream().noneMatch(push -> names(push, ticket))) {
                violations.accept(
                        new Violation("a push overtakes a held alarm", ticket.id(), person + " got " + pushes));
            }
        }
    }

    private boolean learnsOfAlarm(Person person, List<Arrival> pushes, Outcome outcome) {
        return known.addAll(outcome.tickets().stream()
                .filter(ticket -> isAlarm(ticket) && pushes.stream().anyMatch(push -> names(push, ticket)))
                .map(ticket -> new Alarm(person, ticket.id()))
                .toList());
    }

    /** A colleague who has acted on an alarm, or has read of it in a reply, needs no push. */
    private static boolean needsCall(Alarm alarm, Outcome outcome) {
        TicketState ticket = outcome.after().get(alarm.ticket);
        return isAlarm(ticket)
                && ticket.isOffered()
                && !outcome.isOwnStep(alarm.person, ticket)
                && outcome.told(alarm.person, ticket).stream().noneMatch(told -> isReply(told, outcome));
    }

    private static List<Arrival> pushesTo(Person person, Outcome outcome) {
        return outcome.traffic().arrived().getOrDefault(person, List.of()).stream()
                .filter(arrival -> !isReply(arrival, outcome))
                .toList();
    }

    private static boolean isReply(Arrival arrival, Outcome outcome) {
        return outcome.turns().stream().anyMatch(turn -> turn.answer().contains(arrival.text()));
    }

    private static List<Long> withoutMessages(Town town) {
        return town.bean(Sql.class)
                .query(
                        Long.class,
                        "select resident_id from service_window where kind = 'message' and remaining = 0 and until > $1",
                        town.now().atZone(SimulatedClock.ZONE).toInstant())
                .collectList()
                .block();
    }

    private static boolean isAlarm(TicketState ticket) {
        return ticket.urgent() && ticket.isOpen();
    }

    private static boolean names(Arrival push, TicketState ticket) {
        return !push.about(ticket).text().isEmpty();
    }
}
