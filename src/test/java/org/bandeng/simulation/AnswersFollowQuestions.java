package org.bandeng.simulation;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A bare digit or yes counts only for a question that had reached the person. */
final class AnswersFollowQuestions implements Invariant {

    private final Set<Asked> arrived = new HashSet<>();

    /** An alert to the office asks anybody to take the ticket, so it stands while the offer moves on. */
    private final Set<Asked> alerted = new HashSet<>();

    /** A question, with the events that answer it and those after which it has to be asked anew. */
    private enum Question {
        SURVEY("rate", "resolve"),
        VISIT("schedule/visit-(agreed|declined)", "schedule/visit-proposed"),
        OFFER("accept|decline", "dispatch|decline|escalate");

        private final String answers;
        private final String renewals;

        Question(String answers, String renewals) {
            this.answers = answers;
            this.renewals = renewals;
        }

        boolean isIn(Arrival arrival, TicketState ticket) {
            return switch (this) {
                case SURVEY -> arrival.wording().asksForRating() || (arrival.template() && !ticket.isOpen());
                case VISIT ->
                    ticket.proposal() != null
                            && (arrival.template() || arrival.wording().names(ticket.proposal()));
                case OFFER -> true;
            };
        }
    }

    private record Asked(
            long ticket, Question question, @Nullable Person person) {}

    @Override
    public void check(Outcome outcome, Consumer<Violation> violations) {
        outcome.messages().stream()
                .filter(message -> message.notice().matches("work-(unassigned|alerted)"))
                .forEach(message -> alerted.add(new Asked(message.ticketId(), Question.OFFER, message.to())));
        for (TicketState ticket : outcome.tickets()) {
            for (Question question : Question.values()) {
                if (outcome.step().kind().startsWith("type-")
                        && outcome.had(ticket, question.answers)
                        && !arrived.contains(new Asked(ticket.id(), question, outcome.actor()))) {
                    violations.accept(
                            outcome.violation("a question that did not arrive is answered", ticket, outcome.turns()));
                }
                if (outcome.had(ticket, question.renewals)) {
                    arrived.removeIf(
                            each -> each.ticket == ticket.id() && each.question == question && !alerted.contains(each));
                }
            }
            for (Person person : Person.values()) {
                note(outcome.told(person, ticket), ticket, person);
            }
        }
    }

    private void note(List<Arrival> told, TicketState ticket, Person person) {
        for (Question question : Question.values()) {
            if (told.stream().anyMatch(arrival -> question.isIn(arrival, ticket))) {
                arrived.add(new Asked(ticket.id(), question, person));
            }
        }
    }
}
