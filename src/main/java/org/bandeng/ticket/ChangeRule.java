package org.bandeng.ticket;

import static org.bandeng.ticket.ChangeRule.Dispatchers.IF_PRESSING;
import static org.bandeng.ticket.ChangeRule.Dispatchers.IF_UNASSIGNED;
import static org.bandeng.ticket.ChangeRule.Dispatchers.NEVER;

import lombok.Getter;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

/**
 * The table of ticket changes: what each does to the deadline and the visit, and which notice the reporters, the assignee and the
 * dispatchers get. An empty notice means none of its own. {@link Lifecycle} applies the first two columns and
 * {@code chat.TicketChange} the others, for every entry point. Both add the rules that hold for all rows.
 */
@Getter
@RequiredArgsConstructor
public enum ChangeRule {
    OPENED(Deadline.NEW, Visit.KEPT, "registered", "", NEVER),
    OPENED_WITHOUT_RULE(Deadline.NEW, Visit.KEPT, "registered", "", IF_UNASSIGNED),
    DISPATCHED(Deadline.NEW, Visit.KEPT, "dispatched", "work-offered", IF_PRESSING),
    ESCALATED(Deadline.NEW, Visit.KEPT, "passed-up", "work-offered", IF_UNASSIGNED),
    ESCALATED_LATE(Deadline.NEW, Visit.KEPT, "escalated", "work-offered", IF_UNASSIGNED),
    GIVEN_BACK(Deadline.NEW, Visit.KEPT, "dispatched", "work-offered", IF_UNASSIGNED),
    OVERDUE(Deadline.RECOUNTED, Visit.KEPT, "deadline-changed", "work-overdue", IF_UNASSIGNED),
    ACCEPTED(Deadline.TO_RESOLVE, Visit.KEPT, "accepted", "", NEVER),
    STARTED(Deadline.KEPT, Visit.KEPT, "in-progress", "", NEVER),
    HELD(Deadline.PAUSED, Visit.KEPT, "waiting", "", NEVER),
    RESUMED(Deadline.RESUMED, Visit.KEPT, "", "work-resumed", NEVER),
    SCHEDULED(Deadline.KEPT, Visit.ARRANGED, "", "", NEVER),
    RELOCATED(Deadline.RECOUNTED, Visit.KEPT, "relocated", "work-relocated", IF_PRESSING),
    PLACE_RENAMED(Deadline.KEPT, Visit.KEPT, "relocated", "work-relocated", NEVER),
    RECATEGORIZED(Deadline.RECOUNTED, Visit.KEPT, "", "", IF_PRESSING),
    RAISED_TO_TODAY(Deadline.RECOUNTED, Visit.KEPT, "", "work-today", IF_UNASSIGNED),
    ALARM_LOWERED(Deadline.RECOUNTED, Visit.KEPT, "", "work-no-danger", NEVER),
    RECOUNTED(Deadline.RECOUNTED, Visit.KEPT, "", "", NEVER),
    NOTED(Deadline.KEPT, Visit.KEPT, "progress", "", NEVER),
    WRITTEN_TO(Deadline.KEPT, Visit.KEPT, "staff-message", "", NEVER),
    ADDED_TO(Deadline.KEPT, Visit.KEPT, "", "work-added", NEVER),
    URGED(Deadline.KEPT, Visit.KEPT, "", "work-urged", NEVER),
    REMINDED(Deadline.KEPT, Visit.KEPT, "", "work-reminder", NEVER),
    RESOLVED(Deadline.TO_RATE, Visit.RECORDED, "resolved", "work-resolved", NEVER),
    CLOSED(Deadline.NONE, Visit.RECORDED, "unconfirmed", "", NEVER),
    REOPENED(Deadline.NEW, Visit.DROPPED, "reopened", "work-offered", IF_UNASSIGNED),
    REOPENING_UNDONE(Deadline.TO_RATE, Visit.RECORDED, "", "", NEVER),
    WITHDRAWN(Deadline.NONE, Visit.DROPPED, "withdrawn", "work-withdrawn", NEVER),
    MERGED(Deadline.NONE, Visit.DROPPED, "merged", "work-merged", NEVER),
    RESTORED(Deadline.NEW, Visit.ASKED_AGAIN, "reopened", "work-offered", IF_UNASSIGNED),
    OTHER(Deadline.KEPT, Visit.KEPT, "", "", NEVER);

    private final Deadline deadline;
    private final Visit visit;
    private final String reporterNotice;
    private final String assigneeNotice;
    private final Dispatchers dispatchers;

    /** What happens to the time limits. A later visit then extends the one for resolving. */
    public enum Deadline {
        KEPT,
        /** The limits of the new assignment start. */
        NEW,
        /** They start anew if the level, the priority or the calendar is another. */
        RECOUNTED,
        TO_RESOLVE,
        PAUSED,
        RESUMED,
        TO_RATE,
        NONE
    }

    /** What happens to the agreed time and to a proposal. */
    public enum Visit {
        /** It stands while the assignee stays. A new one has agreed to nothing, and is asked again. */
        KEPT,
        /** The change itself proposes, agrees, declines or cancels. */
        ARRANGED,
        /** It becomes the resident's proposal. */
        ASKED_AGAIN,
        /** The agreed time stays as a record. */
        RECORDED,
        DROPPED
    }

    /** When the office is asked to find somebody. */
    public enum Dispatchers {
        NEVER,
        /** If an emergency or a matter for today has no assignee. */
        IF_PRESSING,
        IF_UNASSIGNED
    }

    /** Returns the row of an action. The switch has no default, so a new action must choose one. */
    public static ChangeRule of(TicketAction action, @Nullable ChangeReason cause) {
        return switch (action) {
            case OPEN -> cause == ChangeReason.NO_RULE ? OPENED_WITHOUT_RULE : OPENED;
            case DISPATCH -> cause == ChangeReason.COMPANY_CHANGED ? GIVEN_BACK : DISPATCHED;
            case DECLINE -> GIVEN_BACK;
            case ESCALATE -> ofEscalation(cause);
            case OVERDUE -> OVERDUE;
            case ACCEPT -> ACCEPTED;
            case START -> STARTED;
            case WAIT -> HELD;
            case RESUME -> RESUMED;
            case SCHEDULE -> SCHEDULED;
            case RELOCATE -> RELOCATED;
            case RECATEGORIZE -> RECATEGORIZED;
            case PRIORITIZE -> ofPriority(cause);
            case NOTE -> ofNote(cause);
            case ADD, JOIN -> ADDED_TO;
            case URGE -> URGED;
            case REMIND -> REMINDED;
            case RESOLVE -> RESOLVED;
            case CLOSE -> CLOSED;
            case REOPEN -> cause == ChangeReason.UNDONE ? RESTORED : REOPENED;
            case UNDO_REOPEN -> REOPENING_UNDONE;
            case WITHDRAW -> WITHDRAWN;
            case MERGE -> MERGED;
            case RESTORE, UNMERGE -> RESTORED;
            case RATE, ADD_TASK, FINISH_TASK, CALL_BACK, LINK, TAG, EDIT -> OTHER;
        };
    }

    private static ChangeRule ofEscalation(@Nullable ChangeReason cause) {
        if (cause == ChangeReason.LEFT || cause == ChangeReason.RIGHTS_CHANGED || cause == ChangeReason.AWAY) {
            return GIVEN_BACK;
        }
        return cause == ChangeReason.NOT_ACCEPTED || cause == ChangeReason.NOT_RESOLVED ? ESCALATED_LATE : ESCALATED;
    }

    private static ChangeRule ofPriority(@Nullable ChangeReason cause) {
        if (cause == ChangeReason.NO_DANGER) {
            return ALARM_LOWERED;
        }
        return cause == ChangeReason.TODAY ? RAISED_TO_TODAY : RECOUNTED;
    }

    private static ChangeRule ofNote(@Nullable ChangeReason cause) {
        if (cause == ChangeReason.CALENDAR_CHANGED) {
            return RECOUNTED;
        }
        if (cause == ChangeReason.PLACE_RENAMED) {
            return PLACE_RENAMED;
        }
        return cause == ChangeReason.MESSAGE ? WRITTEN_TO : NOTED;
    }
}
