package org.bandeng.conversation.confirmation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.CommunityProperties;
import org.bandeng.conversation.DialogRunner;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.TurnResult;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.DialogEngine;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Asks before the bot drops a report that it is taking, if the resident's words only sounded like a cancellation. */
@Component
@RequiredArgsConstructor
public class AbandonQuestion {

    private static final String CANCEL = "cancel";

    private final DialogRunner dialogs;
    private final CommunityProperties community;

    /** Runs the text through the dialogs, unless that would cancel a report on a guess. */
    public Mono<TurnResult> askOrRun(MessageContext context, Input.Words words) {
        return reportAtRisk(context)
                .filter(report -> isGuessedCancellation(context, words))
                .map(report -> Mono.just(ask(context, words.text())))
                .orElseGet(() -> dialogs.runTurn(context, words));
    }

    /** Cancels the report or goes on with it. Returns empty if the text is no answer. */
    public Mono<TurnResult> answer(MessageContext context, Confirmation asked, String words) {
        NotificationTexts texts = context.release().notices();
        return switch (ConfirmationAnswer.of(words, asked.kind(), texts)) {
            case YES -> dialogs.runEvent(CANCEL, context);
            case NO -> dialogs.say(context, texts.render("abandon-denied", Map.of()));
            case UNCLEAR -> Mono.just(ask(context, asked.words()));
            case OTHER -> Mono.empty();
        };
    }

    /** The engine has no side effects, so a trial run shows whether the words would start the script that cancels. */
    private boolean isGuessedCancellation(MessageContext context, Input.Words words) {
        Scripts scripts = context.release().scripts();
        String cancel = scripts.forEvent(CANCEL).map(Script::name).orElse(CANCEL);
        return words.analysis().script().equals(cancel)
                && scripts.startedBy(words.text()).isEmpty()
                && !scripts.standardReplies().isCommand(CANCEL, words.text())
                && DialogEngine.turn(scripts, context.dialogState(), words, context.variables(community.name()))
                        .steps()
                        .contains(cancel + ":0");
    }

    /** Returns the report that a cancellation would drop: the open one, or else the latest draft. */
    private static Optional<Script> reportAtRisk(MessageContext context) {
        ConversationState state = context.dialogState();
        List<DialogFrame> frames = state.stack().isEmpty() && !state.paused().isEmpty()
                ? state.paused().get(state.paused().size() - 1).stack()
                : state.stack();
        return frames.stream()
                .flatMap(frame -> context.release().scripts().of(frame).stream())
                .filter(Script::opensTicket)
                .findFirst();
    }

    private static TurnResult ask(MessageContext context, String words) {
        String title = reportAtRisk(context).map(Script::title).orElse("");
        Confirmation asked = new Confirmation(Confirmation.Kind.ABANDON, List.of(), words, context.messageId());
        return TurnResult.of(
                context.release().notices().render("abandon-ask", Map.of("title", title)),
                context.before().withConfirmation(asked));
    }
}
