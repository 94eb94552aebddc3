package org.bandeng.interpreter.policy;

import java.util.List;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.reading.AnswerBuilder;
import org.bandeng.nlu.danger.Triage;

/** The last rule: no guess lowers an alarm, drops it before it has a ticket, or takes words away from it. */
record AlarmGuard(Turn turn, Situation situation, Decision decision) {

    /** An attempt would run instead of the decision, so it stays only if the guard has nothing against either. */
    static Turn apply(Turn turn) {
        Decision guarded = new AlarmGuard(turn, turn.situation(), turn.decision()).guarded();
        List<Decision> attempts = turn.attempts().stream()
                .filter(attempt -> guarded.equals(turn.decision())
                        && attempt.equals(new AlarmGuard(turn, turn.situation(), attempt).guarded()))
                .toList();
        return turn.withAttempts(attempts).withDecision(guarded);
    }

    private Decision guarded() {
        if (decision.has(EmergencyCommand.RaiseAlarm.class)) {
            return decision;
        }
        return situation
                .unregisteredAlarm(turn.message().analyses())
                .map(this::registering)
                .or(() -> situation.openAlarm().map(alarm -> new OpenAlarm(turn, alarm).applyTo(decision)))
                .orElse(decision);
    }

    /** An emergency whose place is ambiguous has no ticket until the question is answered or skipped. */
    private Decision registering(Triage triage) {
        boolean runs = decision.any(command -> AlarmSubject.cancels(command, situation))
                ? turn.isExact() && !triage.isPersonal() && triage.casualty() == Triage.Casualty.NONE
                : turn.isExact() || decision.has(DialogCommand.Answer.class);
        Input.Words words = turn.said().words();
        return runs
                ? decision
                : Decision.of(
                        words.place().named()
                                ? new AnswerBuilder(situation, turn.message()).toDialog(words)
                                : new DialogCommand.Skip(words));
    }
}
