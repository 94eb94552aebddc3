package org.bandeng.simulation;

import java.time.LocalDateTime;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.bandeng.simulation.Wording.Told;
import org.jspecify.annotations.Nullable;

/** What one person was last told about one ticket. Null stands for nothing. */
final class Belief {

    @Nullable String place;

    @Nullable LocalDateTime visit;

    /** The final deadline. */
    @Nullable Told deadline;

    @Nullable Told acceptBy;

    /** For a resident, who has the ticket. For a colleague, themselves while they think that it is their job. */
    @Nullable Person assignee;

    boolean open;
    boolean accepted;

    /** Whether a colleague has been without the job since its last offer. */
    boolean interrupted;

    String lastWords = "";

    /** Takes the place, the visit and the time limits from a message. */
    void read(Wording wording, TicketState ticket, String actualPlace) {
        List<String> places = wording.places();
        if (!places.isEmpty()) {
            // A correction may name the former place too.
            place = wording.text().contains(actualPlace) && places.stream().anyMatch(each -> isAt(actualPlace, each))
                    ? actualPlace
                    : places.get(0);
        }
        visit = wording.visit(visit);
        wording.timeLimits().forEach(limit -> read(limit, ticket));
        lastWords = wording.text().replace('\n', ' ');
    }

    /** A place may go on with words such as 门口. */
    private static boolean isAt(String place, String address) {
        return place.matches(address + "(?![0-9]).*");
    }

    private void read(Wording.TimeLimit limit, TicketState ticket) {
        // "最晚明天9:00" without a verb is about the next step.
        String next = ticket.isOffered() ? "接单" : ticket.is("waiting") ? "接着办" : "办好";
        String what = limit.what().isEmpty() ? next : limit.what();
        if (what.equals("接单")) {
            acceptBy = limit.time();
            deadline = null;
        } else if (what.equals("办好")) {
            deadline = limit.time();
            acceptBy = null;
        }
    }

    /** Compares the place. Like the other comparisons it then corrects the belief, so that a fault is reported once. */
    void comparePlace(String actual, BiConsumer<String, String> differs) {
        if (!actual.equals(Objects.toString(place, ""))) {
            differs.accept("place", describe(place, actual));
            place = actual;
        }
    }

    void compareVisit(TicketState ticket, LocalDateTime now, BiConsumer<String, String> differs) {
        LocalDateTime expected = visit != null && visit.isAfter(now) ? visit : null;
        if (!Objects.equals(expected, ticket.comingVisit(now))) {
            differs.accept("visit", describe(expected, ticket.comingVisit(now)));
            visit = ticket.comingVisit(now);
        }
    }

    /** Nobody knows the deadline during a hold, because it depends on when the hold ends. */
    void compareDeadline(TicketState ticket, BiConsumer<String, String> differs) {
        if (!ticket.is("waiting") && (deadline == null ? ticket.isTaken() : !deadline.covers(ticket.deadline()))) {
            differs.accept("deadline", describe(deadline, ticket.deadline()));
            learnDeadline(ticket);
        }
        if (ticket.isOffered() && acceptBy != null && !acceptBy.covers(ticket.due())) {
            differs.accept("time to accept", describe(acceptBy, ticket.due()));
            learnDeadline(ticket);
        }
    }

    /** Takes everything from the ticket's page. */
    void looksUp(TicketState ticket, String actualPlace) {
        open = ticket.isOpen();
        place = actualPlace;
        visit = ticket.hasVisit() ? ticket.visit() : null;
        assignee = ticket.assignee();
        learnDeadline(ticket);
    }

    void learnDeadline(TicketState ticket) {
        deadline = ticket.isTaken() ? Told.exactly(ticket.deadline()) : null;
        acceptBy = ticket.isOffered() ? Told.exactly(ticket.due()) : null;
    }

    String describe(@Nullable Object told, @Nullable Object actual) {
        return "was told %s, but it is %s; the last message: %s".formatted(told, actual, lastWords);
    }
}
