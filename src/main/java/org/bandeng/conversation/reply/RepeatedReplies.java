package org.bandeng.conversation.reply;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.state.StoredReply;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.PushRights;
import org.bandeng.dialog.ReplyComposer;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.policy.Decision;

/** Keeps a reply from repeating the last one word for word. WeChat's retries do not come here, because they get the stored reply. */
public final class RepeatedReplies {

    private RepeatedReplies() {}

    /** Rewords the reply if the last one was the same, and remembers it. */
    public static TurnResult reword(TurnResult result, MessageContext context, Instant now) {
        if (result.reply().isEmpty()) {
            return result;
        }
        int text = isExempt(result) ? 0 : hashOf(result, context);
        boolean repeats = text != 0 && text == context.before().recentReply(now).text();
        TurnResult reply = repeats ? inOtherWords(result, context) : result;
        List<String> phones = result.after().recentReply(now).phones();
        // The usual words differ from the reworded ones, so they may follow them.
        StoredReply said = new StoredReply(repeats ? 0 : text, now, onlyNotes(result), phones);
        return reply.withState(reply.after().withLastReply(said));
    }

    /** Safety advice keeps its words. The reply of a feature or an unrecorded script may name a vote, which its hash would give away. */
    private static boolean isExempt(TurnResult result) {
        Decision decision = result.decision();
        return has(ReplyPart.Kind.DANGER, result)
                || (decision != null
                        && (decision.has(GeneralCommand.Feature.class, GeneralCommand.AnswerFeature.class)
                                || (decision.has(DialogCommand.class) && result.turn() == null)));
    }

    private static int hashOf(TurnResult result, MessageContext context) {
        ReplyComposer composer = new ReplyComposer(context.release().notices(), PushRights.ANY_TIME);
        return result.composedBy(composer).reply().hashCode();
    }

    /** Any reply but the shortest receipt keeps its words behind a new beginning, so that it stays true for every script. */
    private static TurnResult inOtherWords(TurnResult result, MessageContext context) {
        String noted = context.render("noted-again", Map.of());
        if (result.parts().stream().anyMatch(part -> part.text().equals(noted))) {
            return result.withParts(result.parts().stream()
                    .map(part -> part.text().equals(noted) ? context.part(part.kind(), "repeat-noted", Map.of()) : part)
                    .toList());
        }
        boolean answers = result.did(DialogAction.FindTickets.class)
                || (has(ReplyPart.Kind.ANSWER, result) && !onlyNotes(result));
        return result.precededBy(context.render(answers ? "repeat-answer" : "repeat-receipt", Map.of()));
    }

    /** Returns whether the reply only says that the words are on a ticket, or with staff. */
    static boolean onlyNotes(TurnResult result) {
        return result.decision() instanceof Decision.Execute decision
                && !decision.commands().isEmpty()
                && decision.all(command -> isNote(command, result))
                && !has(ReplyPart.Kind.DANGER, result)
                && !has(ReplyPart.Kind.QUESTION, result);
    }

    private static boolean isNote(Command command, TurnResult result) {
        return switch (command) {
            case GeneralCommand.PassOn _, FollowUpCommand.Complain _ -> true;
            case FollowUpCommand followUp -> followUp.addsWords() && result.did(DialogAction.AddToTicket.class);
            // An answer quotes the office, and the words that pass a question on name its ticket.
            case GeneralCommand.AnswerQuestions _ ->
                result.parts().stream()
                        .filter(part -> part.is(ReplyPart.Kind.ANSWER))
                        .allMatch(part -> part.values().containsKey("ticket.number"));
            default -> false;
        };
    }

    private static boolean has(ReplyPart.Kind kind, TurnResult result) {
        return result.parts().stream().anyMatch(part -> part.is(kind));
    }
}
