package org.bandeng.ticket;

import java.time.Instant;
import lombok.With;
import org.bandeng.chinese.Markup;
import org.bandeng.community.StaffId;
import org.bandeng.ticket.staff.Mentions;
import org.jspecify.annotations.Nullable;

/**
 * A requested change to a ticket.
 *
 * @param note stored in the history, and sent to residents if the notification has room for it
 * @param cause null if no reason is needed
 * @param assignee the new assignee; null to keep the current one or use the directory
 * @param level the new level; null to keep the current one
 * @param assignment the new responsible party and deadlines; null to let {@link TicketService} decide
 * @param outcome the resolution, for {@link TicketAction#RESOLVE} and the actions that confirm it
 * @param waitingFor the reason for the hold, for {@link TicketAction#WAIT}
 * @param until the end of the hold, for {@link TicketAction#WAIT}
 * @param isPrivate whether only staff may read the note
 */
@With
public record TicketCommand(
        TicketAction action,
        Actor actor,
        String note,
        @Nullable ChangeReason cause,
        @Nullable StaffId assignee,
        @Nullable Level level,
        @Nullable Assignment assignment,
        @Nullable Resolution outcome,
        OnHold.@Nullable Reason waitingFor,
        @Nullable Instant until,
        boolean isPrivate) {

    public TicketCommand {
        note = Markup.strip(note);
    }

    /** Creates a command that needs only a note. */
    public static TicketCommand of(TicketAction action, Actor actor, String note) {
        return new TicketCommand(action, actor, note, null, null, null, null, null, null, null, false);
    }

    /** Creates a command that resolves a ticket as fixed. */
    public static TicketCommand fixed(Actor actor, String result) {
        return of(TicketAction.RESOLVE, actor, result).withOutcome(Resolution.FIXED);
    }

    /** Creates a command that resolves a ticket by explaining why it is not fixed. */
    public static TicketCommand explained(Actor actor, String why) {
        return of(TicketAction.RESOLVE, actor, why).withOutcome(Resolution.EXPLAINED);
    }

    /** Creates a command that puts a ticket on hold until the given time. */
    public static TicketCommand hold(Actor actor, OnHold.Reason what, Instant until, String note) {
        return new TicketCommand(TicketAction.WAIT, actor, note, null, null, null, null, null, what, until, false);
    }

    public TicketCommand because(@Nullable ChangeReason why) {
        return withCause(why);
    }

    /** Returns a copy whose note only staff may read. */
    public TicketCommand inPrivate() {
        return withPrivate(true);
    }

    /** Returns whether a staff note mentions a colleague and would be visible to residents. */
    boolean mentionsToResidents() {
        return actor.staff() != null && action.isReadByResidents() && !isPrivate && Mentions.containsMention(note);
    }

    /** Returns a copy with the action changed to escalation. */
    TicketCommand asEscalation() {
        return withAction(TicketAction.ESCALATE);
    }
}
