package org.bandeng.dialog;

import java.util.Optional;
import org.bandeng.dialog.slot.PlaceSlot;
import org.bandeng.dialog.slot.SlotType;

/** The report that the bot is taking. */
public final class OpenReport {

    /** Marks a dialog that began with a complaint. It becomes a ticket even if the resident says no more. */
    public static final String COMPLAINT = "#complaint";

    /** Marks a dialog that began with a few angry words, which are too little for a ticket. */
    public static final String GRUMBLE = "#grumble";

    private OpenReport() {}

    /** Adds words to the report, so that its ticket will hold them. The waiting question stays as it is. */
    public static ConversationState withDetail(Scripts scripts, ConversationState state, Input.Words words) {
        return new ConversationState(
                state.stack().stream()
                        .map(frame -> frame.called()
                                        || scripts.of(frame)
                                                .filter(Script::opensTicket)
                                                .isPresent()
                                ? AnswerHandler.withDetail(frame, words)
                                : frame)
                        .toList(),
                state.queued(),
                state.paused(),
                state.turns());
    }

    /** Returns the open report that has no ticket yet. An emergency gets its ticket before any question. */
    public static Optional<DialogFrame> unregistered(Scripts scripts, ConversationState state) {
        return state.stack().stream()
                .filter(frame -> !frame.answers().containsKey("ticket.number"))
                .filter(frame -> scripts.of(frame)
                        .filter(script -> script.opensOrdinaryTickets() || script.isFallback())
                        .isPresent())
                .reduce((earlier, later) -> later);
    }

    /** Returns whether a report waits for a place that its script asks for only if needed. */
    public static boolean waitsForPlaceIfNeeded(Scripts scripts, ConversationState state) {
        return unregistered(scripts, state).isPresent()
                && DialogEngine.pendingQuestion(scripts, state)
                        .filter(asked -> asked.kind() instanceof PlaceSlot slot && slot.ifNeeded())
                        .isPresent();
    }

    /** Returns whether the bot has asked an angry resident what has happened, and knows nothing yet. */
    public static boolean isGrumble(ConversationState state) {
        DialogFrame top = state.top();
        return top != null
                && top.answers().containsKey(GRUMBLE)
                && top.answered().isEmpty();
    }

    /** Returns whether a report waits only for the answer whether a neighbour's ticket is about the same. */
    public static boolean waitsToJoin(Scripts scripts, ConversationState state) {
        return DialogEngine.pendingQuestion(scripts, state)
                .filter(asked -> asked.kind().equals(SlotType.joins()))
                .isPresent();
    }

    /** Returns whether a report waits for an answer that it can do without: its place, whether to join, or an optional one. */
    public static boolean needsNoAnswer(Scripts scripts, ConversationState state) {
        return unregistered(scripts, state).isPresent()
                && DialogEngine.pendingQuestion(scripts, state)
                        .filter(asked ->
                                asked.kind() instanceof PlaceSlot || asked.optional() || waitsToJoin(scripts, state))
                        .isPresent();
    }
}
