package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.AskedQuestion;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.clause.NewMatter;
import org.bandeng.interpreter.clause.Problems;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.CorrectionCommand;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.reading.PlaceAnswer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps words with the ticket or the unfinished report that is the {@link Subject}, whatever they were read as, unless there is
 * evidence of a {@link NewMatter}.
 */
record SubjectRule(
        Turn turn,
        Situation situation,
        Clause said,
        @Nullable Subject subject) {

    /** From this probability of a new matter on, the reply offers to register the words apart. */
    private static final double MAYBE_OTHER = 0.1;

    private static final int LONGEST_REMARK = 12;

    private static final Set<String> ADDING = Set.of("words", "detail", "complain", "question");

    SubjectRule(Turn turn) {
        this(turn, turn.situation(), turn.said(), turn.subject());
    }

    Decision apply() {
        Decision guessed = turn.decision();
        if (subject == null || subject instanceof Subject.OfFeature || isChosenCommand()) {
            return guessed;
        }
        // After the question what the matter is, the next words are it.
        if (asksWhatItIs()) {
            return guessed.only() instanceof FollowUpCommand.Comment && said.isReport()
                    ? guessed.withCommands(List.of(turn.reports().report(said.words())))
                    : guessed;
        }
        // Before any answer, a bare 打错了 can only mean the report itself.
        if (subject instanceof Subject.OfReport
                && said.onlyAdmitsMistake()
                && situation.dialog().stack().stream()
                        .allMatch(frame -> frame.answered().isEmpty())) {
            return new Decision.Confirm(List.of(), Confirmation.of(Confirmation.Kind.ABANDON, List.of(), said.text()));
        }
        Decision kept = guessed.flatMap(this::kept);
        // One note holds the whole message, so that the ticket has it as it was written.
        return kept.commands().size() > 1 && !asks(guessed) && !kept.equals(guessed) && kept.all(SubjectRule::adds)
                ? guessed.withCommands(List.of(asks(kept) ? question(said.words()) : note(said.words())))
                : kept;
    }

    private boolean asksWhatItIs() {
        return subject instanceof Subject.OfReport report
                && (report.asked().vague()
                        || situation.askingScript().filter(Script::isFallback).isPresent());
    }

    /** A language model has seen the story, so only its aside is left to this rule. */
    private boolean isChosenCommand() {
        return turn.isChosen() && !turn.isAside();
    }

    private Stream<Command> kept(Command command) {
        if (command instanceof DialogCommand.Start start && turn.startsReport(start) && !start.replaces()) {
            return withoutStaying(start);
        }
        if (command instanceof GeneralCommand.Ask ask && staysAsQuestion(ask.question())) {
            return Stream.of(question(ask.question()));
        }
        // 我是这里的业主 gives no address.
        if (command instanceof GeneralCommand.SetHome home
                && (home.words().place().places().isEmpty()
                        || home.words().place().wide())) {
            return Stream.of(note(home.words()));
        }
        return Stream.of(
                command.is(GeneralCommand.Unclear.class, GeneralCommand.Complain.class)
                                && (turn.isAside() || (isOwnOpenTalk() && !said.announcesMatter()))
                        ? note(said.words())
                        : command);
    }

    private boolean isOwnOpenTalk() {
        return subject instanceof Subject.OfTicket about
                && !about.ours()
                && about.ticket().isOpen();
    }

    /** Once one part has left the subject, the later ones are no longer next to it. */
    private Stream<Command> withoutStaying(DialogCommand.Start start) {
        List<Input.Words> requests = start.requests();
        List<Command> notes =
                requests.stream().takeWhile(this::stays).map(this::note).toList();
        if (notes.isEmpty()) {
            return Stream.of(start);
        }
        List<Input.Words> others = requests.subList(notes.size(), requests.size());
        return Stream.concat(
                notes.stream(), others.isEmpty() ? Stream.empty() : Stream.of(DialogCommand.Start.of(others, false)));
    }

    private boolean stays(Input.Words request) {
        double probability = turn.readings().ofReport();
        Clause words = said.read(request);
        NewMatter evidence = new NewMatter(words, request, probability);
        if (subject instanceof Subject.OfReport report) {
            OpenQuestion.OfDialog asked = report.asked();
            // The place that the bot has asked for is no other place.
            String place = NewMatter.placeIn(
                    asked.isForPlace() && !words.statesFault()
                            ? request
                            : said.read(asked.opening()).words());
            boolean answers = asked.isForPlace() && !words.announcesMatter() && !words.isShort();
            return (answers && !place.isEmpty() && place.equals(NewMatter.placeIn(request)))
                    || !evidence.leaves(new NewMatter.Earlier(asked.script(), asked.opening(), place, report.ours()));
        }
        return staysWith(about().ticket(), evidence);
    }

    private boolean staysWith(KnownTicket ticket, NewMatter evidence) {
        double probability = evidence.probability();
        String category = evidence.report().script();
        // Nobody comes for a note on a finished job, and an enquiry sends nobody.
        boolean unattended = !ticket.isOpen() || ticket.isEnquiry(situation.scripts());
        return !(unattended
                        && probability >= Thresholds.SURE
                        && !ticket.script().equals(category))
                && !(ticket.isFinished() && probability >= Thresholds.LIKELY)
                && (!evidence.leaves(
                                new NewMatter.Earlier(ticket.script(), ticket.words(), ticket.place(), about().ours()))
                        || isPartOfSameFault(evidence.words(), category, ticket));
    }

    /** 也 also adds a part of the same thing: 防火门关不上, then 闭门器也掉了. The pieces count as their joined text would. */
    private boolean isPartOfSameFault(Clause words, String category, KnownTicket ticket) {
        Clause report = said.read(ticket.words());
        return isOwnOpenTalk()
                && ticket.status() == KnownTicket.Status.DISPATCHED
                && words.has(Cue.TOO)
                && !words.announcesMatter()
                && !words.hasAddress()
                && situation.isScript(category, script -> Problems.shareSubject(report, words, script))
                && Problems.areOne(report.and(words));
    }

    /** The FAQ's script answers without an enquiry, and lets the next question go on with this one. */
    private boolean staysAsQuestion(Input.Words question) {
        // Nobody would answer on a finished ticket, and hours after our message a sure question is a new one.
        boolean apart = subject instanceof Subject.OfTicket about
                && (!about.ticket().isOpen()
                        || (about.ours()
                                && !about.ticket().isToldWithin(Subject.GAP)
                                && turn.readings().probabilityOf(Verb.ASK) >= Thresholds.SURE));
        return !apart
                && !said.announcesMatter()
                && situation.asked().isEmpty()
                && !said.read(question).hasFaqEntry();
    }

    /** Whether it cannot wait is left to the office's list. */
    private Command note(Input.Words guessed) {
        Input.Words words = guessed.forToday(false);
        if (subject instanceof Subject.OfReport report) {
            boolean answers = report.asked().isForPlace()
                    ? !words.place().places().isEmpty()
                    : report.asked().isForText();
            return answers ? PlaceAnswer.of(situation, turn.message(), words) : new DialogCommand.AddDetail(words);
        }
        return FollowUpCommand.Comment.plain(about().ticket(), words);
    }

    /** The office's knowledge answers it if it can. */
    private Command question(Input.Words words) {
        if (!said.read(words).isShort() && (!said.read(words).isQuestion() || !said.isChat())) {
            return note(words);
        }
        List<AskedQuestion> asked = List.of(new AskedQuestion(words.text(), AskedQuestion.Topic.GENERAL));
        return subject instanceof Subject.OfReport report
                ? new GeneralCommand.AnswerQuestions(asked, "", report.asked().script())
                : new GeneralCommand.AnswerQuestions(asked, about().ticket().number(), "");
    }

    /** Returns whether words that were only added to the subject might be a matter of their own. */
    boolean mayBeOther() {
        String script =
                subject instanceof Subject.OfTicket about ? about.ticket().script() : "";
        Optional<Script> problem = said.problem().map(Clause.Problem::script);
        if (said.isShort() && turn.decision().any(command -> isTakenUp(command, problem))) {
            return false;
        }
        boolean otherKind = problem.filter(kind -> !kind.name().equals(script) && !kind.answersQuestions())
                .isPresent();
        return turn.readings()
                                .labelled(label -> label.isReport() || label.verb() == Verb.ASK)
                                .total()
                        >= MAYBE_OTHER
                || (!(subject instanceof Subject.OfReport) && (otherKind || isLengthyMatter()));
    }

    /** Returns whether the words read like a report of their own. */
    boolean suggestsOther() {
        if (subject instanceof Subject.OfFeature feature && feature.question().isAboutTopic()) {
            // Most opinions resemble a report, and a mediation's receipt has a hint of its own.
            return (said.statesFault() || (said.hasAddress() && said.isReport()))
                    && !feature.question().isAboutMediation();
        }
        if (!(subject instanceof Subject.OfTicket about) || about.ours()) {
            return true;
        }
        double probability = turn.readings()
                .labelled(label -> label.isReport() || label.verb() == Verb.ASK)
                .total();
        // A story goes on in sentences of several clauses, so those need more evidence.
        boolean likely = said.parts().size() == 1
                ? probability >= MAYBE_OTHER
                : probability >= Thresholds.MAYBE_REPORT && hasClearTopic();
        return (likely && Problems.isUnlike(said, about.ticket().script())) || namesOtherFault();
    }

    /** Returns whether a few words say that something is broken which the subject's assignee may not look after. */
    boolean namesOtherFault() {
        return subject instanceof Subject.OfTicket about
                && said.isShort()
                && said.statesFault()
                && said.problem().filter(Clause.Problem::isConcrete).isPresent()
                && Problems.isUnlike(said, about.ticket().script());
    }

    private boolean hasClearTopic() {
        return (said.isChat() && said.sureCategory().isPresent())
                || said.problem()
                        .filter(problem -> problem.isConcrete()
                                && (said.isChat() || said.statesFault() || said.namesThing(problem.script())))
                        .isPresent();
    }

    /** Such words say more than a remark does, and would be a report, a complaint or a question by themselves. */
    private boolean isLengthyMatter() {
        return said.length() > LONGEST_REMARK
                && turn.readings()
                        .best()
                        .filter(best -> best.probability() >= NewMatter.CERTAIN)
                        .isEmpty()
                && said.probability(
                                label -> label.isReport() || label.verb() == Verb.ASK || label.verb() == Verb.COMPLAIN)
                        >= Thresholds.MAYBE_REPORT;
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

    static boolean keepsWords(Decision decision) {
        return decision instanceof Decision.Execute
                && decision.all(command -> adds(command)
                        || command.is(
                                GeneralCommand.PassOn.class,
                                CorrectionCommand.ReplaceCategory.class,
                                FollowUpCommand.Urge.class,
                                FollowUpCommand.RaisePriority.class,
                                FollowUpCommand.AskAbout.class));
    }

    static boolean adds(Command command) {
        return (command instanceof FollowUpCommand about
                        && (about instanceof FollowUpCommand.Comment
                                || !about.reply().equals("words"))
                        && ADDING.contains(about.reply()))
                || command instanceof DialogCommand.AddDetail
                || (command instanceof GeneralCommand.AnswerQuestions asked
                        && (asked.withReport() || !asked.ticket().isEmpty()))
                || (command instanceof GeneralCommand.Feature feature && feature.takesNote());
    }

    private static boolean asks(Decision decision) {
        return decision.has(GeneralCommand.AnswerQuestions.class, FollowUpCommand.AskAbout.class);
    }

    private Subject.OfTicket about() {
        return (Subject.OfTicket) Objects.requireNonNull(subject);
    }
}
