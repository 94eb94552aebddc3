package org.bandeng.conversation.handler;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bandeng.conversation.DialogRunner;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.OpenReport;
import org.bandeng.dialog.QuestionIds;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.dialog.Scripts;
import org.bandeng.interpreter.Confirmation;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Takes the safe answer instead of asking a question a third time. It works on the finished turn, so it holds for every script and
 * every guess. Questions are counted until they are answered or nothing waits any more, so two cannot take turns either.
 */
public record QuestionLimit(DialogRunner dialogs) {

    private static final int MAX_TIMES = 2;

    /** Ends a confirmation with its safe answer. */
    @FunctionalInterface
    interface SafeConfirmation {

        Mono<TurnResult> take(Confirmation asked, MessageContext context);
    }

    /**
     * Limits the reply to a text.
     *
     * @param answer the words that were meant as an answer; they stay with the report
     */
    Mono<TurnResult> afterText(TurnResult result, String answer, MessageContext context, SafeConfirmation safe) {
        Confirmation asked = result.after().confirmation();
        // The question about danger can stay open without being asked.
        if (asked == null
                || (result.after().asksAboutDanger()
                        && result.parts().stream().noneMatch(part -> part.is(ReplyPart.Kind.QUESTION)))) {
            return ofScript(result, answer, context);
        }
        // A repairer who is asked about another step is not asked again.
        String id = asked.kind().code()
                + (asked.kind() == Confirmation.Kind.WORK ? asked.detail() : "")
                + asked.tickets().stream().sorted().toList();
        return limit(result, id, context, () -> {
            TurnResult rest = withoutQuestion(result).withState(result.after().withConfirmation(null));
            return safe.take(asked, context.with(rest.after()))
                    .map(rest::then)
                    .flatMap(next -> ofScript(next, "", context));
        });
    }

    /** A resident who asks something instead of naming a place gets their ticket with the answer, and is not asked again. */
    Mono<TurnResult> afterSideQuestion(TurnResult result, MessageContext context) {
        Scripts scripts = context.scripts();
        String id = askedByScript(result, context);
        boolean again = id != null
                && result.after().asked().contains(id)
                && result.after().confirmation() == null
                && OpenReport.waitsForPlaceIfNeeded(scripts, result.after().dialogState());
        return again ? takeSafeAnswer(result, "", context) : Mono.empty();
    }

    /** Limits the reply to a picture or the like. People send several in a row, so the question goes on waiting in silence. */
    public Mono<TurnResult> afterOtherMessage(TurnResult result, MessageContext context) {
        TurnResult rest = withoutQuestion(result);
        return isUsedUp(result, context) && !rest.reply().isEmpty() ? Mono.just(rest) : ofScript(result, "", context);
    }

    /** Limits a reminder. Its words only lead to the question, so they go with it. */
    Mono<TurnResult> afterSilence(TurnResult result, MessageContext context) {
        return isUsedUp(result, context)
                ? takeSafeAnswer(result.withParts(List.of()), "", context)
                : ofScript(result, "", context);
    }

    /** Ends the question of the open dialog. */
    static Input safeAnswer(String words) {
        return new Input.Command(Input.Command.Type.SAFE_ANSWER, Input.Words.of(words));
    }

    private Mono<TurnResult> ofScript(TurnResult result, String answer, MessageContext context) {
        return limit(result, askedByScript(result, context), context, () -> takeSafeAnswer(result, answer, context));
    }

    private Mono<TurnResult> takeSafeAnswer(TurnResult result, String answer, MessageContext context) {
        return dialogs.runTurn(context.with(result.after()), safeAnswer(answer))
                .map(withoutQuestion(result)::then)
                .flatMap(next -> ofScript(next, "", context));
    }

    private static Mono<TurnResult> limit(
            TurnResult result, @Nullable String id, MessageContext context, Supplier<Mono<TurnResult>> safe) {
        StoredConversation after = result.after();
        if (isUsedUp(id, after)) {
            return safe.get();
        }
        QuestionIds ids = new QuestionIds(context.scripts(), after.dialogState());
        boolean waits = after.dialogState().top() != null || after.confirmation() != null;
        Stream<String> open = after.asked().stream().filter(each -> waits && !ids.isAnswered(each));
        return Mono.just(result.withState(
                after.withAsked(Stream.concat(open, Stream.ofNullable(id)).toList())));
    }

    private static boolean isUsedUp(TurnResult result, MessageContext context) {
        return isUsedUp(askedByScript(result, context), result.after());
    }

    private static boolean isUsedUp(@Nullable String id, StoredConversation state) {
        return id != null && Collections.frequency(state.asked(), id) >= MAX_TIMES;
    }

    private static @Nullable String askedByScript(TurnResult result, MessageContext context) {
        Optional<String> waiting =
                new QuestionIds(context.scripts(), result.after().dialogState()).waiting();
        return waiting.filter(any -> result.parts().stream().anyMatch(part -> part.is(ReplyPart.Kind.QUESTION)))
                .orElse(null);
    }

    private static TurnResult withoutQuestion(TurnResult result) {
        return result.without(ReplyPart.Kind.QUESTION)
                .without(ReplyPart.Kind.LEAD_IN)
                .withChoices(Map.of());
    }
}
