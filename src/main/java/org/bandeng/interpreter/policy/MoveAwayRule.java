package org.bandeng.interpreter.policy;

import java.util.List;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.Thresholds;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Cue;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.CorrectionCommand;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;

/** Asks somebody who seems to have left the community whether that is so. Other matters in their message take their course. */
record MoveAwayRule(Turn turn, Situation situation, Clause said, Decision decision) {

    Turn apply() {
        // A resident can answer only one question, so one about danger or a ticket stays.
        if (!(decision instanceof Decision.Execute) || hasOtherOwner() || !seemsGone() || statesFact()) {
            return turn;
        }
        Confirmation question = Confirmation.of(Confirmation.Kind.MOVE_AWAY, List.of(), said.text());
        return turn.withAttempts(List.of()).withDecision(new Decision.Confirm(otherMatters(), question));
    }

    /** Beside a ticket, 搬走了 is more likely about the clutter, so the model decides unless the phrase names its writer. */
    private boolean seemsGone() {
        boolean idle = (turn.subject() == null || turn.subject() instanceof Subject.OfFeature)
                && !turn.withStaff()
                && !situation.sender().staff();
        boolean ofSelf =
                said.has(Cue.MYSELF) && !turn.withStaff() && !situation.sender().staff();
        return (ofSelf && said.isListed("move-away"))
                || (idle
                        && (said.isListed("move-away")
                                || (turn.isGuess() && said.probability(Label::isMoveAway) >= Thresholds.LIKELY)))
                || turn.readings().shareOf(Label::isMoveAway) >= Thresholds.LIKELY;
    }

    /** Danger comes first, a colleague carries things off, and minutes and statements may hold any words. */
    private boolean hasOtherOwner() {
        return turn.subjects().isTaken()
                || decision.has(EmergencyCommand.class, GeneralCommand.Work.class)
                || decision.each(GeneralCommand.AnswerFeature.class)
                        .anyMatch(answer -> answer.question().continuous());
    }

    /** The decision has a fact for a ticket, such as a place or a reason for haste, and the words by themselves tell of no move. */
    private boolean statesFact() {
        return !hasSeveralParts()
                && said.probability(Label::isMoveAway) < Thresholds.LIKELY
                && (decision.has(
                                FollowUpCommand.Relocate.class,
                                FollowUpCommand.Merge.class,
                                FollowUpCommand.Urge.class,
                                FollowUpCommand.RaisePriority.class,
                                CorrectionCommand.NoteParking.class,
                                DialogCommand.Correct.class)
                        || decision.each(DialogCommand.Answer.class)
                                .anyMatch(answer -> situation.hasDraft()
                                        && answer.words().place().isOne()));
    }

    private boolean hasSeveralParts() {
        return turn.readings().best().filter(best -> best.labels().size() > 1).isPresent();
    }

    /** Words that may say more, but have no command of their own, reach a person. */
    private List<Command> otherMatters() {
        boolean saysMore = said.isQuestion() || said.statesFault() || !said.isChat();
        List<Command> kept = decision.commands().stream()
                .filter(command -> isPersonal(command) || ((hasSeveralParts() || saysMore) && !isAboutMove(command)))
                .toList();
        return kept.isEmpty() && (saysMore || !said.parts().stream().allMatch(MoveAwayRule::onlyTakesLeave))
                ? List.of(new GeneralCommand.PassOn("move-away-passed-on"))
                : kept;
    }

    private static boolean onlyTakesLeave(Clause part) {
        return part.probability(label -> label.isMoveAway()
                        || label.isSmallTalk()
                        || label.isSalutation()
                        || label.kind().equals("announcement-stop"))
                >= Thresholds.LIKELY;
    }

    private boolean isAboutMove(Command command) {
        return command.is(GeneralCommand.Unclear.class, GeneralCommand.SetHome.class, GeneralCommand.PassOn.class)
                || turn.isSmallTalk(command)
                || (command instanceof DialogCommand && situation.isAskedBy("address") && !turn.startsReport(command))
                || (command instanceof GeneralCommand.Feature feature
                        && feature.name().equals("announcement-stop"));
    }

    private static boolean isPersonal(Command command) {
        return command.is(
                GeneralCommand.RequestPerson.class,
                GeneralCommand.SetContact.class,
                GeneralCommand.MessageToStaff.class);
    }
}
