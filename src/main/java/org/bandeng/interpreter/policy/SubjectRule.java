package org.bandeng.interpreter.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.slot.PlaceSlot;
import org.bandeng.dialog.slot.TextSlot;
import org.bandeng.interpreter.AskedQuestion;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.QuestionReader;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;

/**
 * Keeps words with the ticket or the unfinished report that is the {@link Subject}, whatever they were read as, unless there is evidence
 * of a {@link NewMatter}.
 */
public record SubjectRule(Situation situation, Message message, Readings readings, Subject subject) {

    /** From this probability of a new matter on, the reply offers to register the words apart. */
    private static final double MAYBE_OTHER = 0.1;

    private static final Set<String> ADDING = Set.of("words", "detail", "complain", "question");

    Decision applyTo(Decision decision) {
        if (subject instanceof Subject.OfFeature || !isAboutAnything()) {
            return decision;
        }

        return Optional.of(subject)
                .filter(Subject.OfTicket.class::isInstance)
                .flatMap(about -> new SharpenedEnquiry(problems(), ((Subject.OfTicket) about).ticket()).of(decision))
                .orElseGet(() -> MatterRules.withCommands(decision, this::kept));
    }

    /** The bot has asked what the matter is, so the next words are it. */
    private boolean isAboutAnything() {
        return !(subject instanceof Subject.OfReport report)
                || !(report.asked().vague()
                        || situation.askingScript().filter(Script::isFallback).isPresent());
    }

    private List<Command> kept(List<Command> guessed) {
        List<Command> commands = guessed.stream().flatMap(this::kept).distinct().toList();
        // One note holds the whole message, so that the ticket has it as it was written.
        return commands.size() > 1
                        && guessed.stream().noneMatch(SubjectRule::asks)
                        && !commands.equals(guessed)
                        && commands.stream().allMatch(SubjectRule::adds)
                ? List.of(
                        commands.stream().anyMatch(SubjectRule::asks)
                                ? question(message.words())
                                : note(message.words()))
                : commands;
    }

    private Stream<Command> kept(Command command) {
        if (command instanceof DialogCommand.Start start && situation.startsReport(start) && !start.replaces()) {
            return withoutStaying(start);
        }
        if (command instanceof GeneralCommand.Ask ask && staysAsQuestion(ask.question())) {
            return Stream.of(question(ask.question()));
        }
        if (command instanceof GeneralCommand.SetHome home && !isAddress(home.words())) {
            return Stream.of(note(home.words()));
        }
        boolean vague = command instanceof GeneralCommand.Unclear || command instanceof GeneralCommand.Complain;
        return Stream.of(
                vague && isOwnOpenTalk() && !NewMatter.hasCue(message.text()) ? note(message.words()) : command);
    }

    private boolean isOwnOpenTalk() {
        return subject instanceof Subject.OfTicket about
                && !about.ours()
                && about.ticket().isOpen();
    }

    /** Once one part has left the subject, the later ones are no longer next to it. */
    private Stream<Command> withoutStaying(DialogCommand.Start start) {
        List<Input.Words> requests = ReportParts.requestsOf(start);
        List<Input.Words> staying = requests.stream().takeWhile(this::stays).toList();
        if (staying.isEmpty()) {
            return Stream.of(start);
        }
        List<Command> commands =
                new ArrayList<>(staying.stream().map(this::note).toList());
        if (staying.size() < requests.size()) {
            commands.add(ReportParts.startOf(requests.subList(staying.size(), requests.size()), false));
        }
        return commands.stream();
    }

    private boolean stays(Input.Words request) {
        double probability = readings.labelled(Label::isReport).total();
        NewMatter evidence = new NewMatter(problems(), request, probability);
        if (subject instanceof Subject.OfReport report) {
            OpenQuestion.OfDialog asked = report.asked();
            // The place that the bot has asked for is no other place.
            String place = asked.slot() instanceof PlaceSlot && !AnswerPatterns.describesProblem(request.text())
                    ? NewMatter.placeIn(request)
                    : NewMatter.placeIn(message.words(asked.opening()));
            return (!place.isEmpty() && place.equals(NewMatter.placeIn(request)) && isBareAnswer(asked, request))
                    || !evidence.leaves(new NewMatter.Earlier(asked.script(), asked.opening(), place, report.ours()));
        }
        KnownTicket ticket = ticket();
        // Nobody comes for a note on a finished job, and an enquiry sends nobody.
        boolean unattended = !ticket.isOpen() || ticket.isEnquiry(situation.scripts());
        return !(unattended
                        && probability >= CommandPolicy.SURE
                        && !ticket.script().equals(request.analysis().script()))
                && !(ticket.isFinished() && probability >= CommandPolicy.TO_CHANGE)
                && !evidence.leaves(
                        new NewMatter.Earlier(ticket.script(), ticket.words(), ticket.place(), subject.ours()));
    }

    private static boolean isBareAnswer(OpenQuestion.OfDialog asked, Input.Words request) {
        return asked.slot() instanceof PlaceSlot
                && !NewMatter.hasCue(request.text())
                && !NewMatter.isShort(request.text());
    }

    /** The FAQ's script answers without an enquiry, and lets the next question go on with this one. */
    private boolean staysAsQuestion(Input.Words question) {
        // Nobody would answer on a finished ticket, and hours after our message a sure question is a new one.
        boolean apart = subject instanceof Subject.OfTicket about
                && (!about.ticket().isOpen()
                        || (about.ours()
                                && !about.ticket().isToldWithin(Subject.GAP)
                                && readings.labelled(label -> label.verb() == Verb.ASK)
                                                .total()
                                        >= CommandPolicy.SURE));
        return !apart
                && !NewMatter.hasCue(message.text())
                && situation.asked().isEmpty()
                && message.reader()
                        .understanding()
                        .findFaqEntry(question.text())
                        .isEmpty();
    }

    /** 我是这里的业主 gives no address. */
    private static boolean isAddress(Input.Words words) {
        return !words.analysis().place().places().isEmpty()
                && !words.analysis().place().wide();
    }

    /** Whether it cannot wait is left to the office's list. */
    private Command note(Input.Words guessed) {
        Input.Words words = guessed.withAnalysis(guessed.analysis().withToday(false));
        if (subject instanceof Subject.OfReport report) {
            boolean answers = report.asked().slot() instanceof PlaceSlot
                    ? !words.analysis().place().places().isEmpty()
                    : report.asked().slot() instanceof TextSlot;
            return answers ? PlaceAnswer.of(situation, message, words) : new DialogCommand.AddDetail(words);
        }
        return problems().isAnger(words.text())
                ? new FollowUpCommand.Complain(ticket(), words)
                : FollowUpCommand.Comment.plain(ticket(), words);
    }

    /** The office's knowledge answers it if it can. */
    private Command question(Input.Words words) {
        if (!QuestionReader.hasFormOfQuestion(words.text()) && !NewMatter.isShort(words.text())) {
            return note(words);
        }
        List<AskedQuestion> asked = List.of(new AskedQuestion(words.text(), AskedQuestion.Topic.GENERAL));
        return subject instanceof Subject.OfReport report
                ? new GeneralCommand.AnswerQuestions(asked, "", report.asked().script())
                : new GeneralCommand.AnswerQuestions(asked, ticket().number(), "");
    }

    /** Returns whether words that were only added to the subject might be a matter of their own. */
    boolean mayBeOther(Decision decision) {
        String text = message.text();
        ProblemReader problems = problems();
        String script =
                subject instanceof Subject.OfTicket about ? about.ticket().script() : "";
        Optional<Script> problem = problems.problemIn(text).map(ProblemReader.Problem::script);
        if (NewMatter.isShort(text) && decision.commands().stream().anyMatch(command -> isTakenUp(command, problem))) {
            return false;
        }
        boolean otherKind = problem.filter(kind -> !kind.name().equals(script) && !kind.answersQuestions())
                .isPresent();
        return readings.labelled(label -> label.isReport() || label.verb() == Verb.ASK)
                                .total()
                        >= MAYBE_OTHER
                || (!(subject instanceof Subject.OfReport)
                        && (otherKind || (problems.isLengthyMatter(text) && !isCertain())));
    }

    /** A question about the job has got its answer, and the ticket's own problem has urged or raised it. */
    private static boolean isTakenUp(Command command, Optional<Script> problem) {
        if (command instanceof GeneralCommand.AnswerQuestions asked) {
            return asked.questions().stream().noneMatch(each -> each.topic() == AskedQuestion.Topic.GENERAL);
        }
        if (command instanceof FollowUpCommand.AskAbout asked) {
            return !asked.reply().equals("question");
        }
        return command instanceof FollowUpCommand about
                && !adds(about)
                && problem.stream()
                        .allMatch(kind -> kind.name().equals(about.ticket().script()));
    }

    private boolean isCertain() {
        return readings.best()
                .filter(best -> best.probability() >= NewMatter.CERTAIN)
                .isPresent();
    }

    /** Returns whether a decision only adds the words to their subject. */
    public static boolean onlyAdds(Decision decision) {
        return decision instanceof Decision.Execute
                && decision.commands().stream().allMatch(SubjectRule::adds);
    }

    /** Returns whether a decision leaves the words with their subject, also if it urges, raises or answers something for them. */
    public static boolean keepsWords(Decision decision) {
        return decision instanceof Decision.Execute
                && decision.commands().stream()
                        .allMatch(command -> adds(command)
                                || command instanceof FollowUpCommand.Urge
                                || command instanceof FollowUpCommand.RaisePriority
                                || command instanceof FollowUpCommand.AskAbout);
    }

    private static boolean adds(Command command) {
        return (command instanceof FollowUpCommand about
                        && (about instanceof FollowUpCommand.Comment
                                || !about.reply().equals("words"))
                        && ADDING.contains(about.reply()))
                || command instanceof DialogCommand.AddDetail
                || (command instanceof GeneralCommand.AnswerQuestions asked
                        && (asked.withReport() || !asked.ticket().isEmpty()))
                || FeatureSubject.isNote(command);
    }

    private static boolean asks(Command command) {
        return command instanceof GeneralCommand.AnswerQuestions || command instanceof FollowUpCommand.AskAbout;
    }

    private KnownTicket ticket() {
        return ((Subject.OfTicket) subject).ticket();
    }

    private ProblemReader problems() {
        return new ProblemReader(situation, message);
    }
}
