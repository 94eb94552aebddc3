package org.bandeng.interpreter.policy;

import java.util.Set;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.TopicAnswer;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.NewMatter;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.notification.ChatQuestion;

/** Tells whether words stay with a topic or a mediation. An opinion sounds like a report, so it takes more to leave these. */
record TopicEvidence(Turn turn, Clause said, ChatQuestion asked) {

    /** Beside a topic, these guesses are about that topic. */
    private static final Set<String> OWN_FEATURES =
            Set.of("cannot-come", "topic-list", "topic-propose", "who-is-responsible");

    static final Class<?>[] FITTING_ANY_SUBJECT = {
        GeneralCommand.Ask.class,
        GeneralCommand.AnswerQuestions.class,
        GeneralCommand.Unclear.class,
        GeneralCommand.Complain.class,
        GeneralCommand.ListTickets.class,
        FollowUpCommand.Comment.class,
        FollowUpCommand.AskAbout.class
    };

    boolean stays(Decision usual) {
        return !isOtherProblem()
                && !isOtherRequest()
                && turn.message().namedTicket(turn.situation()).isEmpty()
                && (usual instanceof Decision.Confirm ? isOnTopic() || !isSure() : usual.all(this::stays));
    }

    /** 老年证怎么办 names something that the office has a script for, and the topic does not. */
    private boolean isOtherRequest() {
        return !isOnTopic()
                && said.sureCategory()
                        .filter(script -> script.answersQuestions() && said.namesThing(script))
                        .isPresent();
    }

    private boolean stays(Command command) {
        if (command instanceof GeneralCommand.AnswerFeature || command instanceof GeneralCommand.RequestPerson) {
            return false;
        }
        if (command instanceof GeneralCommand.Feature feature) {
            return feature.addsWords() || OWN_FEATURES.contains(feature.name()) || !isSure();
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
        if (!said.mayBeReport() || new InvitationEvidence(said, asked).reportsNothing()) {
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

    boolean isOnTopic() {
        return new TopicAnswer(asked, said.text()).isOnTopic();
    }

    private boolean isSure() {
        return turn.readings()
                .best()
                .filter(best -> best.probability() >= Thresholds.IN_STORY)
                .isPresent();
    }
}
