package org.bandeng.conversation;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import lombok.With;
import org.bandeng.conversation.correction.StoredInterpretation;
import org.bandeng.conversation.history.DialogTurn;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.conversation.state.StoredSubject;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.ReplyComposer;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.interpreter.policy.Decision;
import org.jspecify.annotations.Nullable;

/**
 * The result of a turn.
 *
 * @param parts what the bot says, in the order in which it came up
 * @param choices the captions of tappable answers, by id; may be empty
 * @param after the state for the next turn
 * @param turn the dialog history entry; null if no dialog ran or the turn is confidential
 * @param forwarded words that a feature was not meant by, and that still need an answer; usually empty
 * @param interpretation what the message was read as; null if it was not interpreted
 * @param decision the one that was carried out; null if the reply is not that of one decision
 */
public record TurnResult(
        @With List<ReplyPart> parts,
        @With Map<String, String> choices,
        StoredConversation after,
        @Nullable DialogTurn turn,
        @With String forwarded,
        @With @Nullable StoredInterpretation interpretation,
        @With @Nullable Decision decision) {

    public TurnResult(
            List<ReplyPart> parts, Map<String, String> choices, StoredConversation after, @Nullable DialogTurn turn) {
        this(parts, choices, after, turn, "", null, null);
    }

    public TurnResult {
        parts = List.copyOf(parts);
    }

    /** Returns the text of each part, in the order of their kinds. */
    public List<String> replies() {
        return ReplyComposer.inOrder(parts).stream().map(ReplyPart::text).toList();
    }

    /** Joins all replies into one message; empty if there are none. */
    public String reply() {
        return ReplyComposer.join(parts);
    }

    /** Returns the result as the resident reads it. A tap on a link would leave a waiting question unanswered. */
    public TurnResult composedBy(ReplyComposer composer) {
        boolean waits = after.dialogState().top() != null || after.confirmation() != null;
        StoredSubject subject = after.subject();
        boolean inStory = subject != null && !subject.story().isEmpty();
        return withParts((inStory ? composer.withoutTwoDays() : composer)
                .compose(waits ? without(ReplyPart.Kind.LINKS).parts : parts));
    }

    /** Returns whether a script has carried out an action of this type. */
    public boolean did(Class<? extends DialogAction> action) {
        return turn != null && turn.actions().contains(action.getSimpleName());
    }

    public TurnResult without(ReplyPart.Kind kind) {
        return withParts(parts.stream().filter(part -> !part.is(kind)).toList());
    }

    /** Returns a copy with one more part. Its kind decides where it stands. */
    public TurnResult with(ReplyPart part) {
        return withParts(Stream.concat(parts.stream(), Stream.of(part)).toList());
    }

    /** Returns a copy that opens with these words, whatever else it says. */
    public TurnResult precededBy(String reply) {
        return withParts(
                Stream.concat(Stream.of(firstKind().of(reply)), parts.stream()).toList());
    }

    private ReplyPart.Kind firstKind() {
        return parts.stream().anyMatch(part -> part.is(ReplyPart.Kind.DANGER))
                ? ReplyPart.Kind.DANGER
                : ReplyPart.Kind.ANSWER;
    }

    /** Returns the result of this command and a later one of the same message. The later one asks what is still open. */
    public TurnResult then(TurnResult later) {
        return new TurnResult(
                Stream.concat(withoutOpenQuestion().parts.stream(), later.parts.stream())
                        .distinct()
                        .toList(),
                later.choices,
                later.after,
                turn == null || later.turn == null ? (turn == null ? later.turn : turn) : turn.followedBy(later.turn),
                forwarded.isEmpty() ? later.forwarded : forwarded,
                interpretation,
                null);
    }

    /** Returns a copy without the question at which a dialog waits. */
    public TurnResult withoutOpenQuestion() {
        return after.dialogState().top() == null
                ? this
                : without(ReplyPart.Kind.QUESTION).without(ReplyPart.Kind.LEAD_IN);
    }

    TurnResult withoutReply() {
        return new TurnResult(List.of(), choices, after, turn);
    }

    /** Creates a result whose receipt is not part of a dialog. */
    public static TurnResult of(String receipt, StoredConversation after) {
        return of(ReplyPart.Kind.RECEIPT.of(receipt), after);
    }

    /** Creates a result whose reply is not part of a dialog. */
    public static TurnResult of(ReplyPart part, StoredConversation after) {
        return new TurnResult(List.of(part), Map.of(), after, null);
    }

    public static TurnResult silent(StoredConversation after) {
        return new TurnResult(List.of(), Map.of(), after, null);
    }

    /** Returns a copy that is not recorded in the dialog history. */
    TurnResult unrecorded() {
        return new TurnResult(parts, choices, after, null);
    }

    public TurnResult withState(StoredConversation other) {
        return new TurnResult(parts, choices, other, turn, forwarded, interpretation, decision);
    }
}
