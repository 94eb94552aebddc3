package org.bandeng.ticket;

import java.time.Instant;
import org.bandeng.community.StaffId;
import org.bandeng.text.Markup;
import org.bandeng.ticket.mention.Mentions;
import org.jspecify.annotations.Nullable;

/**
 * What is to be done to a ticket.
 *
 * @param note goes into the history and, where the notice has room for it, to the residents
 * @param cause why; null: it needs no reason
 * @param assignee who is to have it; null: whoever has it, or as the directory says
 * @param level whose it is to be; null: as it is
 * @param promise who answers for it then, and by when; null: as the desk finds
 * @param outcome how it ends; of {@link TicketAction#RESOLVE} and of what confirms it
 * @param waitingFor of {@link TicketAction#WAIT}
 * @param until of {@link TicketAction#WAIT}: when it waits no longer
 * @param isPrivate whether what it says is for the staff alone
 */
public record TicketCommand(
        TicketAction action,
        Actor actor,
        String note,
        @Nullable ChangeReason cause,
        @Nullable StaffId assignee,
        @Nullable Level level,
        @Nullable Assignment assignment,
        @Nullable Resolution outcome,
        OnHold.@Nullable For waitingFor,
        @Nullable Instant until,
        boolean isPrivate) {

    public TicketCommand {
        note = Markup.removed(note);
    }

    /** Something that needs no more than a word. */
    public static TicketCommand of(TicketAction action, Actor actor, String note) {
        return new TicketCommand(action, actor, note, null, null, null, null, null, null, null, false);
    }

    /** What was done: it is mended. */
    public static TicketCommand fixed(Actor actor, String result) {
        return of(TicketAction.RESOLVE, actor, result).as(Resolution.FIXED);
    }

    /** Why it is not done. */
    public static TicketCommand explained(Actor actor, String why) {
        return of(TicketAction.RESOLVE, actor, why).as(Resolution.EXPLAINED);
    }

    /** It waits for something until then. */
    public static TicketCommand waits(Actor actor, OnHold.For what, Instant until, String note) {
        return new TicketCommand(TicketAction.WAIT, actor, note, null, null, null, null, null, what, until, false);
    }

    public TicketCommand because(@Nullable ChangeReason why) {
        return new TicketCommand(
                action, actor, note, why, assignee, level, assignment, outcome, waitingFor, until, isPrivate);
    }

    public TicketCommand to(@Nullable StaffId who) {
        return new TicketCommand(
                action, actor, note, cause, who, level, assignment, outcome, waitingFor, until, isPrivate);
    }

    public TicketCommand at(@Nullable Level which) {
        return new TicketCommand(
                action, actor, note, cause, assignee, which, assignment, outcome, waitingFor, until, isPrivate);
    }

    public TicketCommand as(@Nullable Resolution end) {
        return new TicketCommand(
                action, actor, note, cause, assignee, level, assignment, end, waitingFor, until, isPrivate);
    }

    /** For the staff alone. */
    public TicketCommand inPrivate() {
        return new TicketCommand(
                action, actor, note, cause, assignee, level, assignment, outcome, waitingFor, until, true);
    }

    /** Whether residents would read that somebody of the staff calls a colleague. */
    boolean mentionsToResidents() {
        return actor.staff() != null && action.isReadByResidents() && !isPrivate && Mentions.isIn(note);
    }

    /** The next level is to have it instead. */
    TicketCommand climbing() {
        return new TicketCommand(
                TicketAction.ESCALATE,
                actor,
                note,
                cause,
                assignee,
                level,
                assignment,
                outcome,
                waitingFor,
                until,
                isPrivate);
    }

    TicketCommand promising(Assignment found) {
        return new TicketCommand(
                action, actor, note, cause, assignee, level, found, outcome, waitingFor, until, isPrivate);
    }
}
