package org.bandeng.conversation.command;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.conversation.DialogRunner;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.ReplyIntent;
import org.bandeng.conversation.Transcript;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.command.AnswerMatcher.Recency;
import org.bandeng.conversation.command.ChatCommand.Arguments;
import org.bandeng.conversation.command.ChatCommand.Flag;
import org.bandeng.conversation.command.ChatQuestionRepository.AskedQuestion;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Scripts;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.ChatQuestion.Type;
import org.bandeng.notification.Notice;
import org.bandeng.notification.Notification;
import org.bandeng.notification.NotificationService;
import org.bandeng.text.Markup;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Runs the chat command that a message triggers. Each method returns empty if no feature handles the message. */
@Component
public class ChatCommandHandler {

    private static final Pattern CHOICE = Pattern.compile("([a-z-]{1,40}):([0-9]{1,18})(?::(.{0,40}))?");
    private static final Pattern OTHER_SUBJECT = Pattern.compile("另外|对了|顺便|还有我家");
    private static final Pattern NOT_MEANT = Pattern.compile("(?:不是[,，]?)?(?:我?[说问]的)?我?是?(?:(?:别|另外)的事|要?报修)[。!！]?");

    private final List<ChatCommand> commands;
    private final List<CommandAlias> aliases;
    private final ChatQuestionRepository questions;
    private final NotificationService notifications;
    private final DialogRunner dialogs;
    private final Transcript transcript;

    ChatCommandHandler(
            List<ChatFeature> features,
            List<CommandAlias> aliases,
            ChatQuestionRepository questions,
            NotificationService notifications,
            DialogRunner dialogs,
            Transcript transcript) {
        this.commands = features.stream()
                .flatMap(feature -> feature.commands().stream())
                .toList();
        this.aliases = aliases;
        this.questions = questions;
        this.notifications = notifications;
        this.dialogs = dialogs;
        this.transcript = transcript;
    }
    /**
     * The result of a command.
     *
     * @param rest the text that must still be handled as an ordinary message; may be empty
     */
    public record Handled(TurnResult result, String rest) {}
    /** Handles the inputs with the highest priority: taps, urgent commands and dictation. */
    public Mono<Handled> handlePriority(MessageContext context, String words, String choice) {
        if (choice.contains(":")) {
            return runById(context, choice, false)
                    .switchIfEmpty(runAlias(context, alias -> alias.ofTap(choice, context)));
        }
        return runTyped(context, words, command -> command.hasFlag(Flag.URGENT))
                .switchIfEmpty(questions
                        .findOpen(context)
                        .filter(asked -> asked.question().type() == Type.DICTATION)
                        .concatMap(asked -> answer(context, asked.question(), words, ""))
                        .next());
    }
    /** Handles a scanned QR code. */
    public Mono<Handled> handleScan(MessageContext context, String scene) {
        return runById(context, scene, true).switchIfEmpty(runAlias(context, alias -> alias.ofScan(scene)));
    }

    private Mono<Handled> runAlias(MessageContext context, Function<CommandAlias, Mono<CommandAlias.Call>> lookUp) {
        return Flux.fromIterable(aliases).concatMap(lookUp).next().flatMap(call -> findCommand(call.command())
                .flatMap(command -> run(context, command, call.arguments(), false))
                .switchIfEmpty(Mono.defer(() -> call.otherwise().isEmpty()
                        ? Mono.empty()
                        : dialogs.say(context, notifications.text(Notice.of(call.otherwise())))
                                .map(result -> new Handled(result, "")))));
    }

    private Mono<Handled> runById(MessageContext context, String id, boolean scanned) {
        Matcher choice = CHOICE.matcher(id);
        return !choice.matches()
                ? Mono.empty()
                : findCommand(choice.group(1))
                        .filter(command -> command.hasFlag(Flag.SCANNED) == scanned)
                        .flatMap(command -> run(
                                context,
                                command,
                                new Arguments(
                                        Long.parseLong(choice.group(2)),
                                        Objects.requireNonNullElse(choice.group(3), ""),
                                        ""),
                                true));
    }
    /**
     * Handles typed text. Tries it as a choice of an option, then as a command, then as free text that a feature waits for.
     *
     * @param otherQuestion when the resident was last asked by anything other than a feature or dialog
     */
    public Mono<Handled> handleText(MessageContext context, Input.Words input, Instant otherQuestion) {
        boolean danger = !input.analysis().alarm().isEmpty();
        String line = Markup.strip(input.text());
        return runAlias(context, alias -> danger ? Mono.empty() : alias.ofText(line, context))
                .switchIfEmpty(Mono.defer(() -> handleText(context, input, otherQuestion, danger)));
    }

    private Mono<Handled> handleText(MessageContext context, Input.Words input, Instant otherQuestion, boolean danger) {
        return questions.findOpen(context).collectList().flatMap(open -> handleChoice(
                        context, input, open, otherQuestion)
                .switchIfEmpty(Mono.defer(() -> runTyped(
                        context,
                        input.text(),
                        command -> !command.hasFlag(Flag.URGENT)
                                && !(danger && String.valueOf(command.line()).contains("<words>")))))
                .switchIfEmpty(Mono.defer(() -> askAgainIfUnclear(context, input, open, otherQuestion)))
                .switchIfEmpty(Flux.fromIterable(open)
                        .filter(asked -> !danger && takesText(context, asked, input))
                        .concatMap(asked -> answer(
                                context,
                                asked.question(),
                                input.text(),
                                asked.question().context()))
                        .next()));
    }
    /** Handles a picture. */
    public Mono<Handled> handlePicture(MessageContext context, Instant otherQuestion) {
        return questions
                .findOpen(context)
                .filter(asked -> asked.question().type() == Type.DICTATION
                        || isLast(context, asked, otherQuestion)
                        || asked.question().continuous() && !context.isInDialog())
                .concatMap(asked -> findCommand(asked.question().command())
                        .filter(command -> command.hasFlag(Flag.PICTURES))
                        .flatMap(command -> answer(context, asked.question(), "", "")))
                .next();
    }

    private Mono<Handled> handleChoice(
            MessageContext context, Input.Words input, List<AskedQuestion> open, Instant otherQuestion) {
        // A text about an earlier question does not answer the latest one.
        List<AskedQuestion> mentioned = open.stream()
                .filter(asked -> AnswerMatcher.mentions(asked.question(), input.text()))
                .toList();
        boolean latest = true;
        for (AskedQuestion asked : open) {
            ChatQuestion question = asked.question();
            String unclear = question.unclear();
            if (unclear != null
                    && asked.adjacent()
                    && NOT_MEANT.matcher(input.text()).matches()) {
                return Mono.just(new Handled(
                        TurnResult.of(notifications.text(Notice.of("answer-not-meant")), context.before()), unclear));
            }
            if (question.options().isEmpty()) {
                latest &= question.continuous();
                continue;
            }
            // 非常满意 can only answer a rating, whatever a feature has asked since.
            boolean mark = question.type() == Type.RATING && input.text().matches(".{0,4}(?:满意|[分星]).{0,2}");
            Recency recency = !(latest || mark) || !isLast(context, asked, otherQuestion)
                    ? Recency.EARLIER
                    : asked.adjacent() ? Recency.ADJACENT : Recency.LAST;
            AnswerMatcher.Match match =
                    new AnswerMatcher(question, recency).match(input.text()).orElse(null);
            if (match != null
                    && !mentioned.isEmpty()
                    && !mentioned.contains(asked)
                    && match.comment().isEmpty()
                    && !AnswerMatcher.takesStance(question)) {
                latest = false;
                continue;
            }
            if (match != null && !match.value().isEmpty()) {
                return answer(context, question, match, input);
            }
            if (match != null && input.analysis().alarm().isEmpty()) {
                return askAgain(context, question, input);
            }
            latest &= question.followUp();
        }
        return Mono.empty();
    }

    /** Repeats the question if a text was probably meant to answer it. Otherwise an opinion would become a repair ticket. */
    private Mono<Handled> askAgainIfUnclear(
            MessageContext context, Input.Words input, List<AskedQuestion> open, Instant otherQuestion) {
        String words = input.text();
        if (open.isEmpty()
                || context.isInDialog()
                || !input.analysis().alarm().isEmpty()
                || AnswerPatterns.describesProblem(words)
                || words.matches(".*(?:[号栋幢]楼?|单元|投诉|[报来]修|人工).*")
                || words.matches(".*(?:不[了紧上严]|被).*") && context.release().soundsLikeReport(words)) {
            return Mono.empty();
        }
        Scripts scripts = context.release().scripts();
        boolean meansNothingElse = !AnswerMatcher.isQuestion(words)
                && !input.analysis().place().named()
                && scripts.startedBy(words).isEmpty()
                && scripts.named(input.analysis().script())
                        .map(script -> script.answersQuestions()
                                || script.opensTicket() && script.head().about().isEmpty())
                        .orElse(true)
                && context.release().understanding().findFaqEntry(words).isEmpty();
        return Flux.fromIterable(open)
                .filter(asked -> isLast(context, asked, otherQuestion)
                        && !asked.question().context().isEmpty()
                        && !words.equals(asked.question().unclear()))
                .filter(asked -> AnswerMatcher.mentions(asked.question(), words)
                        || asked.adjacent()
                                && (AnswerMatcher.hesitates(asked.question(), words)
                                        || meansNothingElse && !asked.question().followUp()))
                .next()
                .flatMap(asked -> askAgain(context, asked.question(), input));
    }
    /** Returns whether no dialog, survey or staff member has asked anything since this question. */
    private static boolean isLast(MessageContext context, AskedQuestion asked, Instant otherQuestion) {
        Instant dialog = context.before().askedAt();
        boolean afterDialog = dialog == null
                || asked.messageId() > context.before().pendingMessageId()
                || asked.adjacent() && asked.at().isAfter(dialog);
        return afterDialog && (asked.adjacent() || asked.at().isAfter(otherQuestion));
    }

    private static boolean takesText(MessageContext context, AskedQuestion asked, Input.Words input) {
        Scripts scripts = context.release().scripts();
        return asked.question().options().isEmpty()
                && isLast(context, asked, Instant.MIN)
                && scripts.startedBy(input.text()).isEmpty()
                && ReplyIntent.of(input.text()) != ReplyIntent.THANKS;
    }
    /** Runs the command for an answer. An accompanying report or emergency is passed on, so that it is not lost as a comment. */
    private Mono<Handled> answer(
            MessageContext context, ChatQuestion question, AnswerMatcher.Match match, Input.Words input) {
        if (match.value().equals("1")
                && commands.stream()
                        .anyMatch(command ->
                                command.hasFlag(Flag.STRICT) && command.name().equals(question.command()))) {
            return answer(
                            context,
                            question,
                            "1",
                            AnswerMatcher.isExactlyFirst(question, input.text()) ? "" : input.text())
                    .map(handled -> handled.rest.isEmpty()
                                    && (context.isReport(match.comment())
                                            || !match.comment().isEmpty()
                                                    && !input.analysis().alarm().isEmpty())
                            ? new Handled(handled.result, match.comment())
                            : handled);
        }
        String comment = match.comment();
        boolean report = OTHER_SUBJECT.matcher(comment).lookingAt()
                || !input.analysis().alarm().isEmpty()
                || context.isReport(comment)
                || AnswerPatterns.describesProblem(comment)
                        && input.text().matches(".{0,3}\\p{Nd}.*")
                        && context.release().soundsLikeReport(comment);
        return answer(context, question, match.value(), report ? "" : comment)
                .map(handled -> report && !comment.isEmpty() ? new Handled(handled.result, comment) : handled);
    }

    private Mono<Handled> answer(MessageContext context, ChatQuestion question, String words, String comment) {
        Arguments arguments = new Arguments(question.subject(), Markup.strip(words), Markup.strip(comment));
        return findCommand(question.command())
                .flatMap(command -> run(context, command, arguments, !question.continuous()))
                .switchIfEmpty(context.requireTransaction(
                                () -> questions.close(context, question.command(), question.subject()))
                        .then(Mono.empty()));
    }

    private Mono<Handled> askAgain(MessageContext context, ChatQuestion question, Input.Words input) {
        return findCommand(question.command())
                .flatMap(command -> context.requireTransaction(() -> reply(
                        context,
                        command,
                        Notice.of(question.followUp() ? "answer-unchanged" : "answer-unclear")
                                .with("title", question.context())
                                .asking(question.askedAgainAfter(input.text())))));
    }

    private Mono<Handled> runTyped(MessageContext context, String words, Predicate<ChatCommand> allowed) {
        Mono<Handled> handled = Mono.empty();
        String line = Markup.strip(words).strip();
        for (ChatCommand command : commands) {
            boolean offered = !command.hasFlag(Flag.STAFF) || context.subjects().staff();
            Optional<Arguments> arguments =
                    offered && allowed.test(command) ? command.parseArguments(line) : Optional.empty();
            if (arguments.isPresent()) {
                handled = handled.switchIfEmpty(run(context, command, arguments.get(), false));
            }
        }
        return handled;
    }

    private Mono<ChatCommand> findCommand(String name) {
        return Flux.fromIterable(commands)
                .filter(command -> command.name().equals(name))
                .next();
    }

    private Mono<Handled> run(
            MessageContext context, ChatCommand command, Arguments arguments, boolean closesQuestion) {
        return context.requireTransaction(() -> command.action().run(arguments, context))
                .delayUntil(reply ->
                        closesQuestion ? questions.close(context, command.name(), arguments.number()) : Mono.empty())
                .flatMap(reply -> reply(context, command, reply));
    }

    private Mono<Handled> reply(MessageContext context, ChatCommand command, Notice notice) {
        Notification reply = notifications.render(notice);
        ChatQuestion question = reply.notice().question();
        // An open dialog repeats its question, unless the reply needs an answer itself.
        boolean alone = command.hasFlag(Flag.URGENT)
                || command.hasFlag(Flag.PICTURES)
                || question != null && (!question.followUp() || question.type() == Type.TEXT);
        return (command.hasFlag(Flag.CONFIDENTIAL) || notice.confidential()
                        ? transcript.redact(context.messageId())
                        : Mono.<Void>empty())
                .then(question == null ? Mono.empty() : questions.add(context, question))
                .then(
                        alone
                                ? Mono.just(TurnResult.of(reply.text(), context.before()))
                                : dialogs.say(context, reply.text()))
                .map(result -> new Handled(result, notice.facts().getOrDefault(ChatCommand.FORWARD, "")));
    }
}
