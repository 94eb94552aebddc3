package org.bandeng.simulation;

import java.util.List;
import java.util.function.Consumer;

/** Nobody's report ends, moves or loses priority through another resident's act or a merge. */
final class ReportsAreKept implements Invariant {

    private static final List<Person> RESIDENTS = Person.withRole(Person.Role.RESIDENT);

    @Override
    public void check(Outcome outcome, Consumer<Violation> violations) {
        boolean merges = outcome.step().kind().equals("merge");
        if (!merges && (outcome.actor() == null || outcome.actor().role != Person.Role.RESIDENT)) {
            return;
        }
        for (TicketState before : outcome.before().values()) {
            RESIDENTS.stream()
                    .filter(person -> before.isOpen() && before.isReportOf(person))
                    .filter(person ->
                            person != outcome.actor() && !outcome.town().isGone(person))
                    .forEach(person -> {
                        String loss = loss(before, person, merges, outcome);
                        if (!loss.isEmpty()) {
                            violations.accept(
                                    outcome.violation("a report " + loss + " through somebody else", before, person));
                        }
                    });
        }
    }

    private static String loss(TicketState before, Person person, boolean merges, Outcome outcome) {
        List<TicketState> successors = outcome.tickets().stream()
                .filter(each -> each.isOpen() && each.isReportOf(person))
                .filter(each ->
                        each.id() == before.id() || !outcome.eventsOf(each).isEmpty())
                .toList();
        if (successors.isEmpty()) {
            return "ends";
        }
        if (successors.stream().allMatch(each -> each.priority() < before.priority())) {
            return "loses priority";
        }
        if (!merges) {
            // Staff can merge reports of two places. Such a report goes back to its own.
            return successors.stream()
                            .anyMatch(
                                    each -> each.stairwell().equals(before.stairwell()) || outcome.had(each, "unmerge"))
                    ? ""
                    : "moves";
        }
        boolean hasVisit = before.reporter() == person && before.comingVisit(outcome.now()) != null;
        return hasVisit && successors.stream().allMatch(each -> each.visit() == null && each.proposal() == null)
                ? "loses its visit"
                : "";
    }
}
