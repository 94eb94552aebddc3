package org.bandeng.interpreter.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.AskedQuestion;
import org.bandeng.interpreter.AskedQuestion.Topic;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.clause.QuestionReader;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;

/** Gets each question an answer or brings it to a person, whatever the reading. */
record QuestionRule(Turn turn, Situation situation, Clause said, List<AskedQuestion> questions) {

    /** Staff get the whole message, with its questions. */
    static final Command PASSED_ON = new GeneralCommand.Inform("erasure-passed-on");

    /** Their replies name the ticket's next step. */
    private static final Class<?>[] TELL_PROGRESS = {
        FollowUpCommand.ShowStatus.class,
        FollowUpCommand.Urge.class,
        FollowUpCommand.Complain.class,
        FollowUpCommand.RaisePriority.class,
        FollowUpCommand.Schedule.class,
        FollowUpCommand.Restore.class,
        GeneralCommand.ListTickets.class
    };

    /** For a message that only asks, these would say nothing but the bot's own question. */
    private static final Class<?>[] NO_ANSWER = {
        DialogCommand.Skip.class,
        DialogCommand.RepeatQuestion.class,
        GeneralCommand.Unclear.class,
        GeneralCommand.Complain.class
    };

    /** These bring all their words to a person, or ask what has happened. */
    private static final Class<?>[] REPROACHES = {
        FollowUpCommand.Urge.class, FollowUpCommand.Complain.class, GeneralCommand.Complain.class
    };

    static Decision apply(Turn turn) {
        Decision decision = turn.decision();
        List<AskedQuestion> questions = mayHoldMore(turn) && mayApply(turn) ? questionsIn(turn) : List.of();
        QuestionRule rule = new QuestionRule(turn, turn.situation(), turn.said(), questions);
        // Once the ticket is known, its script answers or passes the words on.
        return questions.isEmpty() || (decision instanceof Decision.Clarify && !rule.isAboutOffice())
                ? decision
                : decision.withCommands(rule.commands());
    }

    private static List<AskedQuestion> questionsIn(Turn turn) {
        QuestionReader reader = new QuestionReader(turn.situation(), turn.said());
        // What a language model has called a remark asks nothing.
        if (turn.isChosen() && (turn.isAside() || turn.decision().all(Command::isNote))) {
            return List.of();
        }
        List<AskedQuestion> found = turn.isInStory() ? reader.inStory() : reader.read();
        // In what it has called a reproach or a greeting, only a question for the office's telephone or hours is one.
        return turn.isChosen() && turn.decision().all(command -> command.is(REPROACHES) || turn.isSmallTalk(command))
                ? found.stream().filter(each -> each.topic().isAboutOffice()).toList()
                : found;
    }

    /** Of exact words, only the answer that gives a place can say something besides. */
    static boolean mayHoldMore(Turn turn) {
        return !turn.isExact()
                || (turn.decision().has(DialogCommand.Answer.class)
                        && turn.said().place().named());
    }

    /** Emergencies, features and assignees have their own answers, and staff who have the conversation give theirs. */
    static boolean mayApply(Turn turn) {
        Decision decision = turn.decision();
        Situation situation = turn.situation();
        return !turn.subjects().isTaken()
                && situation.askingScript().filter(Script::answersQuestions).isEmpty()
                && !decision.mayDecline()
                && !(decision instanceof Decision.Confirm confirm && confirm.again())
                && !decision.has(EmergencyCommand.class, GeneralCommand.MessageToStaff.class)
                && !decision.any(PASSED_ON::equals)
                && decision.named().noneMatch(KnownTicket::isAssigned);
    }

    private List<Command> commands() {
        List<Command> commands = new ArrayList<>(turn.decision().commands().stream()
                .flatMap(command -> kept(command).stream())
                .flatMap(this::withPresence)
                .toList());
        List<AskedQuestion> open = questions.stream()
                .filter(question -> commands.stream().noneMatch(command -> answers(command, question)))
                .toList();
        if (open.isEmpty()) {
            return commands;
        }
        if (commands.stream().filter(this::isReport).findFirst().orElse(null) instanceof DialogCommand.Start report) {
            commands.set(commands.indexOf(report), withQuestions(report, open));
            commands.add(new GeneralCommand.AnswerQuestions(open, "", report.script()));
        } else if (isReportOpen()) {
            // The answer to the bot's question may register the report, which must hold the question by then.
            commands.add(
                    0,
                    new GeneralCommand.AnswerQuestions(
                            open, "", situation.askingScript().orElseThrow().name()));
        } else {
            commands.replaceAll(this::withoutListOfOne);
            commands.addAll(outsideReport(open));
        }
        return commands;
    }

    /** The bot answers 啥时候来 itself, but the assignee must read the 我下午不在家 beside it. */
    private Stream<Command> withPresence(Command command) {
        if (command instanceof FollowUpCommand.AskAbout asked
                && asked.reply().equals("when")
                && besides(asked.words()).has(QuestionForms.PRESENCE)) {
            Input.Words words = asked.words();
            return Stream.of(
                    new FollowUpCommand.AskAbout(asked.ticket(), "when", words.withText(AskedQuestion.join(questions))),
                    new FollowUpCommand.Comment(
                            asked.ticket(),
                            "detail",
                            words.withText(besides(words).text())));
        }
        return Stream.of(command);
    }

    private Clause besides(Input.Words words) {
        return said.read(QuestionReader.besides(questions, said.read(words)).stream()
                .map(Clause::text)
                .collect(Collectors.joining(" ")));
    }

    /** The answer names the ticket too, and a list would name it again. */
    private Command withoutListOfOne(Command command) {
        return command instanceof GeneralCommand.ListTickets list
                        && situation.reported().size() == 1
                ? new FollowUpCommand.ShowStatus(situation.reported().get(0), list.words())
                : command;
    }

    private List<Command> outsideReport(List<AskedQuestion> open) {
        KnownTicket ticket = turn.decision()
                .named()
                .filter(known -> known.status() != KnownTicket.Status.WITHDRAWN || isRestored())
                .findFirst()
                .or(() -> situation.openTicketWithin(KnownTicket.ONE_TALK))
                .orElse(null);
        if (ticket == null) {
            // Without a ticket, nobody would read the rest of the message.
            boolean ofOffice =
                    questions.stream().anyMatch(question -> question.topic().isAboutOffice());
            return List.of(new GeneralCommand.AnswerQuestions(
                    ofOffice ? open : List.of(new AskedQuestion(said.text(), Topic.GENERAL)), "", ""));
        }
        List<AskedQuestion> others =
                open.stream().filter(question -> !question.topic().isScripted()).toList();
        Stream<Command> scripted = open.stream()
                .filter(question -> question.topic().isScripted())
                .map(question -> new FollowUpCommand.AskAbout(
                        ticket, question.topic().code(), clause(question).words()));
        return Stream.concat(
                        scripted,
                        others.isEmpty()
                                ? Stream.empty()
                                : Stream.of(new GeneralCommand.AnswerQuestions(others, ticket.number(), "")))
                .toList();
    }

    private boolean isRestored() {
        return turn.decision().has(FollowUpCommand.Restore.class);
    }

    /** Returns what remains of a command once the questions have their own. */
    private Optional<Command> kept(Command command) {
        if (command.is(GeneralCommand.Ask.class, FollowUpCommand.AskAbout.class)) {
            return Optional.of(command).filter(asks -> !hasBetterAnswer(asks));
        }
        if (command instanceof DialogCommand.Start start) {
            return Optional.of(command)
                    .filter(any -> isReport(start) ? turn.isChosen() || !onlyAsks(start) : !isSmallTalk(start));
        }
        return (isAboutOffice() && rest(said.words()).isEmpty())
                        || (command.is(NO_ANSWER)
                                && !namesProblem()
                                && !said.place().named())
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
        boolean takesAnyText = situation.isAsking(OpenQuestion.OfDialog::isForText)
                && !QuestionReader.besides(questions, said).isEmpty();
        if (command instanceof DialogCommand.Answer answer && !takesAnyText) {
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
        Clause rest = besides(words);
        boolean uncut =
                questions.stream().noneMatch(question -> said.read(words).contains(question.words()));
        return uncut || (words.place().named() && !rest.place().named()) || reportsInQuestion()
                ? Optional.of(words)
                : Optional.of(rest.text()).filter(text -> !text.isEmpty()).map(words::withText);
    }

    /** The settings know the office's hours, and what a repair costs is no enquiry of its own. */
    private boolean hasBetterAnswer(Command asks) {
        Input.Words words = asks instanceof GeneralCommand.Ask ask ? ask.question() : ((FollowUpCommand) asks).words();
        List<AskedQuestion> own =
                questions.stream().filter(question -> overlap(words, question)).toList();
        if (own.stream()
                .anyMatch(question -> question.topic().isAboutOffice()
                        || (asks instanceof FollowUpCommand && QuestionReader.asksForFact(clause(question))))) {
            return true;
        }
        return asks instanceof GeneralCommand.Ask
                && (isReportOpen() || turn.decision().any(this::isReport))
                && (own.isEmpty()
                        ? !QuestionReader.asksSomething(said.read(words))
                        : own.stream().allMatch(question -> question.topic() != Topic.GENERAL));
    }

    private boolean answers(Command command, AskedQuestion question) {
        Topic topic = question.topic();
        if (topic.isAboutOffice()) {
            return false;
        }
        if (command instanceof FollowUpCommand.AskAbout asked) {
            return !List.of("when", "registered").contains(asked.reply())
                    || topic.isAboutProgress()
                    || clause(question).has(QuestionForms.TIME);
        }
        if (command instanceof DialogCommand.Start start) {
            // A receipt says that it is registered. An office's own script for these words is its answer.
            return isReport(start)
                    ? topic == Topic.REGISTERED || isGrievance(question)
                    : overlap(start.request(), question);
        }
        return command instanceof GeneralCommand.Ask ask ? overlap(ask.question(), question) : covers(command, topic);
    }

    /** 补贴咋没到账 is the report itself, which no standard answer settles. */
    private boolean isGrievance(AskedQuestion question) {
        return List.of(Topic.GENERAL, Topic.OTHER).contains(question.topic())
                && surelyReports()
                && !clause(question).has(QuestionForms.PRICE)
                && clause(question).mayBeReport();
    }

    /** A doubtful report counts if it says that something has not happened. */
    private boolean surelyReports() {
        return (said.mayBeReport() && said.has(Cue.NOT_YET)) || said.probability(Label::isReport) >= Thresholds.SURE;
    }

    /** Returns whether the reply to a command that asks nothing answers the topic anyway. */
    private boolean covers(Command command, Topic topic) {
        if (command instanceof FollowUpCommand.Comment comment) {
            return comment.reply().equals("anonymous") && topic == Topic.PRIVACY;
        }
        return command instanceof GeneralCommand.RequestPerson
                || (command instanceof FollowUpCommand.Rate rate && rate.score() == 0)
                || (topic.isAboutProgress() && !situation.reported().isEmpty() && command.is(TELL_PROGRESS));
    }

    private boolean overlap(Input.Words words, AskedQuestion question) {
        return said.read(words).contains(question.words()) || clause(question).contains(words.text());
    }

    private Clause clause(AskedQuestion question) {
        return said.read(question.words());
    }

    private Command withQuestions(DialogCommand.Start report, List<AskedQuestion> open) {
        Clause words = said.read(report.request());
        List<AskedQuestion> missing = open.stream()
                .filter(question -> !question.topic().isAboutOffice() && !words.contains(question.words()))
                .toList();
        return missing.isEmpty()
                ? report
                : new DialogCommand.Start(
                        report.request()
                                .withText(words.and(said.read(AskedQuestion.join(missing)))
                                        .text()),
                        report.replaces());
    }

    private boolean isAboutOffice() {
        return questions.stream().allMatch(question -> question.topic().isAboutOffice());
    }

    private boolean isReport(Command command) {
        return turn.starts(command, script -> script.opensTicket() && !script.answersQuestions());
    }

    private boolean isSmallTalk(Command start) {
        return turn.starts(
                start,
                script -> !script.opensTicket()
                        && script.head().about().isEmpty()
                        && !script.head().examples().contains(said.text()));
    }

    /** A report that names neither a problem nor a place would only ask where. An office's own script may be for just that. */
    private boolean onlyAsks(DialogCommand.Start report) {
        return (said.has(QuestionForms.NEWS)
                        || (!report.request().place().named()
                                && !report.request().today()))
                && (said.has(QuestionForms.NEWS) || said.has(QuestionForms.PRICE) || !surelyReports())
                && !turn.starts(report, Script::hasFewExamples)
                && !said.read(report.request()).isTaught()
                && !namesProblem();
    }

    private boolean namesProblem() {
        return reportsInQuestion()
                || questions.stream()
                        .map(this::clause)
                        .anyMatch(said.has(QuestionForms.NEWS) ? Clause::isReport : Clause::statesFault)
                || QuestionReader.besides(questions, said).stream()
                        .anyMatch(clause ->
                                !clause.has(QuestionForms.NEWS) && (clause.statesFault() || clause.isReport()));
    }

    private boolean reportsInQuestion() {
        return questions.stream().map(this::clause).anyMatch(QuestionReader::isReportWithPrice);
    }

    private boolean isReportOpen() {
        return situation.hasDraft()
                && situation.askingScript().filter(Script::isFallback).isEmpty();
    }
}
