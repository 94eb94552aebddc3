package org.bandeng.interpreter.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.AskedQuestion;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.TopicAnswer;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.clause.QuestionReader;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.reading.PlaceAnswer;
import org.bandeng.notification.ChatQuestion;

/**
 * Leaves words with their {@link Subject}, whatever they were read as, unless there is evidence of another matter. A question is
 * answered if the subject or the office knows the answer, and the rest becomes a note.
 */
record SubjectRule(Turn turn, Situation situation, Clause said, Decision decision) {

    Turn apply() {
        Turn noted = turn.withDecision(onTicketOrReport());
        return noted.attempting(noted.as(SubjectRule::new).attempts());
    }

    private Decision onTicketOrReport() {
        Subject subject = turn.subject();
        // A language model has seen the story, so only its aside is left to this rule.
        if (subject == null || subject instanceof Subject.OfFeature || (turn.isChosen() && !turn.isAside())) {
            return decision;
        }
        // After the question what the matter is, the next words are it.
        if (asksWhatItIs()) {
            return decision.only() instanceof FollowUpCommand.Comment && said.isReport()
                    ? decision.withCommands(List.of(turn.reports().report(said.words())))
                    : decision;
        }
        if (takesReportBack()) {
            return new Decision.Confirm(List.of(), Confirmation.of(Confirmation.Kind.ABANDON, List.of(), said.text()));
        }
        if (meantOpinion()) {
            return new Decision.Confirm(
                    List.of(),
                    Confirmation.of(
                            Confirmation.Kind.WITHDRAW, List.of(about().ticket().number()), said.text()));
        }
        TicketEvidence evidence = new TicketEvidence(turn, situation, said, subject);
        Decision kept = decision.flatMap(command -> kept(command, evidence));
        // One note holds the whole message, so that the ticket has it as it was written.
        return kept.commands().size() > 1 && !asks(decision) && !kept.equals(decision) && kept.all(Command::addsWords)
                ? decision.withCommands(List.of(asks(kept) ? question(said.words()) : note(said.words())))
                : kept;
    }

    /** Before any answer, a bare 打错了 can only mean the report itself. */
    private boolean takesReportBack() {
        return turn.subject() instanceof Subject.OfReport
                && said.onlyAdmitsMistake()
                && situation.dialog().stack().stream()
                        .allMatch(frame -> frame.answered().isEmpty());
    }

    /** Beside a topic, 我不是要投诉 says that the report just made was an opinion. */
    private boolean meantOpinion() {
        return turn.subject() instanceof Subject.OfTicket about
                && about.ticket().isOwn()
                && about.ticket().isOpen()
                && situation
                        .featureQuestions()
                        .anyMatch(asked -> asked.question().isAboutTopic())
                && said.denied().anyMatch(denied -> denied.has(Cue.COMPLAINT))
                && !said.statesFault();
    }

    private boolean asksWhatItIs() {
        return turn.subject() instanceof Subject.OfReport report
                && (report.asked().vague()
                        || situation.askingScript().filter(Script::isFallback).isPresent());
    }

    private Stream<Command> kept(Command command, TicketEvidence evidence) {
        if (command instanceof DialogCommand.Start start && turn.startsReport(start) && !start.replaces()) {
            return withoutStaying(start, evidence);
        }
        if (command instanceof GeneralCommand.Ask ask && evidence.staysAsQuestion(ask.question())) {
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
                                && (turn.isAside() || (evidence.isOwnOpenTalk() && !said.announcesMatter()))
                        ? note(said.words())
                        : command);
    }

    /** Once one part has left the subject, the later ones are no longer next to it. */
    private Stream<Command> withoutStaying(DialogCommand.Start start, TicketEvidence evidence) {
        List<Input.Words> requests = start.requests();
        List<Command> notes =
                requests.stream().takeWhile(evidence::stays).map(this::note).toList();
        if (notes.isEmpty()) {
            return Stream.of(start);
        }
        List<Input.Words> others = requests.subList(notes.size(), requests.size());
        return Stream.concat(
                notes.stream(), others.isEmpty() ? Stream.empty() : Stream.of(DialogCommand.Start.of(others, false)));
    }

    /** Whether it cannot wait is left to the office's list. */
    private Command note(Input.Words guessed) {
        Input.Words words = guessed.forToday(false);
        if (turn.subject() instanceof Subject.OfReport report) {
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
        return turn.subject() instanceof Subject.OfReport report
                ? new GeneralCommand.AnswerQuestions(asked, "", report.asked().script())
                : new GeneralCommand.AnswerQuestions(asked, about().ticket().number(), "");
    }

    /** A feature may decline a question or a note. So these are only attempted, and the decision stays behind them. */
    List<Decision> attempts() {
        if (turn.takesOffer()
                || isChosenMatter()
                || (turn.message().isEnglish() && turn.message().mayTellOfHarm())) {
            return List.of();
        }
        if (turn.subject() instanceof Subject.OfFeature about && about.kind() == Subject.Kind.FEATURE) {
            // 要钱吗 is about the subject, and not about what a repair costs.
            return new FeatureEvidence(turn, said, about).stays(decision)
                    ? toFeature(about.question(), said.isQuestion(), decision.all(FeatureEvidence::asks))
                    : List.of();
        }
        return turn.isAsked() || turn.withStaff() || mayBeDanger()
                ? List.of()
                : topic().map(this::toTopic).orElseGet(this::toEarlierTopic);
    }

    /** A language model has no command for a note to a feature, but its report, or its words about a ticket, are none. */
    private boolean isChosenMatter() {
        return turn.isChosen()
                && turn.readings().best().stream()
                        .flatMap(best -> best.commands().stream())
                        .anyMatch(command -> turn.startsReport(command) || command instanceof FollowUpCommand);
    }

    private List<Decision> toTopic(ChatQuestion asked) {
        TopicEvidence evidence = new TopicEvidence(turn, said, asked);
        boolean asks = said.isQuestion() && turn.first();
        return evidence.stays(decision.meant()) ? toFeature(asked, asks && evidence.isOnTopic(), asks) : List.of();
    }

    private List<Decision> toFeature(ChatQuestion asked, boolean asksFeature, boolean asksOffice) {
        if (new QuestionReader(situation, said)
                .read().stream().anyMatch(each -> each.topic().isAboutOffice())) {
            return List.of();
        }
        List<Decision> attempts = new ArrayList<>();
        if (asksFeature) {
            attempts.add(
                    Decision.of(GeneralCommand.Feature.about(asked, GeneralCommand.Feature.QUESTION, said.text())));
        }
        if (asksOffice && QuestionReader.namesSomething(said)) {
            attempts.add(Decision.of(new GeneralCommand.AnswerIfKnown(said.text())));
        }
        attempts.add(Decision.of(GeneralCommand.Feature.about(asked, GeneralCommand.Feature.NOTE, said.text())));
        return List.copyOf(attempts);
    }

    private boolean mayBeDanger() {
        return situation.isInDanger()
                || decision.has(EmergencyCommand.class)
                || decision.asks(Confirmation.Kind.DANGER);
    }

    /** A party may write weeks later that the money has not come, so a mediation is the subject whenever nothing else is. */
    private Optional<ChatQuestion> topic() {
        if (turn.subject() != null) {
            return turn.subject() instanceof Subject.OfFeature about ? Optional.of(about.question()) : Optional.empty();
        }
        return situation
                .featureQuestions()
                .map(OpenQuestion.OfFeature::question)
                .filter(ChatQuestion::isAboutMediation)
                .findFirst()
                .or(this::unansweredTopic);
    }

    /** Many read an invitation or a decision days later. */
    private Optional<ChatQuestion> unansweredTopic() {
        return Optional.ofNullable(situation.latest())
                .filter(Situation.Latest::ours)
                .map(Situation.Latest::question)
                .filter(ChatQuestion::isAboutTopic)
                .filter(asked -> new TopicAnswer(asked, said.text()).isOnTopic()
                        || (said.isQuestion() && !QuestionReader.namesSomething(said)));
    }

    /** A topic lasts for weeks, so a question that the office has no answer to may be about one. */
    private List<Decision> toEarlierTopic() {
        boolean fitsSubject = turn.subject() instanceof Subject.OfTicket about
                ? turn.namesThingOf(said, about.ticket())
                : turn.subject() != null;
        return said.isQuestion()
                        && !fitsSubject
                        && !said.statesFault()
                        && QuestionReader.namesSomething(said)
                        && decision instanceof Decision.Execute
                        && decision.all(
                                command -> command.is(TopicEvidence.FITTING_ANY_SUBJECT) || turn.startsReport(command))
                        && !QuestionReader.isKnown(said)
                ? List.of(Decision.of(new GeneralCommand.Feature(
                        GeneralCommand.Feature.EARLIER_TOPIC, GeneralCommand.Feature.Trigger.LEARNED, said.text())))
                : List.of();
    }

    private static boolean asks(Decision decision) {
        return decision.has(GeneralCommand.AnswerQuestions.class, FollowUpCommand.AskAbout.class);
    }

    private Subject.OfTicket about() {
        return (Subject.OfTicket) Objects.requireNonNull(turn.subject());
    }
}
