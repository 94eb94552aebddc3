package org.bandeng.simulation;

import java.time.LocalDateTime;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one step has led to.
 *
 * @param subject the id of the step's ticket; 0 if it has none
 * @param events each ticket's new events, as TYPE or TYPE/CAUSE
 */
record Outcome(
        Town town,
        Step step,
        @Nullable Person actor,
        long subject,
        Map<Long, TicketState> before,
        Map<Long, TicketState> after,
        Map<Long, List<String>> events,
        Traffic traffic,
        List<Town.Turn> turns) {

    LocalDateTime now() {
        return town.now();
    }

    Collection<TicketState> tickets() {
        return after.values();
    }

    /** Returns the ticket before the step; a new one as it is now. */
    TicketState former(TicketState ticket) {
        return before.getOrDefault(ticket.id(), ticket);
    }

    boolean had(TicketState ticket, String event) {
        return eventsOf(ticket).stream().anyMatch(each -> each.matches("(" + event + ")(/.*)?"));
    }

    List<String> eventsOf(TicketState ticket) {
        return events.getOrDefault(ticket.id(), List.of());
    }

    boolean isOwnStep(@Nullable Person person, TicketState ticket) {
        return person != null && person == actor && subject == ticket.id();
    }

    List<SentMessage> messages() {
        return traffic.written();
    }

    /** Returns what has reached a person about a ticket, in order. A caller is told what staff get a row for. */
    List<Arrival> told(@Nullable Person person, TicketState ticket) {
        Stream<Arrival> all = person == null
                ? messages().stream()
                        .filter(message -> message.residentId() == ticket.reporterId() && message.byTelephone())
                        .map(message -> new Arrival(message.about(ticket), false, now()))
                : traffic.arrived().getOrDefault(person, List.of()).stream().map(each -> each.about(ticket));
        return all.filter(arrival -> !arrival.text().isEmpty()).toList();
    }

    /** Returns whether news of a ticket is still on its way to a person, which staff can see. */
    boolean awaits(@Nullable Person person, TicketState ticket) {
        return person != null
                && traffic.waiting().stream()
                        .anyMatch(message -> message.to() == person
                                && (message.ticketId() == ticket.id()
                                        || !message.about(ticket).isEmpty()));
    }

    boolean isToldOrAwaits(@Nullable Person person, TicketState ticket) {
        return !told(person, ticket).isEmpty() || awaits(person, ticket);
    }

    /** Returns whether the clock has moved and the jobs have run. */
    boolean timePasses() {
        return step.kind().startsWith("wait");
    }

    Violation violation(String rule, TicketState ticket, Object detail) {
        String cause = eventsOf(ticket).stream()
                .filter(event -> !event.equals("remind"))
                .reduce((earlier, later) -> later)
                .map(event -> "the event " + event)
                .orElse("the step " + step.kind());
        return new Violation(rule + ", after " + cause, ticket.id(), "ticket " + ticket.number() + ": " + detail);
    }
}
