package org.bandeng.conversation.handler;

import java.time.Clock;
import java.util.List;
import org.bandeng.conversation.DialogRunner;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.Situations;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.DialogEngine;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.OpenReport;
import org.bandeng.dialog.Question;
import org.bandeng.dialog.Scripts;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.reading.Interpretation;
import org.bandeng.interpreter.reading.LearnedInterpreter;
import reactor.core.publisher.Mono;

/** Goes on when a question stays unanswered. A report waits neither for its place nor to join a neighbour's, because many people never answer. */
public record SilenceHandler(DialogRunner dialogs, Clock clock) {

    /** Ends the turn even if an office's script goes round in circles. */
    private static final int MOST_QUESTIONS = 20;

    /** Handles the first timeout of a question, or its {@code last}. */
    public Mono<TurnResult> handle(MessageContext context, boolean last) {
        QuestionLimit limit = new QuestionLimit(dialogs);
        Scripts scripts = context.scripts();
        boolean needsNoAnswer = OpenReport.needsNoAnswer(scripts, context.dialogState());
        boolean optional = DialogEngine.pendingQuestion(scripts, context.dialogState())
                .filter(Question::optional)
                .isPresent();
        if (hasGivenUp(context) && (optional || !last)) {
            // The engine would remind them, or skip the question and register the report.
            return Mono.just(TurnResult.silent(last ? context.before().withoutTop() : context.before()));
        }
        if (OpenReport.isGrumble(context.dialogState())) {
            // A ticket would say neither what is wrong nor where, so a person reads the words instead.
            return Mono.just(TurnResult.silent(context.before().withoutTop()));
        }
        if (needsNoAnswer && !optional && !last && !isSurelyReport(context)) {
            return Mono.just(TurnResult.silent(context.before()));
        }
        return dialogs.runTurn(context, new Input.Silence(last))
                .flatMap(result -> needsNoAnswer
                        ? register(optional ? result : result.withParts(List.of()), context, MOST_QUESTIONS)
                        : limit.afterSilence(result, context));
    }

    /** Returns whether the timeout has put words aside that are on no ticket, so that a person must read them. That includes a report that only seems to be given up. */
    public static boolean leavesWordsUnread(TurnResult result, MessageContext context) {
        ConversationState before = context.dialogState();
        boolean hasWords = OpenReport.unregistered(context.scripts(), before)
                .filter(report -> !report.answered().isEmpty()
                        || (report.opening().tapped().isEmpty()
                                && AnswerPatterns.isSentence(report.opening().text())))
                .isPresent();
        return (hasWords || OpenReport.isGrumble(before) || !before.queued().isEmpty())
                && result.after().dialogState().top() == null
                && !result.did(DialogAction.OpenTicket.class)
                && !result.did(DialogAction.HandOver.class);
    }

    /** Skips all further questions, also those of other reports, because the resident has stopped answering. */
    private Mono<TurnResult> register(TurnResult result, MessageContext context, int questionsLeft) {
        if (questionsLeft == 0
                || OpenReport.unregistered(context.scripts(), result.after().dialogState())
                        .isEmpty()) {
            // A confirmation that still waits keeps its count.
            return Mono.just(
                    result.after().confirmation() == null
                            ? result.withState(result.after().withAsked(List.of()))
                            : result);
        }
        return dialogs.runTurn(context.with(result.after()), QuestionLimit.safeAnswer(""))
                .flatMap(next -> register(result.then(next), context, questionsLeft - 1));
    }

    private static boolean hasGivenUp(MessageContext context) {
        Confirmation asked = context.before().confirmation();
        return asked != null && asked.kind() == Confirmation.Kind.ABANDON;
    }

    /** The bot also asks for the place of what is only maybe a report. An answer would have settled that. */
    private boolean isSurelyReport(MessageContext context) {
        DialogFrame report = OpenReport.unregistered(context.scripts(), context.dialogState())
                .orElseThrow();
        Input.Words words = report.opening();
        if (words.today()
                || OpenReport.waitsToJoin(context.scripts(), context.dialogState())
                || context.soundsLikeReport(words.text())
                || !report.answered().isEmpty()
                || report.answers().containsKey(OpenReport.COMPLAINT)) {
            return true;
        }
        Situation alone = new Situations(context.with(StoredConversation.EMPTY), clock.instant())
                .of(false, List.of(), List.of(), false, false);
        return !words.text().isBlank()
                && LearnedInterpreter.shipped().read(alone, context.read(words.text(), "")).stream()
                                .filter(reading -> reading.labels().stream().anyMatch(Label::isReport))
                                .mapToDouble(Interpretation::probability)
                                .sum()
                        >= Thresholds.SURE;
    }
}
