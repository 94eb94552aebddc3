package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.TopicAnswer;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.NewMatter;
import org.bandeng.interpreter.clause.QuestionReader;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.notification.ChatQuestion;

/**
 * Keeps words with the topic or mediation that is their subject. An opinion sounds like a report, so it takes more to leave a topic
 * than an announcement.
 */
record TopicSubject(Turn turn, Clause said, ChatQuestion asked) {

    /** Beside a topic, these guesses are about that topic. */
    private static final Set<String> OWN_FEATURES =
            Set.of("cannot-come", "topic-list", "topic-propose", "who-is-responsible");

    private static final Class<?>[] FITTING_ANY_SUBJECT = {
        GeneralCommand.Ask.class,
        GeneralCommand.AnswerQuestions.class,
        GeneralCommand.Unclear.class,
        GeneralCommand.Complain.class,
        GeneralCommand.ListTickets.class,
        FollowUpCommand.Comment.class,
        FollowUpCommand.AskAbout.class
    };

    static Turn apply(Turn turn) {
        if (isStatement(turn)) {
            // 先把水止住 is for the mediator, and needs no notice about outages.
            return turn.withAttempts(List.of());
        }
        if (turn.isExact() || turn.isAsked() || turn.withStaff() || turn.takesOffer() || mayBeDanger(turn)) {
            return turn;
        }
        return subjectOf(turn)
                .map(asked -> new TopicSubject(turn, turn.said(), asked).withAttempts())
                .orElseGet(() -> withEarlierTopic(turn));
    }

    private static boolean isStatement(Turn turn) {
        return turn.decision().only() instanceof GeneralCommand.AnswerFeature answer
                && answer.question().isAboutMediation();
    }

    private static boolean mayBeDanger(Turn turn) {
        return turn.situation().isInDanger()
                || turn.decision().has(EmergencyCommand.class)
                || turn.decision().asks(Confirmation.Kind.DANGER);
    }

    /** A party may write weeks later that the money has not come, so a mediation is the subject whenever nothing else is. */
    private static Optional<ChatQuestion> subjectOf(Turn turn) {
        if (turn.subject() instanceof Subject.OfFeature about) {
            return Optional.of(about.question()).filter(ChatQuestion::isAboutTopic);
        }
        if (turn.subject() != null) {
            return Optional.empty();
        }
        return turn.situation().questions().stream()
                .flatMap(open -> open instanceof OpenQuestion.OfFeature of ? Stream.of(of.question()) : Stream.empty())
                .filter(ChatQuestion::isAboutMediation)
                .findFirst()
                .or(() -> unanswered(turn));
    }

    /** Many read an invitation or a decision days later. */
    private static Optional<ChatQuestion> unanswered(Turn turn) {
        return Optional.ofNullable(turn.situation().latest())
                .filter(Situation.Latest::ours)
                .map(Situation.Latest::question)
                .filter(ChatQuestion::isAboutTopic)
                .filter(asked -> new TopicAnswer(asked, turn.said().text()).isOnTopic()
                        || (turn.said().isQuestion() && !QuestionReader.namesSomething(turn.said())));
    }

    /** A topic lasts for weeks, so a question that the office has no answer to may be about one. */
    private static Turn withEarlierTopic(Turn turn) {
        Clause said = turn.said();
        boolean fitsSubject = turn.subject() instanceof Subject.OfTicket about
                ? turn.namesThingOf(said, about.ticket())
                : turn.subject() != null;
        return said.isQuestion()
                        && !fitsSubject
                        && !said.statesFault()
                        && QuestionReader.namesSomething(said)
                        && turn.decision() instanceof Decision.Execute
                        && turn.decision().all(command -> command.is(FITTING_ANY_SUBJECT) || turn.startsReport(command))
                        && !QuestionReader.isKnown(said)
                ? turn.attempting(List.of(Decision.of(new GeneralCommand.Feature(
                        GeneralCommand.Feature.EARLIER_TOPIC,
                        GeneralCommand.Feature.Trigger.LEARNED,
                        0,
                        said.text(),
                        "",
                        ""))))
                : turn;
    }

    private Turn withAttempts() {
        if (isOtherProblem() || isOtherRequest() || !stays(turn.decision().meant())) {
            return turn;
        }
        boolean asks = said.isQuestion() && turn.first();
        return turn.attempting(Stream.of(
                        Optional.<Command>of(toFeature(GeneralCommand.Feature.QUESTION))
                                .filter(any -> asks && isOnTopic()),
                        Optional.<Command>of(new GeneralCommand.AnswerIfKnown(said.text()))
                                .filter(any -> asks && QuestionReader.namesSomething(said)),
                        Optional.<Command>of(toFeature(GeneralCommand.Feature.NOTE)))
                .flatMap(Optional::stream)
                .map(Decision::of)
                .toList());
    }

    /** 老年证怎么办 names something that the office has a script for, and the topic does not. */
    private boolean isOtherRequest() {
        return !isOnTopic()
                && said.sureCategory()
                        .filter(script -> script.answersQuestions() && said.namesThing(script))
                        .isPresent();
    }

    private Command toFeature(String ending) {
        return GeneralCommand.Feature.about(asked, ending, said.text());
    }

    private boolean stays(Decision usual) {
        if (turn.message().namedTicket(turn.situation()).isPresent()
                || new QuestionReader(turn.situation(), said)
                        .read().stream().anyMatch(question -> question.topic().isAboutOffice())) {
            return false;
        }
        return usual instanceof Decision.Confirm ? isOnTopic() || !isSure() : usual.all(this::stays);
    }

    private boolean stays(Command command) {
        if (command instanceof GeneralCommand.AnswerFeature || command instanceof GeneralCommand.RequestPerson) {
            return false;
        }
        if (command instanceof GeneralCommand.Feature feature) {
            return feature.takesNote() || OWN_FEATURES.contains(feature.name()) || !isSure();
        }
        if (isOnTopic()) {
            return true;
        }
        if (turn.isSmallTalk(command)) {
            // 行吧，就这么着 ends a chat, but it may also be the answer.
            return !said.isShort() || mayBeAnswer(command);
        }
        if (command instanceof FollowUpCommand about && turn.namesThingOf(said, about.ticket())) {
            return false;
        }
        return !mayCallForHelp()
                && (command.is(FITTING_ANY_SUBJECT) || command instanceof DialogCommand.Start || !isSure());
    }

    private boolean mayBeAnswer(Command smallTalk) {
        boolean awaited = !asked.followUp() && !asked.continuous() && asked.type() != ChatQuestion.Type.NONE;
        return awaited
                && (asked.isAboutMediation()
                        || turn.starts(smallTalk, script -> script.name().equals("thanks")));
    }

    /** One convenor may not look for hours, so such words go to all staff, with the numbers to call. */
    private boolean mayCallForHelp() {
        return turn.message().mayTellOfHarm()
                && !asked.isAboutMediation()
                && turn.decision().has(GeneralCommand.Unclear.class);
    }

    /** Returns whether the words report something that a repairer must hear of, whatever is being discussed. */
    boolean isOtherProblem() {
        if (!said.mayBeReport()) {
            return false;
        }
        TopicAnswer answer = new TopicAnswer(asked, said.text());
        boolean otherThing = said.problem()
                .map(Clause.Problem::script)
                .filter(script ->
                        said.namesThing(script) && !said.read(answer.matter()).namesThing(script))
                .isPresent();
        // The slide on the square shares only a place with the benches there, and 铁门 only a character with 铁椅.
        boolean named = answer.namesOption()
                || answer.without(said.hasAddress() ? NewMatter.placeIn(said.words()) : "")
                        .namesMatter();
        boolean argued = answer.isOnTopic() && said.parts().size() > 1 && !otherThing && !said.hasAddress();
        return (named || argued) ? isReportOnTopic(otherThing) : isReportOffTopic(otherThing);
    }

    private boolean isReportOnTopic(boolean otherThing) {
        boolean pressing = said.today().isPresent();
        boolean fault = said.statesFault() || pressing;
        return !said.isPastOrSupposed()
                && (namesOtherPlace()
                        ? fault || otherThing
                        : (fault && otherThing) || (pressing && said.statesFault() && !asked.isAboutMediation()));
    }

    private boolean isReportOffTopic(boolean otherThing) {
        boolean plain = said.statesFault()
                || turn.message().mayTellOfHarm()
                || (said.probability(Label::isReport) >= NewMatter.CERTAIN
                        && said.sureCategory().isPresent());
        return said.today().isPresent()
                || (said.isReport() && (otherThing || said.announcesMatter() || said.hasAddress()))
                || (said.isSureReport() && plain && !asked.isAboutMediation());
    }

    private boolean namesOtherPlace() {
        return said.hasAddress()
                && !said.place().wide()
                && !said.read(new TopicAnswer(asked, said.text()).matter())
                        .place()
                        .places()
                        .containsAll(said.place().places());
    }

    private boolean isOnTopic() {
        return new TopicAnswer(asked, said.text()).isOnTopic();
    }

    private boolean isSure() {
        return turn.readings()
                .best()
                .filter(best -> best.probability() >= Thresholds.IN_STORY)
                .isPresent();
    }
}
