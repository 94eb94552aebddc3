package org.bandeng.ticket.notification;

import java.time.Instant;
import java.util.Optional;
import org.bandeng.community.StaffId;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.ChangeRule;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.appointment.Appointment;
import org.bandeng.ticket.appointment.AppointmentChange;
import org.bandeng.ticket.appointment.Proposal;

/** Decides who hears that a visit has changed. It compares the ticket before and after, so no event can drop a time silently. Pure. */
public record VisitChange(TicketChange change) {

    static final String PROPOSED = "appointment-proposed";
    static final String AGREED = "appointment-agreed";
    static final String CANCELLED = "appointment-cancelled";
    static final String REASSIGNED = "appointment-reassigned";

    /**
     * A message about a time.
     *
     * @param notice the name by which an office has chosen the template
     * @param wording the name of the text
     */
    record News(String notice, String wording, Appointment time) {
        News(String notice, Appointment time) {
            this(notice, notice, time);
        }
    }

    /** Returns the name of the notice that tells the other side of a step. */
    public static String noticeOf(ChangeReason cause) {
        return cause.code().replace("visit-", "appointment-");
    }

    Optional<News> toReporter() {
        boolean byStaff = event().actor().staff() != null;
        return switch (change.rule()) {
            case SCHEDULED -> step().filter(any -> byStaff);
            case MERGED -> expected().map(time -> new News(CANCELLED, time));
            case WITHDRAWN ->
                expected().filter(any -> byStaff).map(time -> new News(CANCELLED, "appointment-dropped", time));
            case RESTORED ->
                agreed(change.after())
                        .map(time -> new News(AGREED, time))
                        .or(() -> wanted().map(time -> new News(REASSIGNED, "appointment-restored", time)));
            default -> change.after().status().isOpen() && change.changesAssignee() ? lost() : Optional.empty();
        };
    }

    Optional<News> toAssignee() {
        if (change.rule() == ChangeRule.SCHEDULED) {
            StaffId actor = event().actor().staff();
            // Only the resident answers what a clerk has proposed.
            return step().filter(news ->
                    actor == null || (!actor.equals(change.after().assignee()) && !news.notice.equals(PROPOSED)));
        }
        Optional<News> asked = wanted().filter(any -> change.rule() == ChangeRule.ACCEPTED && !event().isPrivate())
                .map(time -> new News(PROPOSED, time));
        return asked.or(() -> agreed(change.after())
                .filter(any -> movesVisit() || change.changesAssignee())
                .map(time -> new News(AGREED, time)));
    }

    boolean movesVisit() {
        return !agreed(change.before()).equals(agreed(change.after()));
    }

    /** Returns whether staff have moved the deadline or an agreed visit, and the resident has not asked for that time. */
    boolean isOneSidedMove() {
        Optional<Appointment> time = agreed(change.after());
        Instant before = change.before().assignment().resolveBy();
        Instant after = change.after().assignment().resolveBy();
        boolean later = before != null && after != null && after.isAfter(before);
        return event().cause() == ChangeReason.VISIT_AGREED
                && event().actor().staff() != null
                && !time.equals(AppointmentChange.awaiting(change.before(), Proposal.Side.STAFF, event().at()))
                && (later || (movesVisit() && agreed(change.before()).isPresent()));
    }

    /** Returns whether a step has brought another deadline than the one that both sides know. */
    boolean movesDeadline() {
        return change.rule() == ChangeRule.SCHEDULED
                && (TicketChange.isInterim(change.previous()) || change.movesDeadline());
    }

    private Optional<News> step() {
        ChangeReason cause = event().cause();
        if (cause == null) {
            return Optional.empty();
        }
        Optional<Appointment> time = switch (cause) {
            case VISIT_PROPOSED -> proposed(change.after());
            case VISIT_DECLINED -> proposed(change.before());
            case VISIT_CANCELLED ->
                Optional.ofNullable(change.before().appointment()).or(() -> proposed(change.before()));
            default -> Optional.ofNullable(change.after().appointment());
        };
        return time.map(each -> new News(noticeOf(cause), each));
    }

    /** Returns the news of a time that went with the former assignee. */
    private Optional<News> lost() {
        if (agreed(change.before()).isPresent()) {
            return agreed(change.before()).filter(any -> movesVisit()).map(time -> new News(REASSIGNED, time));
        }
        return expected().filter(any -> change.after().proposal() == null).map(time -> new News(CANCELLED, time));
    }

    /** Returns the time at which the resident has reason to expect somebody. */
    private Optional<Appointment> expected() {
        return agreed(change.before())
                .or(() -> AppointmentChange.awaiting(change.before(), Proposal.Side.RESIDENT, event().at()));
    }

    private Optional<Appointment> wanted() {
        return AppointmentChange.awaiting(change.after(), Proposal.Side.STAFF, event().at());
    }

    private Optional<Appointment> agreed(Ticket ticket) {
        return ticket.comingVisit(event().at());
    }

    private static Optional<Appointment> proposed(Ticket ticket) {
        return Optional.ofNullable(ticket.proposal()).map(Proposal::time);
    }

    private TicketEvent event() {
        return change.event();
    }
}
