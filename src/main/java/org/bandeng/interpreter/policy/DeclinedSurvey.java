package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Verdict;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/** Takes a resident's word that they do not want to rate, and keeps the chat from asking them again. */
record DeclinedSurvey(Turn turn, Situation situation, Clause said, Decision decision) {

    Decision apply() {
        List<KnownTicket> asked = situation.reported().stream()
                .filter(ticket -> ticket.surveyed() != null || ticket.rated())
                .toList();
        if (asked.isEmpty() || decision.has(EmergencyCommand.class) || decision.asks(Confirmation.Kind.DANGER)) {
            return decision;
        }
        Command decline = new GeneralCommand.DeclineSurvey(
                asked.stream().map(KnownTicket::number).toList());
        if (optsOut()) {
            return decision.withLast(decline);
        }
        Verdict verdict = new Verdict(said);
        // 不用问了，肯定5分 answers the survey.
        boolean declines = verdict.declinesRating()
                && answersSurvey(asked)
                && decision.each(FollowUpCommand.Rate.class).noneMatch(rate -> rate.stated() && rate.score() > 0);
        if (cancels()
                || (declines && verdict.onlyDeclinesRating() && !decision.has(GeneralCommand.RequestPerson.class))) {
            return Decision.of(decline);
        }
        return declines ? before(decline, withReader(withoutQuestion(true))) : withoutQuestion(false);
    }

    /** Nobody reads a note on a finished ticket, and the reason for a refusal may be a fault: 先把门修好再说. */
    private Decision withReader(Decision rest) {
        return rest.onlyAdds()
                        && !rest.has(GeneralCommand.PassOn.class)
                        && !turn.withStaff()
                        && said.parts().stream().anyMatch(Clause::mayBeReport)
                ? rest.withLast(RemarkRule.AS_REQUEST)
                : rest;
    }

    /** The question which ticket the rest of the message is about stays. */
    private static Decision before(Command decline, Decision rest) {
        Decision both = rest.withFirst(decline);
        return rest instanceof Decision.Clarify which
                ? new Decision.Clarify(both.commands(), which.command(), which.tickets())
                : both;
    }

    /** Beside another question, 别再问了 is about that. */
    private boolean answersSurvey(List<KnownTicket> asked) {
        boolean otherQuestion = (turn.isAsked() && !situation.isAskedBy("survey"))
                || situation.confirmation().isPresent()
                || situation.sender().clerkSinceSurvey()
                || turn.subjects().isTaken();
        return !otherQuestion
                && (turn.subject() == null
                        || (turn.subject() instanceof Subject.OfTicket about && asked.contains(about.ticket())));
    }

    private boolean optsOut() {
        return turn.isExact()
                && decision.each(GeneralCommand.Feature.class)
                        .anyMatch(feature -> feature.name().equals("announcement-stop"))
                && !situation.surveyed().isEmpty();
    }

    /** Right after the survey, there is nothing else to cancel or to skip. */
    private boolean cancels() {
        Command only = decision.only();
        return turn.subject() instanceof Subject.OfTicket about
                && about.ticket().awaitsVerdict()
                && answersSurvey(List.of(about.ticket()))
                && !situation.isAsking(OpenQuestion.OfDialog::isForText)
                && (new Verdict(said).skips()
                        || (turn.isExact()
                                && (only instanceof DialogCommand.Cancel
                                        || turn.starts(only, script -> script.isForEvent("cancel")))));
    }

    /** Words that would lead to the question for a score are only noted, unless they ask for it. */
    private Decision withoutQuestion(boolean declinesNow) {
        if (!declinesNow && new Verdict(said).asksToRate()) {
            return decision;
        }
        return decision.flatMap(command -> {
            if (declinesNow && command.is(DialogCommand.RepeatQuestion.class, DialogCommand.Skip.class)) {
                return Stream.empty();
            }
            return Stream.of(
                    command instanceof FollowUpCommand about
                                    && asksForScore(about, declinesNow)
                                    && (declinesNow || about.ticket().declined())
                            ? new FollowUpCommand.Comment(about.ticket(), "detail", about.words())
                            : command);
        });
    }

    /** Beside a refusal to rate, a guessed score is none. */
    private static boolean asksForScore(FollowUpCommand command, boolean declinesNow) {
        return command instanceof FollowUpCommand.Rate rate
                ? rate.score() == 0 || (declinesNow && !rate.stated())
                : command instanceof FollowUpCommand.Fixed && command.ticket().isFinished();
    }
}
