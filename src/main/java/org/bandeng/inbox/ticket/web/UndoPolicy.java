package org.bandeng.inbox.ticket.web;

import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bandeng.account.StaffUser;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;

/** Decides whether a user can undo the last event of a ticket. Pure. */
final class UndoPolicy {

    /** How long an action can be undone. */
    private static final Duration UNDO_WINDOW = Duration.ofMinutes(10);

    private static final Set<TicketAction> UNDOABLE_ACTIONS = EnumSet.of(
            TicketAction.TAG,
            TicketAction.PRIORITIZE,
            TicketAction.RECATEGORIZE,
            TicketAction.RELOCATE,
            TicketAction.DISPATCH,
            TicketAction.RESOLVE,
            TicketAction.WAIT);

    private UndoPolicy() {}

    static Optional<TicketEvent> undoableEvent(StaffUser user, List<TicketEvent> history, Instant now) {
        return Optional.of(history)
                .filter(events -> events.size() > 1 && !replacesHold(events))
                .map(events -> events.get(events.size() - 1))
                .filter(event -> (UNDOABLE_ACTIONS.contains(event.action()) || event.cause() == ChangeReason.DISCARDED)
                        && event.cause() != ChangeReason.UNDONE
                        && event.cause() != ChangeReason.NO_DANGER
                        && user.id().equals(event.actor().staff())
                        && event.at().plus(UNDO_WINDOW).isAfter(now));
    }

    /** Undoing a hold resumes the work, which would not bring back the hold that it has replaced. */
    private static boolean replacesHold(List<TicketEvent> history) {
        TicketEvent before = history.get(history.size() - 2);
        return history.getLast().action() == TicketAction.WAIT
                && before.action() == TicketAction.RESUME
                && before.isPrivate();
    }
}
