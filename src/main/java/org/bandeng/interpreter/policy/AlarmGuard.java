package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.Optional;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.Confirmation;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.nlu.danger.AlarmDenial;
import org.bandeng.nlu.danger.Helpline;

/**
 * The last step of {@link CommandPolicy}: no guess lowers an alarm or drops it before it has a ticket.
 *
 * @param exact whether the decision comes from exact words
 */
record AlarmGuard(Situation situation, Message message, boolean exact) {

    Decision applyTo(Decision decision) {
        return situation
                .guardedAlarm(message.text(), message.analyses())
                .map(ticket -> new SupportRules(situation, message, ticket, exact).applyTo(decision))
                .or(() -> askBeforeLowering(decision))
                .or(() -> askAfterDenial(decision))
                .or(() -> registerInsteadOfCancelling(decision))
                .orElse(decision);
    }

    private Optional<Decision> askBeforeLowering(Decision decision) {
        Situation.Emergency open = situation.emergency();
        if (open == null || decision.commands().stream().noneMatch(this::needsQuestion)) {
            return Optional.empty();
        }
        if (exact) {
            // The ticket exists, so 取消 only ends the question about its place.
            return Optional.of(Decision.Execute.of(new EmergencyCommand.AllClear(open.ticket(), message.words())));
        }
        return Optional.of(new Decision.Confirm(
                decision.commands().stream()
                        .filter(command -> !needsQuestion(command))
                        .toList(),
                Confirmation.of(
                        Confirmation.Kind.STILL_DANGER, List.of(open.ticket().number()), message.text())));
    }

    /** A denial that was read as news of the emergency would only hear the numbers to call again. */
    private Optional<Decision> askAfterDenial(Decision decision) {
        Situation.Emergency open = situation.emergency();
        boolean denies = open != null
                && !open.calledOff()
                && !exact
                && !decision.mayDecline()
                && situation.confirmation(Confirmation.Kind.STILL_DANGER).isEmpty()
                && message.alarmProbability() < CommandPolicy.CLEAR_ALARM
                && decision.commands().stream().noneMatch(EmergencyCommand.RaiseAlarm.class::isInstance)
                && AlarmDenial.isIn(message.text(), message.analyses());
        return Optional.ofNullable(open)
                .filter(any -> denies)
                .map(emergency -> new Decision.Confirm(
                        decision.commands().stream()
                                .filter(GeneralCommand.SetContact.class::isInstance)
                                .toList(),
                        Confirmation.of(
                                Confirmation.Kind.STILL_DANGER,
                                List.of(emergency.ticket().number()),
                                message.text())));
    }

    private boolean needsQuestion(Command command) {
        return (command instanceof EmergencyCommand.NoDanger && !exact) || cancelsAlarm(command);
    }

    /** An emergency whose place is ambiguous has no ticket until the question is answered or skipped. */
    private Optional<Decision> registerInsteadOfCancelling(Decision decision) {
        boolean mayCancel = exact && situation.askedHelpline(message.analyses()) == Helpline.NONE;
        return !mayCancel && decision.commands().stream().anyMatch(this::cancelsAlarm)
                ? Optional.of(Decision.Execute.of(new DialogCommand.Skip(message.words())))
                : Optional.empty();
    }

    private boolean cancelsAlarm(Command command) {
        return situation.isAskedBy("emergency") && SupportRules.cancels(command, situation);
    }
}
