package org.bandeng.conversation.reply;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.DialogEngine;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Template;
import org.bandeng.dialog.slot.PlaceSlot;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.publishing.DialogRelease;

/** Keeps the bot from asking in the same words twice in a row. It works on the finished turn, so it holds for any script. */
public final class RepeatedQuestions {

    private RepeatedQuestions() {}

    /**
     * Rewords the turn's question if the last one was the same, and remembers it.
     *
     * @param commands those of the turn; a feature that gets no answer repeats its question in the last part
     */
    public static TurnResult reword(TurnResult result, MessageContext context, List<Command> commands) {
        List<ReplyPart> parts = new ArrayList<>(result.parts());
        int at = parts.stream().map(ReplyPart::kind).toList().lastIndexOf(ReplyPart.Kind.QUESTION);
        if (at < 0
                && commands.stream()
                        .anyMatch(command -> command instanceof GeneralCommand.AnswerFeature answer
                                && answer.value().isEmpty())) {
            at = parts.size() - 1;
        }
        if (at < 0) {
            return parts.isEmpty() ? result : result.withState(result.after().withLastQuestion(null));
        }
        ReplyPart question = parts.get(at);
        // A paused dialog that is taken up again has not just asked.
        if (commands.stream().noneMatch(DialogCommand.Resume.class::isInstance)
                && Objects.equals(question.text().hashCode(), context.before().lastQuestion())) {
            question = otherWords(question, result.after(), context.release());
            parts.set(at, question);
        }
        return result.withParts(parts)
                .withState(result.after().withLastQuestion(question.text().hashCode()));
    }

    /** Only the question for the place has a wording that fits every script. Any other keeps its words behind a new beginning. */
    private static ReplyPart otherWords(ReplyPart question, StoredConversation after, DialogRelease release) {
        DialogFrame top = after.dialogState().top();
        boolean place = top != null
                && after.confirmation() == null
                && top.offered().isEmpty()
                && DialogEngine.pendingQuestion(release.scripts(), after.dialogState())
                        .filter(asked -> asked.kind() instanceof PlaceSlot slot && !slot.estateOnly())
                        .isPresent()
                && !top.answers().containsKey("alarm")
                && !top.answers().containsKey("ticket.number")
                && release.scripts().of(top).filter(Script::opensTicket).isPresent();
        if (place) {
            return release.notices().part(question.kind(), "ask-place-again", Map.of());
        }
        String beginning = release.notices().render("ask-again", Map.of());
        return new ReplyPart(
                question.kind(), new Template(beginning + question.wording().text()), question.values());
    }
}
