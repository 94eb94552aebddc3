package org.bandeng.simulation;

import java.time.LocalDateTime;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A ticket as it is stored.
 *
 * @param reporter null for a caller without WeChat
 * @param offices all that have held it
 * @param passedOn whether the community has written it, to hand a complaint to the company
 * @param stairwell the present name of its place in the directory
 * @param assigneeId 0 if there is none
 * @param assignee null also for the account of the API client
 * @param visit the agreed time
 * @param proposedBy resident, staff or empty
 */
record TicketState(
        long id,
        long number,
        int version,
        LocalDateTime opened,
        long reporterId,
        @Nullable Person reporter,
        List<Person> followers,
        String category,
        String status,
        String level,
        String office,
        List<String> offices,
        boolean passedOn,
        boolean urgent,
        boolean today,
        String place,
        String stairwell,
        long assigneeId,
        @Nullable Person assignee,
        @Nullable LocalDateTime due,
        @Nullable LocalDateTime deadline,
        @Nullable LocalDateTime visit,
        @Nullable LocalDateTime visitEnd,
        String proposedBy,
        @Nullable LocalDateTime proposal,
        String waitsFor,
        List<Integer> ratings) {

    boolean is(String... statuses) {
        return List.of(statuses).contains(status);
    }

    boolean isOpen() {
        return isOffered() || isTaken();
    }

    boolean isOffered() {
        return is("opened", "dispatched");
    }

    boolean isTaken() {
        return is("accepted", "in_progress", "waiting");
    }

    boolean isWorkedOn() {
        return is("accepted", "in_progress");
    }

    boolean isAssigned() {
        return isOpen() && assignee != null;
    }

    boolean hasVisit() {
        return isOpen() && visit != null;
    }

    /** Returns whether the shipped rules give it to a repairer or the 红管家, rather than to the community. */
    boolean isEverydayJob() {
        return !List.of("property-mgmt", "illegal-building", "policy-question", "praise", "other")
                .contains(category);
    }

    /** Returns whether no company's repairer is asked, however pressing it is: it is about the company, or may be personal. */
    boolean staysWithCommunity() {
        return !passedOn && List.of("property-mgmt", "policy-question", "other").contains(category);
    }

    int priority() {
        return urgent ? 2 : today ? 1 : 0;
    }

    boolean isReportOf(Person person) {
        return reporter == person || followers.contains(person);
    }

    boolean isDispute() {
        return List.of("noise", "neighbour-dispute").contains(category);
    }

    /** Returns the time for which somebody should stay at home. */
    @Nullable LocalDateTime comingVisit(LocalDateTime now) {
        return hasVisit() && visit.isAfter(now) ? visit : null;
    }
}
