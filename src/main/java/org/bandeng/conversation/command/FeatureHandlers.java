package org.bandeng.conversation.command;

import java.util.List;
import java.util.function.UnaryOperator;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.DialogRunner;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.handler.CommandHandler;
import org.bandeng.conversation.handler.CommandHandlers;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.dialog.YesNo;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NoticeSource;
import org.bandeng.notification.Notification;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Runs the commands of features and the answers to their questions. Each method returns empty if no feature takes the message. */
@Component
@RequiredArgsConstructor
public class FeatureHandlers implements CommandHandlers {

    private final FeatureCommands commands;
    private final ChatQuestionStore questions;
    private final NoticeSource texts;
    private final DialogRunner dialogs;

    @Override
    public List<CommandHandler<?>> handlers() {
        return List.of(
                CommandHandler.of(GeneralCommand.Feature.class, this::run),
                CommandHandler.of(GeneralCommand.AnswerFeature.class, this::answer));
    }

    /** Handles a scanned QR code. */
    public Mono<TurnResult> handleScan(String scene, MessageContext context) {
        return commands.ofScan(scene)
                .cast(GeneralCommand.Feature.class)
                .concatMap(command -> run(command, context))
                .next();
    }

    /** Runs a line that a script has built, if it is an exact command. No model reads it. */
    public Mono<TurnResult> handleLine(String line, MessageContext context) {
        Message message = context.read(line, "");
        return commands.recognize(message, context)
                .flatMapIterable(message::unmasked)
                .cast(GeneralCommand.Feature.class)
                .concatMap(command -> run(command, context))
                .next();
    }

    /** Replies with a notice that answers the resident, and keeps its question open. */
    public Mono<TurnResult> answerWith(Notice notice, MessageContext context) {
        ChatQuestion question = notice.question();
        return (question == null ? Mono.<Void>empty() : questions.add(context, question))
                .then(dialogs.say(
                        context, ReplyPart.Kind.ANSWER.of(texts.render(notice).text())));
    }

    /** Gives a picture to the first open question that takes one. */
    public Mono<TurnResult> handlePicture(Situation situation, MessageContext context) {
        return Flux.fromStream(situation::featureQuestions)
                .filter(asked -> asked.question().type() == ChatQuestion.Type.DICTATION
                        || (asked.question().type() == ChatQuestion.Type.STATEMENTS
                                ? !context.isInDialog() || isRecent(asked)
                                : isRecent(asked) && !isAfterTicket(asked, situation)))
                .filter(asked -> hasFlag(asked.question(), ChatCommand.Flag.PICTURES))
                .concatMap(asked -> answer(asked.question(), "", "", context))
                .next();
    }

    private static boolean isRecent(OpenQuestion.OfFeature asked) {
        return asked.recency() != OpenQuestion.Recency.EARLIER;
    }

    /** Whether an open ticket was talked about since the question, so that the picture is more likely for that. */
    private static boolean isAfterTicket(OpenQuestion.OfFeature asked, Situation situation) {
        return asked.recency() != OpenQuestion.Recency.ADJACENT
                && situation.openTicketWithin(asked.age()).isPresent();
    }

    /** Runs the first command of that name that replies. */
    private Mono<TurnResult> run(GeneralCommand.Feature feature, MessageContext context) {
        if (feature.name().equals(GeneralCommand.Feature.NOT_MEANT)) {
            return Mono.just(
                    TurnResult.of(texts.render(Notice.of("answer-not-meant")).text(), context.before())
                            .withForwarded(feature.words()));
        }
        boolean byId = feature.trigger() == GeneralCommand.Feature.Trigger.TAP
                || feature.trigger() == GeneralCommand.Feature.Trigger.SCAN;
        ChatCommand.Arguments arguments =
                new ChatCommand.Arguments(feature.subject(), feature.words(), feature.comment());
        return Flux.fromIterable(commands.named(feature.name()))
                .filter(command ->
                        !byId || command.isTriggeredBy(feature.trigger() == GeneralCommand.Feature.Trigger.SCAN))
                .concatMap(command -> run(command, arguments, byId, context))
                .next()
                .switchIfEmpty(Mono.defer(() -> feature.otherwise().isEmpty()
                        ? Mono.empty()
                        : dialogs.say(
                                context,
                                texts.render(Notice.of(feature.otherwise())).text())));
    }

    private Mono<TurnResult> answer(GeneralCommand.AnswerFeature answer, MessageContext context) {
        ChatQuestion question = answer.question();
        if (answer.value().isEmpty()) {
            Notice again = Notice.of(question.followUp() ? "answer-unchanged" : "answer-unclear")
                    .with("title", question.context())
                    .asking(question);
            ChatCommand.Arguments remark = new ChatCommand.Arguments(question.subject(), answer.words(), "");
            return Flux.fromIterable(commands.named(question.command() + ChatCommand.REMARK))
                    .concatMap(command -> run(command, remark, false, context))
                    .switchIfEmpty(Flux.fromIterable(commands.named(question.command()))
                            .take(1)
                            .concatMap(command ->
                                    reply(command, withinLimit(again, question, answer.words(), command), context)))
                    .next();
        }
        boolean strict = answer.value().equals("1")
                && !question.options().isEmpty()
                && hasFlag(question, ChatCommand.Flag.STRICT);
        return answer(
                question,
                answer.value(),
                !strict ? answer.comment() : answer.verbatim() ? "" : answer.words(),
                context);
    }

    private Mono<TurnResult> answer(ChatQuestion question, String words, String comment, MessageContext context) {
        return Flux.fromIterable(commands.named(question.command()))
                .next()
                .flatMap(command -> run(
                        command,
                        new ChatCommand.Arguments(question.subject(), words, comment),
                        !question.continuous(),
                        context,
                        notice -> mayBeAskedAgain(question, command, comment)
                                ? withinLimit(notice, question, comment.isEmpty() ? words : comment, command)
                                : notice))
                .switchIfEmpty(Mono.defer(() -> questions.close(context, question.command(), question.subject()))
                        .then(Mono.empty()));
    }

    /** A vote may be changed, and a note or a visit's finding followed by another, as often as the sender likes. */
    private static boolean mayBeAskedAgain(ChatQuestion question, ChatCommand command, String comment) {
        return question.type() == ChatQuestion.Type.TEXT
                ? question.followUp() && !command.hasFlag(ChatCommand.Flag.PICTURES)
                : command.hasFlag(ChatCommand.Flag.STRICT)
                        && !command.hasFlag(ChatCommand.Flag.URGENT)
                        && !comment.isEmpty();
    }

    /**
     * Lets a reply ask the same question once more. The next time nothing is recorded, and the words count as an ordinary message. A
     * feature's question is counted here, because it is stored with its message and outlives the conversation's state.
     */
    private static Notice withinLimit(Notice reply, ChatQuestion asked, String words, ChatCommand command) {
        ChatQuestion next = reply.question();
        if (next == null
                || !next.command().equals(asked.command())
                || next.subject() != asked.subject()
                || next.type() != asked.type()) {
            return reply;
        }
        if (asked.unclear() == null) {
            return reply.asking(next.askedAgainAfter(words));
        }
        boolean stays = YesNo.of(words).isAnswer()
                || asked.type() == ChatQuestion.Type.TEXT
                || command.hasFlag(ChatCommand.Flag.CONFIDENTIAL);
        return Notice.of("answer-skipped").with(ChatCommand.FORWARD, stays ? "" : words);
    }

    private boolean hasFlag(ChatQuestion question, ChatCommand.Flag flag) {
        return commands.named(question.command()).stream().anyMatch(command -> command.hasFlag(flag));
    }

    private Mono<TurnResult> run(
            ChatCommand command, ChatCommand.Arguments arguments, boolean closesQuestion, MessageContext context) {
        return run(command, arguments, closesQuestion, context, UnaryOperator.identity());
    }

    private Mono<TurnResult> run(
            ChatCommand command,
            ChatCommand.Arguments arguments,
            boolean closesQuestion,
            MessageContext context,
            UnaryOperator<Notice> change) {
        return Mono.defer(() -> command.action().run(arguments, context))
                .map(change)
                .delayUntil(reply ->
                        closesQuestion ? questions.close(context, command.name(), arguments.number()) : Mono.empty())
                .flatMap(reply -> reply(command, reply, context));
    }

    private Mono<TurnResult> reply(ChatCommand command, Notice notice, MessageContext context) {
        Notification reply = texts.render(notice);
        ChatQuestion question = reply.notice().question();
        // An open dialog repeats its question, unless the reply needs an answer itself.
        boolean alone = command.hasFlag(ChatCommand.Flag.URGENT)
                || command.hasFlag(ChatCommand.Flag.PICTURES)
                || (question != null
                        && question.type() != ChatQuestion.Type.NONE
                        && (!question.followUp() || question.type() == ChatQuestion.Type.TEXT));
        return (command.hasFlag(ChatCommand.Flag.CONFIDENTIAL) || notice.confidential()
                        ? questions.seal(context)
                        : Mono.<Void>empty())
                .then(question == null ? Mono.empty() : questions.add(context, question))
                .then(
                        alone
                                ? Mono.just(TurnResult.of(reply.text(), context.before()))
                                : dialogs.say(context, reply.text()))
                .map(result -> result.withForwarded(notice.facts().getOrDefault(ChatCommand.FORWARD, "")));
    }
}
