package org.bandeng.conversation.handler;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.conversation.DialogActionExecutor;
import org.bandeng.conversation.DialogRunner;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.StandardAnswers;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.answer.AnswerChoice;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.OpenReport;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.AskedQuestion;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.GeneralCommand.AnswerQuestions;
import org.bandeng.knowledge.Enquiry;
import org.bandeng.knowledge.FoundAnswer;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Answers the questions that stand beside another wish, and passes on those that have no answer. */
@Component
@RequiredArgsConstructor
public class QuestionHandlers implements CommandHandlers {

    private final DialogRunner dialogs;
    private final DialogActionExecutor actions;
    private final StandardAnswers standard;
    private final OfficeSettings office;
    private final Clock clock;

    @Override
    public List<CommandHandler<?>> handlers() {
        return List.of(
                CommandHandler.of(
                        AnswerQuestions.class, (command, context) -> answer(command, context.withoutSideQuestion())),
                CommandHandler.of(GeneralCommand.AnswerIfKnown.class, this::answerIfKnown));
    }

    private Mono<TurnResult> answerIfKnown(GeneralCommand.AnswerIfKnown command, MessageContext context) {
        AskedQuestion question = new AskedQuestion(command.question(), AskedQuestion.Topic.GENERAL);
        return Mono.justOrEmpty(answerTo(question, new AnswerQuestions(List.of(question), "", ""), context))
                .flatMap(answer -> dialogs.say(context, answer));
    }

    private Mono<TurnResult> answer(AnswerQuestions command, MessageContext context) {
        List<ReplyPart> answers = new ArrayList<>();
        List<AskedQuestion> unanswered = new ArrayList<>();
        for (AskedQuestion question : command.questions()) {
            answerTo(question, command, context).ifPresentOrElse(answers::add, () -> unanswered.add(question));
        }
        Mono<TurnResult> rest = unanswered.isEmpty()
                ? dialogs.say(context, answers.remove(answers.size() - 1)).map(result -> remembering(command, result))
                : passOn(unanswered, command, context);
        return rest.map(result -> {
            List<ReplyPart> all = new ArrayList<>(answers);
            all.addAll(result.parts());
            return result.withParts(all.stream().distinct().toList());
        });
    }

    /** The next message may go on with a question for an office's details: 周末呢. Beside a ticket, it is rather about that. */
    private TurnResult remembering(AnswerQuestions command, TurnResult result) {
        StoredConversation after = result.after();
        String words = AskedQuestion.join(command.questions());
        return after.dialogState().top() == null
                        && command.ticket().isEmpty()
                        && command.questions().stream()
                                .allMatch(question -> question.topic().isDetailOfOffice())
                ? result.withState(after.afterTurn(after.dialogState(), 0, clock.instant(), after.shown(), words))
                : result;
    }

    private Optional<ReplyPart> answerTo(AskedQuestion question, AnswerQuestions command, MessageContext context) {
        AnswerChoice choice = new AnswerChoice(Enquiry.of(question.words(), ""), context, office, clock.instant());
        AskedQuestion.Topic topic = question.topic();
        if (topic == AskedQuestion.Topic.BOT || topic == AskedQuestion.Topic.WHO_MAY_REPORT) {
            return choice.officesWord()
                    .map(found -> quoted(found, context))
                    .or(() -> Optional.of(context.part(ReplyPart.Kind.ANSWER, "answer-" + topic.code(), Map.of())));
        }
        if (command.withReport() && topic.isAboutProgress()) {
            return Optional.of(context.part(ReplyPart.Kind.ANSWER, "question-" + topic.code(), Map.of()));
        }
        return Optional.of(standard.of(command.report(), topic, context))
                .filter(answer -> !answer.isEmpty())
                .map(ReplyPart.Kind.ANSWER::of)
                .or(() -> (topic == AskedQuestion.Topic.GENERAL ? choice.choose() : choice.officesWord())
                        .or(() -> topic == AskedQuestion.Topic.COST && !choice.isRejected()
                                ? costOf(command.report(), context)
                                : Optional.empty())
                        .map(found -> choice.isDetail(found)
                                ? ReplyPart.Kind.ANSWER.of(found.text())
                                : quoted(found, context)));
    }

    private Optional<FoundAnswer> costOf(String category, MessageContext context) {
        return context.estates().costOf(category, office, context);
    }

    private static ReplyPart quoted(FoundAnswer found, MessageContext context) {
        return context.part(ReplyPart.Kind.ANSWER, "side-answer", Map.of("text", found.text(), "note", found.source()));
    }

    private Mono<TurnResult> passOn(List<AskedQuestion> questions, AnswerQuestions command, MessageContext context) {
        Input.Words words = Input.Words.of(AskedQuestion.join(questions));
        String kind = questions.size() == 1 ? questions.get(0).topic().code() : "";
        // An earlier question that waits for its estate may never get a ticket.
        boolean besideQuestion = OpenReport.unregistered(context.scripts(), context.dialogState())
                .flatMap(context.scripts()::of)
                .filter(Script::answersQuestions)
                .isPresent();
        if (command.withReport() && !besideQuestion) {
            return dialogs.say(
                    context.with(context.before()
                            .withDialogState(OpenReport.withDetail(context.scripts(), context.dialogState(), words))),
                    context.part(ReplyPart.Kind.ANSWER, "question-with-report", Map.of("kind", kind)));
        }
        if (!command.ticket().isEmpty()) {
            return actions.execute(new DialogAction.AddToTicket(command.ticket(), words.text()), context)
                    .then(Mono.defer(() -> dialogs.say(
                            context,
                            context.part(
                                    ReplyPart.Kind.ANSWER,
                                    "question-on-ticket",
                                    Map.of("ticket.number", command.ticket())))));
        }
        String faq = context.scripts().faq().map(Script::name).orElse("");
        return dialogs.runTurn(context, new Input.Command(Input.Command.Type.START, words.forScript(faq)));
    }
}
