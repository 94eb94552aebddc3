package org.bandeng.interpreter.policy;

import java.util.List;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.Departure;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.notification.ChatQuestion;

/** Asks somebody who seems to have left the community whether that is so. Other matters in their message take their course. */
record MoveAwayRule(Turn turn, Situation situation, Decision decision) {

    static Turn apply(Turn turn) {
        MoveAwayRule rule = new MoveAwayRule(turn, turn.situation(), turn.decision());
        Departure departure = new Departure(turn.said());
        if (!rule.suffices(departure.evidence()) || rule.hasOtherOwner()) {
            return turn;
        }
        return departure
                .rest()
                .map(rule::askBeside)
                .orElseGet(() -> rule.ask(rule.decision.commands().stream()
                        .filter(MoveAwayRule::isPersonal)
                        .toList()));
    }

    private boolean suffices(Departure.Evidence evidence) {
        return switch (evidence) {
            case NONE -> false;
            case ELSEWHERE -> isAboutHome();
            // Beside a ticket, it is more likely the clutter that is gone.
            case NO_SUBJECT ->
                isAboutHome()
                        || (!situation.sender().staff()
                                && !turn.isAsked()
                                && !turn.withStaff()
                                && !decision.has(GeneralCommand.AnswerFeature.class)
                                && !(turn.subject() instanceof Subject.OfTicket)
                                && !decision.asks(Confirmation.Kind.SOLVED));
            case STATED -> true;
        };
    }

    private boolean isAboutHome() {
        return situation.isAskedBy("address")
                || turn.readings()
                        .best()
                        .filter(best -> new Decision.Execute(best.commands())
                                .any(command -> command instanceof GeneralCommand.SetHome || stopsNotices(command)))
                        .isPresent();
    }

    /** Danger comes first, a colleague carries things off, and minutes and statements may hold any words. */
    private boolean hasOtherOwner() {
        return turn.subjects().isTaken()
                || decision.has(EmergencyCommand.class, GeneralCommand.Work.class)
                || decision.asks(Confirmation.Kind.DANGER, Confirmation.Kind.STILL_DANGER, Confirmation.Kind.WORK)
                || decision.each(GeneralCommand.AnswerFeature.class)
                        .map(answer -> answer.question().type())
                        .anyMatch(List.of(ChatQuestion.Type.DICTATION, ChatQuestion.Type.STATEMENTS)::contains);
    }

    /** A resident can answer only one question, so one about a ticket stays. Words that no command takes reach a person. */
    private Turn askBeside(Clause rest) {
        if (!(decision instanceof Decision.Execute)) {
            return turn;
        }
        List<Command> kept = decision.commands().stream()
                .filter(command -> serves(command, rest))
                .toList();
        return ask(kept.isEmpty() ? List.of(new GeneralCommand.PassOn("move-away-passed-on")) : kept);
    }

    private boolean serves(Command command, Clause rest) {
        if (command.is(GeneralCommand.SetHome.class, GeneralCommand.PassOn.class)
                || stopsNotices(command)
                || turn.isSmallTalk(command)) {
            return false;
        }
        if (command instanceof DialogCommand && !turn.startsReport(command) && turn.isAsked()) {
            return !situation.isAskedBy("address");
        }
        return isPersonal(command)
                || command.is(
                        FollowUpCommand.class,
                        GeneralCommand.Inform.class,
                        GeneralCommand.Feature.class,
                        GeneralCommand.AnswerFeature.class)
                || rest.isQuestion()
                || rest.statesFault()
                || rest.problem().filter(Clause.Problem::isConcrete).isPresent();
    }

    private static boolean isPersonal(Command command) {
        return command.is(
                GeneralCommand.RequestPerson.class,
                GeneralCommand.SetContact.class,
                GeneralCommand.MessageToStaff.class);
    }

    private static boolean stopsNotices(Command command) {
        return command instanceof GeneralCommand.Feature feature
                && feature.name().equals("announcement-stop");
    }

    private Turn ask(List<Command> before) {
        Confirmation question = Confirmation.of(
                Confirmation.Kind.MOVE_AWAY, List.of(), turn.said().text());
        return turn.withAttempts(List.of()).withDecision(new Decision.Confirm(before, question));
    }
}
