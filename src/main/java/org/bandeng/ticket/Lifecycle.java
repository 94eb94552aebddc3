package org.bandeng.ticket;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.community.StaffId;
import org.bandeng.ticket.appointment.AppointmentChange;
import org.bandeng.ticket.appointment.Proposal;
import org.bandeng.ticket.routing.Deadlines;
import org.jspecify.annotations.Nullable;

/** Computes the state of a ticket after an action, by its row of {@link ChangeRule}. Has no side effects, so tests can run millions of transitions. */
final class Lifecycle {

    private final Deadlines deadlines;

    Lifecycle(Deadlines deadlines) {
        this.deadlines = deadlines;
    }

    /**
     * Returns the ticket after a command.
     *
     * @param command carries the new assignment if the ticket is reassigned
     * @throws IllegalTicketActionException if the action is not allowed in this status or for this actor
     */
    Ticket apply(Ticket ticket, TicketCommand command, Instant now) {
        TicketAction action = command.action();
        if (!ticket.allows(action, command.actor())) {
            throw new IllegalTicketActionException(ticket, action, command.actor());
        }
        ChangeRule rule = ChangeRule.of(action, command.cause());
        boolean rerouted = command.assignment() != null
                && (action == TicketAction.RELOCATE || action == TicketAction.RECATEGORIZE);
        TicketStatus status = rerouted ? TicketStatus.DISPATCHED : action.leadsTo(ticket.status());
        OnHold hold = action == TicketAction.WAIT
                ? new OnHold(Objects.requireNonNull(command.waitingFor()), now)
                : ticket.waiting();
        Resolution outcome = outcome(ticket, command, status);
        Ticket next = ticket.nextVersion(
                status,
                assignment(rule.getDeadline(), ticket, command, outcome, now),
                outcome,
                status == TicketStatus.WAITING ? hold : null,
                now);
        Ticket visited =
                withVisit(rule.getVisit(), ticket, action == TicketAction.MERGE ? requireMergeTarget(next) : next, now);
        return visited.withAssignment(withTimeForVisit(ticket, visited, command, now));
    }

    private static @Nullable Resolution outcome(Ticket ticket, TicketCommand command, TicketStatus status) {
        if (status != TicketStatus.RESOLVED && status != TicketStatus.CLOSED) {
            return null;
        }
        return command.outcome() != null
                ? command.outcome()
                : Objects.requireNonNullElse(ticket.outcome(), Resolution.FIXED);
    }

    private Assignment assignment(
            ChangeRule.Deadline rule, Ticket ticket, TicketCommand command, @Nullable Resolution outcome, Instant now) {
        Assignment assignment = Objects.requireNonNullElse(command.assignment(), ticket.assignment());
        boolean elapsed = ticket.countsElapsedTime();
        return switch (rule) {
            case KEPT ->
                switch (command.action()) {
                    case REMIND -> assignment.withoutReminder();
                    // A late answer confirms the fix, which is then checked again like any other.
                    case RATE -> command.outcome() == null ? assignment : deadlines.closed(assignment, true, now);
                    default -> assignment;
                };
            case RECOUNTED -> assignment;
            case NEW -> newAssignment(ticket, command);
            case TO_RESOLVE ->
                deadlines.accepted(assignment.withAssignee(acceptingStaff(command, assignment)), elapsed, now);
            case PAUSED ->
                deadlines.onHold(
                        assignment,
                        Objects.requireNonNull(command.waitingFor()),
                        Objects.requireNonNull(command.until()),
                        now);
            case RESUMED -> deadlines.resumed(assignment, Objects.requireNonNull(ticket.waiting()), elapsed, now);
            case TO_RATE -> deadlines.resolved(assignment, now);
            case NONE -> deadlines.closed(assignment, outcome == Resolution.FIXED, now);
        };
    }

    private static Ticket withVisit(ChangeRule.Visit rule, Ticket before, Ticket after, Instant now) {
        boolean handedOver = before.assignee() != null && !before.assignee().equals(after.assignee());
        return switch (rule) {
            case ARRANGED -> after;
            case KEPT -> handedOver ? askedAgain(after, now) : after;
            case ASKED_AGAIN -> askedAgain(after, now);
            case RECORDED -> after.withProposal(null);
            case DROPPED -> after.withoutVisit();
        };
    }

    private static Ticket askedAgain(Ticket ticket, Instant now) {
        return ticket.withoutVisit()
                .withProposal(AppointmentChange.awaiting(ticket, Proposal.Side.STAFF, now)
                        .or(() -> ticket.comingVisit(now))
                        .map(time -> Proposal.of(Proposal.Side.RESIDENT, time))
                        .orElse(null));
    }

    /** Derives the resolution deadline from the limit and the visit, so it follows a visit that moves or falls away. */
    private Assignment withTimeForVisit(Ticket before, Ticket after, TicketCommand command, Instant now) {
        Assignment assignment = after.assignment();
        Instant limit = assignment.limitAt();
        Instant due = assignment.dueAt();
        if (limit == null || due == null) {
            return assignment;
        }
        Instant later =
                neededForVisit(before, after, command).filter(limit::isBefore).orElse(null);
        if (later == null && !before.assignment().isExtended()) {
            return assignment;
        }
        OnHold hold = after.waiting();
        boolean paused = hold != null && hold.what().stopsTheClock();
        Instant newLimit = later == null && !paused
                ? deadlines.limitWithoutVisit(assignment, limit, after.countsElapsedTime(), now)
                : limit;
        Instant resolveBy = Objects.requireNonNullElse(later, newLimit);
        boolean dueWithWork = hold == null ? !after.allows(TicketAction.ACCEPT) : !paused && due.isAfter(resolveBy);
        if (!dueWithWork) {
            return assignment
                    .withDeadlines(assignment.remindAt(), due, newLimit)
                    .extendedTo(resolveBy);
        }
        // The reminder of the visit takes the place of the deadline's.
        Assignment limited = assignment.withDeadlines(null, resolveBy, newLimit);
        return later == null ? deadlines.accepted(limited, after.countsElapsedTime(), now) : limited.extendedTo(later);
    }

    /** An emergency keeps its deadline. So does a matter for today, if the visit was agreed before it became one. */
    private static Optional<Instant> neededForVisit(Ticket before, Ticket after, TicketCommand command) {
        Instant limit = before.assignment().limitAt();
        boolean overridden = command.cause() == ChangeReason.TODAY
                || command.cause() == ChangeReason.NO_DANGER
                || (limit != null
                        && !before.assignment().isExtended()
                        && endOfWork(before).filter(limit::isBefore).isPresent());
        boolean counts = !after.isForToday() || !overridden || command.cause() == ChangeReason.VISIT_AGREED;
        return endOfWork(after).filter(end -> counts && !after.urgent());
    }

    private static Optional<Instant> endOfWork(Ticket ticket) {
        return Optional.ofNullable(ticket.appointment())
                .map(visit -> visit.end().plus(Deadlines.TIME_FOR_WORK));
    }

    /** Returns the new assignment. Manually reassigning an unaccepted emergency or matter for today does not extend its deadline. */
    private static Assignment newAssignment(Ticket ticket, TicketCommand command) {
        Assignment assignment = Objects.requireNonNull(command.assignment());
        boolean byHand =
                command.action() == TicketAction.DISPATCH && command.actor().kind() != Actor.Kind.SYSTEM;
        boolean accepting = ticket.status() == TicketStatus.OPENED || ticket.status() == TicketStatus.DISPATCHED;
        return ticket.countsElapsedTime() && byHand && accepting
                ? assignment.noLaterThan(ticket.assignment())
                : assignment;
    }

    private static Ticket requireMergeTarget(Ticket ticket) {
        Objects.requireNonNull(ticket.mergedInto(), "It is merged into another ticket");
        return ticket;
    }

    /** A private acceptance only prepares a resolution, so a clerk who resolves for a repairer leaves him the ticket. */
    private static StaffId acceptingStaff(TicketCommand command, Assignment assignment) {
        return Stream.of(
                        command.isPrivate() ? assignment.assignee() : command.assignee(),
                        command.actor().staff(),
                        assignment.assignee())
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow();
    }
}
