package org.bandeng.interpreter.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.MessageAnalysis;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.slot.TextSlot;
import org.bandeng.interpreter.AskedQuestion;
import org.bandeng.interpreter.AskedQuestion.Topic;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.QuestionReader;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/** The part of {@link CommandPolicy} that gets each question an answer or brings it to a person, whatever the reading. */
record QuestionRules(Situation situation, Message message, List<AskedQuestion> questions) {

    /** Their replies name the ticket's next step. */
    private static final Set<Class<?>> TELL_PROGRESS = Set.of(
            FollowUpCommand.ShowStatus.class,
            FollowUpCommand.Urge.class,
            FollowUpCommand.Complain.class,
            FollowUpCommand.RaisePriority.class,
            FollowUpCommand.Schedule.class,
            GeneralCommand.ListTickets.class);

    /** For a message that only asks, these would say nothing but the bot's own question. */
    private static final Set<Class<?>> NO_ANSWER = Set.of(
            DialogCommand.Skip.class,
            DialogCommand.RepeatQuestion.class,
            GeneralCommand.Unclear.class,
            GeneralCommand.Complain.class);

    /** @param exact whether the decision comes from exact words, of which only an answer can hold a question besides */
    static Decision applyTo(Decision decision, Situation situation, Message message, boolean exact) {
        if (exact && !isAnswerWithMore(decision, message)) {
            return decision;
        }
        Optional<Decision> misread = new MisreadCommands(situation, message).insteadOf(decision);
        if (misread.isPresent() || !mayApply(decision, situation)) {
            return misread.orElse(decision);
        }
        boolean onlyAsked = situation.dialogQuestion().isEmpty()
                && QuestionForms.ONLY_ASKED.occurIn(message.text())
                && decision.commands().stream()
                        .anyMatch(command -> command instanceof GeneralCommand.Ask
                                || command instanceof GeneralCommand.Unclear
                                || situation.startsReport(command));
        return onlyAsked
                ? Decision.Execute.of(new GeneralCommand.Inform("received"))
                : withAnswers(decision, situation, message);
    }

    private static Decision withAnswers(Decision decision, Situation situation, Message message) {
        List<AskedQuestion> questions = new QuestionReader(situation, message).read();
        if (questions.isEmpty()) {
            return decision;
        }
        QuestionRules rules = new QuestionRules(situation, message, questions);
        if (decision instanceof Decision.Clarify) {
            // Once the ticket is known, its script answers or passes the words on.
            return rules.isAboutOffice() ? new Decision.Execute(rules.applyTo(List.of())) : decision;
        }
        return MatterRules.withCommands(decision, rules::applyTo);
    }

    private static boolean isAnswerWithMore(Decision decision, Message message) {
        return decision.commands().stream().anyMatch(DialogCommand.Answer.class::isInstance)
                && message.tap().isEmpty()
                && message.words().analysis().place().named();
    }

    /** Emergencies, features and assignees have their own answers, and staff who have the conversation give theirs. */
    private static boolean mayApply(Decision decision, Situation situation) {
        Situation.Emergency open = situation.emergency();
        return (open == null || open.calledOff())
                && !situation.isAskedBy("emergency")
                && !situation.isAskedBy("work")
                && situation.askingScript().filter(Script::answersQuestions).isEmpty()
                && !decision.mayDecline()
                && !(decision instanceof Decision.Confirm confirm && confirm.again())
                && decision.commands().stream()
                        .noneMatch(command -> command instanceof EmergencyCommand
                                || command instanceof GeneralCommand.MessageToStaff
                                || (command instanceof FollowUpCommand about
                                        && about.ticket().isAssigned()));
    }

    private List<Command> applyTo(List<Command> guessed) {
        List<Command> commands = new ArrayList<>(guessed.stream()
                .flatMap(command -> kept(command, guessed).stream())
                .flatMap(this::withPresence)
                .toList());
        List<AskedQuestion> open = questions.stream()
                .filter(question -> commands.stream().noneMatch(command -> answers(command, question)))
                .toList();
        if (open.isEmpty()) {
            return commands;
        }
        Optional<Command> report = commands.stream().filter(this::isReport).findFirst();
        if (report.isPresent()) {
            commands.set(commands.indexOf(report.get()), withQuestions((DialogCommand.Start) report.get(), open));
            commands.add(new GeneralCommand.AnswerQuestions(open, "", ((DialogCommand.Start) report.get()).script()));
        } else if (isReportOpen()) {
            // The answer to the bot's question may register the report, which must hold the question by then.
            commands.add(
                    0,
                    new GeneralCommand.AnswerQuestions(
                            open, "", situation.askingScript().orElseThrow().name()));
        } else {
            commands.replaceAll(this::withoutListOfOne);
            commands.addAll(outsideReport(open, guessed));
        }
        return commands;
    }

    /** The bot answers 啥时候来 itself, but the assignee must read the 我下午不在家 beside it. */
    private Stream<Command> withPresence(Command command) {
        if (command instanceof FollowUpCommand.AskAbout asked && asked.reply().equals("when")) {
            Input.Words words = asked.words();
            String rest = String.join(" ", QuestionReader.besides(questions, words.text()));
            if (QuestionForms.PRESENCE.occurIn(rest)) {
                return Stream.of(
                        new FollowUpCommand.AskAbout(
                                asked.ticket(), "when", words.withText(AskedQuestion.join(questions))),
                        new FollowUpCommand.Comment(asked.ticket(), "detail", words.withText(rest)));
            }
        }
        return Stream.of(command);
    }

    /** The answer names the ticket too, and a list would name it again. */
    private Command withoutListOfOne(Command command) {
        return command instanceof GeneralCommand.ListTickets list
                        && situation.reported().size() == 1
                ? new FollowUpCommand.ShowStatus(situation.reported().get(0), list.words())
                : command;
    }

    private List<Command> outsideReport(List<AskedQuestion> open, List<Command> guessed) {
        Optional<KnownTicket> ticket = guessed.stream()
                .flatMap(command ->
                        command instanceof FollowUpCommand about ? Stream.of(about.ticket()) : Stream.empty())
                .filter(known -> known.status() != KnownTicket.Status.WITHDRAWN)
                .findFirst()
                .or(() -> situation.openTicketWithin(CommandPolicy.ONE_TALK));
        List<Command> commands = new ArrayList<>();
        List<AskedQuestion> others = new ArrayList<>();
        for (AskedQuestion question : open) {
            if (ticket.isPresent() && question.topic().isScripted()) {
                commands.add(new FollowUpCommand.AskAbout(
                        ticket.get(), question.topic().code(), message.words(question.words())));
            } else {
                others.add(question);
            }
        }
        if (!others.isEmpty()) {
            commands.add(new GeneralCommand.AnswerQuestions(
                    withContext(others, ticket.isEmpty()),
                    ticket.map(KnownTicket::number).orElse(""),
                    ""));
        }
        return commands;
    }

    /** Without a ticket, nobody would read the rest of the message. */
    private List<AskedQuestion> withContext(List<AskedQuestion> others, boolean alone) {
        return alone
                        && questions.stream()
                                .noneMatch(question -> question.topic().isAboutOffice())
                ? List.of(new AskedQuestion(message.text(), Topic.GENERAL))
                : others;
    }

    /** Returns what remains of a command once the questions have their own. */
    private Optional<Command> kept(Command command, List<Command> all) {
        if (command instanceof GeneralCommand.Ask || command instanceof FollowUpCommand.AskAbout) {
            return Optional.of(command).filter(asks -> !hasBetterAnswer(asks, all));
        }
        if (command instanceof DialogCommand.Start start) {
            return Optional.of(command).filter(any -> isReport(start) ? !onlyAsks(start) : !isSmallTalk(start));
        }
        if (isAboutOffice() && rest(message.words()).isEmpty()) {
            return Optional.empty();
        }
        return NO_ANSWER.contains(command.getClass())
                        && !namesProblem()
                        && !message.words().analysis().place().named()
                ? Optional.empty()
                : withoutQuestions(command);
    }

    /** A question is neither the answer to the bot's question nor a detail of the ticket. */
    private Optional<Command> withoutQuestions(Command command) {
        if (command instanceof FollowUpCommand.Comment comment
                && !comment.reply().equals("anonymous")) {
            return rest(comment.words())
                    .map(words -> new FollowUpCommand.Comment(comment.ticket(), comment.reply(), words));
        }
        if (command instanceof DialogCommand.Answer answer && !takesAnyText()) {
            return rest(answer.words()).map(DialogCommand.Answer::new);
        }
        if (command instanceof DialogCommand.Correct correct) {
            return rest(correct.words()).map(DialogCommand.Correct::new);
        }
        return command instanceof DialogCommand.AddDetail detail
                ? rest(detail.words()).map(DialogCommand.AddDetail::new)
                : Optional.of(command);
    }

    /** Words without pauses keep their question, because they cannot be cut: 三号楼二单元要钱不. */
    private Optional<Input.Words> rest(Input.Words words) {
        String rest = String.join(" ", QuestionReader.besides(questions, words.text()));
        boolean placeInQuestion = words.analysis().place().named()
                && !message.words(rest).analysis().place().named();
        boolean uncut = questions.stream().noneMatch(question -> words.text().contains(question.words()));
        return placeInQuestion || uncut || reportsInQuestion()
                ? Optional.of(words)
                : rest.isEmpty() ? Optional.empty() : Optional.of(words.withText(rest));
    }

    private boolean takesAnyText() {
        return situation
                        .dialogQuestion()
                        .filter(asked -> asked.slot() instanceof TextSlot)
                        .isPresent()
                && !QuestionReader.besides(questions, message.text()).isEmpty();
    }

    /** The settings know the office's hours, and what a repair costs is no enquiry of its own. */
    private boolean hasBetterAnswer(Command asks, List<Command> all) {
        List<AskedQuestion> own = questions.stream()
                .filter(question -> overlap(wordsOf(asks), question))
                .toList();
        if (own.stream()
                .anyMatch(question -> question.topic().isAboutOffice()
                        || (asks instanceof FollowUpCommand.AskAbout
                                && QuestionReader.asksForFact(question.words())))) {
            return true;
        }
        boolean besideReport = isReportOpen() || all.stream().anyMatch(this::isReport);
        if (asks instanceof GeneralCommand.Ask) {
            return own.isEmpty()
                    ? besideReport && !new QuestionReader(situation, message).asksSomething(wordsOf(asks))
                    : besideReport && own.stream().allMatch(question -> question.topic() != Topic.GENERAL);
        }
        return false;
    }

    private boolean answers(Command command, AskedQuestion question) {
        Topic topic = question.topic();
        if (topic.isAboutOffice()) {
            return false;
        }
        if (command instanceof FollowUpCommand.AskAbout asked) {
            boolean status = asked.reply().equals("when") || asked.reply().equals("registered");
            return !status || topic.isAboutProgress() || QuestionForms.TIME.occurIn(question.words());
        }
        if (command instanceof DialogCommand.Start start) {
            // A receipt says that it is registered. An office's own script for these words is its answer.
            return isReport(start)
                    ? topic == Topic.REGISTERED
                    : overlap(start.request().text(), question);
        }
        return command instanceof GeneralCommand.Ask ? overlap(wordsOf(command), question) : covers(command, topic);
    }

    /** Returns whether the reply to a command that asks nothing answers the topic anyway. */
    private boolean covers(Command command, Topic topic) {
        if (command instanceof FollowUpCommand.Comment comment) {
            return comment.reply().equals("anonymous") && topic == Topic.PRIVACY;
        }
        return command instanceof GeneralCommand.RequestPerson
                || (command instanceof FollowUpCommand.Rate rate && rate.score() == 0)
                || (topic.isAboutProgress()
                        && !situation.reported().isEmpty()
                        && TELL_PROGRESS.contains(command.getClass()));
    }

    private static boolean overlap(String words, AskedQuestion question) {
        return words.contains(question.words()) || question.words().contains(words);
    }

    private static String wordsOf(Command asks) {
        return asks instanceof GeneralCommand.Ask ask
                ? ask.question().text()
                : ((FollowUpCommand) asks).words().text();
    }

    private DialogCommand.Start withQuestions(DialogCommand.Start report, List<AskedQuestion> open) {
        String text = report.request().text();
        List<AskedQuestion> missing = open.stream()
                .filter(question -> !question.topic().isAboutOffice() && !text.contains(question.words()))
                .toList();
        return missing.isEmpty()
                ? report
                : new DialogCommand.Start(
                        report.request().withText(text + "，" + AskedQuestion.join(missing)), report.replaces());
    }

    private boolean isAboutOffice() {
        return questions.stream().allMatch(question -> question.topic().isAboutOffice());
    }

    private boolean isReport(Command command) {
        return command instanceof DialogCommand.Start start
                && situation
                        .scripts()
                        .named(start.script())
                        .filter(script -> script.opensTicket() && !script.answersQuestions())
                        .isPresent();
    }

    private boolean isSmallTalk(DialogCommand.Start start) {
        return situation
                .scripts()
                .named(start.script())
                .filter(script -> !script.opensTicket() && script.head().about().isEmpty())
                .filter(script -> !script.head().examples().contains(message.text()))
                .isPresent();
    }

    /** A report that names neither a problem nor a place would only ask where. An office's own script may be for just that. */
    private boolean onlyAsks(DialogCommand.Start report) {
        MessageAnalysis found = report.request().analysis();
        return (QuestionForms.NEWS.occurIn(message.text()) || (!found.place().named() && !found.today()))
                && situation
                        .scripts()
                        .named(report.script())
                        .filter(Script::hasFewExamples)
                        .isEmpty()
                && !namesProblem();
    }

    private boolean namesProblem() {
        QuestionReader problems = new QuestionReader(situation, message);
        boolean afterNews = QuestionForms.NEWS.occurIn(message.text());
        return reportsInQuestion()
                || questions.stream()
                        .map(AskedQuestion::words)
                        .anyMatch(afterNews ? problems::namesProblem : AnswerPatterns::describesProblem)
                || QuestionReader.besides(questions, message.text()).stream()
                        .filter(clause -> !QuestionForms.NEWS.occurIn(clause))
                        .anyMatch(clause -> AnswerPatterns.describesProblem(clause) || problems.namesProblem(clause));
    }

    private boolean reportsInQuestion() {
        return questions.stream()
                .map(AskedQuestion::words)
                .anyMatch(new QuestionReader(situation, message)::isReportWithPrice);
    }

    /** Returns whether the bot is taking a report that has no ticket yet. */
    private boolean isReportOpen() {
        return situation.isTakingReport()
                && situation.askingScript().filter(Script::isFallback).isEmpty()
                && situation.dialog().stack().stream()
                        .noneMatch(frame -> frame.answers().containsKey("ticket.number"));
    }
}
