package org.bandeng.interpreter.policy;

import java.util.Optional;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.AskedQuestion;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.NewMatter;
import org.bandeng.interpreter.clause.Problems;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.reading.Interpretation;
import org.jspecify.annotations.Nullable;

/** Tells whether words that have stayed with their subject might be a matter of their own, so that 另一件事 is offered. */
record OtherMatterHint(Turn turn, Clause said, @Nullable Subject subject) {

    /** From this probability of a new matter on, the reply offers to register the words apart. */
    private static final double MAYBE_OTHER = 0.1;

    private static final int LONGEST_REMARK = 12;

    OtherMatterHint(Turn turn) {
        this(turn, turn.said(), turn.subject());
    }

    /** Returns whether words that were only added to the subject might be a matter of their own. */
    boolean mayBeOther() {
        if (subject == null || Interpretation.isSettledBy(turn.readings().all())) {
            return false;
        }
        String script =
                subject instanceof Subject.OfTicket about ? about.ticket().script() : "";
        Optional<Script> problem = said.problem().map(Clause.Problem::script);
        if (said.isShort() && turn.decision().any(command -> isTakenUp(command, problem))) {
            return false;
        }
        boolean otherKind = problem.filter(kind -> !kind.name().equals(script) && !kind.answersQuestions())
                .isPresent();
        return ofMatter() >= MAYBE_OTHER
                || (!(subject instanceof Subject.OfReport) && (otherKind || isLengthyMatter()));
    }

    /** Returns whether the words read like a report of their own. */
    boolean suggestsOther() {
        if (subject instanceof Subject.OfFeature feature && feature.question().isAboutTopic()) {
            // Most opinions resemble a report, and a mediation's receipt has a hint of its own.
            return (said.statesFault() || ((said.hasAddress() || said.isQuestion()) && said.isReport()))
                    && !feature.question().isAboutMediation();
        }
        if (!(subject instanceof Subject.OfTicket about)
                || about.ours()
                || about.ticket().surveyed() != null
                || turn.situation().isAskedBy("survey")) {
            return true;
        }
        double probability = ofMatter();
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
                && !about.addsWords()
                && problem.stream()
                        .allMatch(kind -> kind.name().equals(about.ticket().script()));
    }

    private double ofMatter() {
        return turn.readings()
                .labelled(label -> label.isReport() || label.verb() == Verb.ASK)
                .total();
    }
}
