package org.bandeng.ticket;

import static org.bandeng.ticket.Actor.Kind.NEIGHBOUR;
import static org.bandeng.ticket.Actor.Kind.RESIDENT;
import static org.bandeng.ticket.Actor.Kind.STAFF;
import static org.bandeng.ticket.Actor.Kind.STEWARD;
import static org.bandeng.ticket.Actor.Kind.SYSTEM;
import static org.bandeng.ticket.TicketStatus.ACCEPTED;
import static org.bandeng.ticket.TicketStatus.CLOSED;
import static org.bandeng.ticket.TicketStatus.DISPATCHED;
import static org.bandeng.ticket.TicketStatus.IN_PROGRESS;
import static org.bandeng.ticket.TicketStatus.MERGED;
import static org.bandeng.ticket.TicketStatus.OPENED;
import static org.bandeng.ticket.TicketStatus.RESOLVED;
import static org.bandeng.ticket.TicketStatus.WAITING;
import static org.bandeng.ticket.TicketStatus.WITHDRAWN;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import org.bandeng.data.Coded;
import org.jspecify.annotations.Nullable;

/**
 * The transitions of the ticket state machine. Each action lists its source statuses, target status and allowed actors.
 * Everything else is refused. See {@code docs/reference/ticket-states.md} for a diagram.
 */
public enum TicketAction implements Coded {
    /** 点单: opens the ticket. The dispatchers are responsible until it is dispatched. */
    OPEN(Set.of(), OPENED, by(RESIDENT, STEWARD, STAFF, SYSTEM)),
    /** 派单: assigns the ticket to an office or a person, by rule or manually. */
    DISPATCH(Sets.OPEN, DISPATCHED, by(STEWARD, STAFF, SYSTEM)),
    /** 接单: accepts the ticket. */
    ACCEPT(from(OPENED, DISPATCHED), ACCEPTED, by(STEWARD, STAFF)),
    /** 退回: the assignee returns the ticket, and the next candidate is asked. */
    DECLINE(from(DISPATCHED, ACCEPTED, IN_PROGRESS), DISPATCHED, by(STEWARD, STAFF, SYSTEM)),
    /** Begins the work. */
    START(from(ACCEPTED), IN_PROGRESS, by(STEWARD, STAFF)),
    /** 等待: puts the ticket on hold for the resident, parts or another office. */
    WAIT(from(ACCEPTED, IN_PROGRESS), WAITING, by(STEWARD, STAFF)),
    /** Ends the hold. */
    RESUME(from(WAITING), IN_PROGRESS, by(STEWARD, STAFF, SYSTEM)),
    /** 上报: moves the ticket to the next level, on request or because it stalled. */
    ESCALATE(Sets.OPEN, DISPATCHED, by(STEWARD, STAFF, SYSTEM)),
    /** 办结: says what was done, or why it cannot be done. */
    RESOLVE(from(ACCEPTED, IN_PROGRESS, WAITING), RESOLVED, by(STEWARD, STAFF)),
    /** Closes the ticket after the residents have confirmed it or failed to answer. */
    CLOSE(from(RESOLVED), CLOSED, by(SYSTEM)),
    /** Reopens the ticket. */
    REOPEN(from(RESOLVED, CLOSED), DISPATCHED, by(RESIDENT, NEIGHBOUR, STAFF, SYSTEM)),
    /** Takes back a reopening whose cause was a mistyped rating. */
    UNDO_REOPEN(Sets.OPEN, RESOLVED, by(SYSTEM)),
    /** 撤回: cancels the request. */
    WITHDRAW(Sets.OPEN, WITHDRAWN, by(RESIDENT, STAFF)),
    /** 恢复: takes a withdrawal back. The ticket keeps its number and history, and is dispatched again. */
    RESTORE(from(WITHDRAWN), DISPATCHED, by(RESIDENT, STAFF)),
    /** 合并: replaces the ticket with another one, which its reporters then follow. */
    MERGE(Sets.OPEN, MERGED, by(STAFF, RESIDENT)),
    /** 分开: takes a merge back. */
    UNMERGE(from(MERGED), DISPATCHED, by(STAFF, SYSTEM)),

    /** 进展: adds a progress note. */
    NOTE(Sets.ALIVE, null, by(STEWARD, STAFF, SYSTEM)),
    /** 补充: a resident adds words or a picture. */
    ADD(Sets.ALIVE, null, by(RESIDENT, NEIGHBOUR)),
    /** 约上门: proposes, agrees on, declines or cancels the time of a visit. The cause says which. */
    SCHEDULE(Sets.OPEN, null, by(RESIDENT, STEWARD, STAFF)),
    /** 催办: a resident asks when it will be done. */
    URGE(Sets.OPEN, null, by(RESIDENT, NEIGHBOUR)),
    /** 关注: a neighbour reports the same thing. */
    JOIN(Sets.OPEN, null, by(NEIGHBOUR)),
    /** 评单: records a reporter's rating. Staff enter it for residents without WeChat. */
    RATE(from(RESOLVED, CLOSED), null, by(RESIDENT, NEIGHBOUR, STAFF)),
    /** 提醒: sends a reminder before the deadline. */
    REMIND(Sets.ALIVE, null, by(SYSTEM)),
    /** 超时: the ticket is overdue and there is no higher level. The notification repeats. */
    OVERDUE(Sets.OPEN, null, by(SYSTEM)),
    /** 分办: adds a subtask for another party. */
    ADD_TASK(Sets.OPEN, null, by(STEWARD, STAFF)),
    /** Completes a subtask. */
    FINISH_TASK(Sets.ALIVE, null, by(STEWARD, STAFF)),
    /** 回访: records a follow-up call to the resident by somebody other than the resolver. */
    CALL_BACK(Sets.ALIVE, null, by(STAFF)),
    /** 关联: links the ticket to another one. */
    LINK(Sets.ALIVE, null, by(STAFF, SYSTEM)),
    /** 标签: changes the tags. */
    TAG(Sets.ALIVE, null, by(STAFF)),
    /** 优先级: changes the priority. */
    PRIORITIZE(Sets.OPEN, null, by(RESIDENT, NEIGHBOUR, STAFF, SYSTEM)),
    /** 改内容: changes the summary. */
    EDIT(Sets.OPEN, null, by(STAFF)),
    /** 改类别: corrects the category. */
    RECATEGORIZE(Sets.ALIVE, null, by(RESIDENT, STAFF)),
    /** 改地点: corrects the place. */
    RELOCATE(Sets.OPEN, null, by(RESIDENT, NEIGHBOUR, STAFF));

    private final Set<TicketStatus> from;
    private final @Nullable TicketStatus to;
    private final Set<Actor.Kind> by;

    TicketAction(Set<TicketStatus> from, @Nullable TicketStatus to, Set<Actor.Kind> by) {
        this.from = from;
        this.to = to;
        this.by = by;
    }

    private static final class Sets {
        private static final Set<TicketStatus> OPEN = EnumSet.of(OPENED, DISPATCHED, ACCEPTED, IN_PROGRESS, WAITING);
        private static final Set<TicketStatus> ALIVE =
                EnumSet.of(OPENED, DISPATCHED, ACCEPTED, IN_PROGRESS, WAITING, RESOLVED, CLOSED);
    }

    /** Returns whether residents can read the action's note, unless it is private. */
    public boolean isReadByResidents() {
        return switch (this) {
            case RESOLVE, NOTE, WAIT, WITHDRAW, RATE, ADD, SCHEDULE, URGE, RELOCATE, RECATEGORIZE -> true;
            default -> false;
        };
    }

    private static Set<TicketStatus> from(TicketStatus first, TicketStatus... more) {
        return EnumSet.of(first, more);
    }

    private static Set<Actor.Kind> by(Actor.Kind first, Actor.Kind... more) {
        return EnumSet.of(first, more);
    }

    /** Returns the status after this action for a ticket in {@code status}. */
    public TicketStatus leadsTo(TicketStatus status) {
        return to == null ? status : to;
    }

    /** Returns whether the action has a target status. */
    public boolean hasTargetStatus() {
        return to != null;
    }

    public boolean isPossibleFrom(TicketStatus status) {
        return from.contains(status);
    }

    public boolean isPossibleBy(Actor.Kind actor) {
        return by.contains(actor);
    }

    /** Keeps underscores, because the history stores this code. */
    @Override
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }
}
