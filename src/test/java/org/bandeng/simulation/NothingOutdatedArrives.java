package org.bandeng.simulation;

import java.time.LocalDateTime;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A message that had to wait is still true when it arrives: of the ticket as it was before the step, or as it is after it. */
final class NothingOutdatedArrives implements Invariant {

    @Override
    public void check(Outcome outcome, Consumer<Violation> violations) {
        for (SentMessage message : outcome.traffic().late()) {
            TicketState ticket = outcome.after().get(message.ticketId());
            Map<String, Boolean> faults = new LinkedHashMap<>();
            if (ticket != null && !message.notice().isEmpty()) {
                Map<String, Boolean> before = outdated(message, outcome.former(ticket), outcome.now());
                outdated(message, ticket, outcome.now())
                        .forEach((what, wrong) -> faults.put(what, wrong && before.get(what)));
            }
            faults.put("an outage that is over", isOver(message, outcome));
            faults.forEach((what, wrong) -> {
                if (wrong) {
                    violations.accept(new Violation(
                            "%s arrives late in the message %s".formatted(what, message.notice()),
                            message.ticketId(),
                            message.text() + " but " + ticket));
                }
            });
        }
    }

    private static Map<String, Boolean> outdated(SentMessage message, TicketState ticket, LocalDateTime now) {
        Wording wording = new Wording(message.text(), message.at());
        Belief belief = new Belief();
        belief.read(wording, ticket, ticket.place());
        Map<String, Boolean> faults = outdatedTimes(belief, ticket, now);
        faults.put(
                "an offer that is gone",
                wording.offersJob() && !(ticket.isOffered() && ticket.assignee() == message.to()));
        faults.put("a result that was taken back", wording.asksForRating() && ticket.isOpen());
        // Whoever loses a job may not learn more of it, and knows it by the place that it had.
        faults.put(
                "a former place",
                belief.place != null
                        && ticket.isOpen()
                        && !isFormerAssignee(message.to(), ticket)
                        && !ticket.place().startsWith(belief.place));
        faults.put(
                "a former proposal",
                wording.asksForVisit() && (ticket.proposal() == null || !wording.names(ticket.proposal())));
        return faults;
    }

    private static Map<String, Boolean> outdatedTimes(Belief belief, TicketState ticket, LocalDateTime now) {
        Map<String, Boolean> faults = new LinkedHashMap<>();
        faults.put(
                "a former visit",
                belief.visit != null
                        && !(ticket.hasVisit()
                                && belief.visit.equals(ticket.visit())
                                && ticket.visitEnd().isAfter(now)));
        faults.put(
                "a former time to accept",
                belief.acceptBy != null && !(ticket.isOffered() && belief.acceptBy.covers(ticket.due())));
        faults.put(
                "a former deadline",
                belief.deadline != null
                        && !ticket.is("waiting")
                        && !(ticket.isOpen() && belief.deadline.covers(ticket.deadline())));
        return faults;
    }

    private static boolean isFormerAssignee(@Nullable Person reader, TicketState ticket) {
        return reader != null && reader.role == Person.Role.STEWARD && reader != ticket.assignee();
    }

    private static boolean isOver(SentMessage message, Outcome outcome) {
        return message.notice().matches("outage-(announced|changed|reminder)")
                && outcome.town().records().outages().stream()
                        .noneMatch(outage -> message.variables().contains("\"number\": \"" + outage.id() + "\""));
    }
}
