package org.bandeng.interpreter.policy;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/**
 * Decides what runs beside an alarm that only staff can lower. Everything else becomes {@link EmergencyCommand.Support}, so the words
 * reach the alarm's ticket and no script answers them.
 *
 * @param alarm the ticket, with its helpline
 * @param exact whether the decision comes from exact words
 */
record SupportRules(Situation situation, Message message, KnownTicket alarm, boolean exact) {

    /** For this long after a message about the alarm, words that name no other subject are about it. */
    private static final Duration SAME_TALK = Duration.ofHours(3);

    private static final Set<Class<?>> LOWERING = Set.of(
            FollowUpCommand.Withdraw.class,
            FollowUpCommand.Fixed.class,
            FollowUpCommand.Recategorize.class,
            FollowUpCommand.RaisePriority.class);

    /** The kinds of danger whose general advice is no more than the helpline. */
    private static final Set<String> PERSONAL = Set.of("suicide", "crime", "help");

    Decision applyTo(Decision decision) {
        List<Command> kept = decision.commands().stream().filter(this::runs).toList();
        boolean unchanged = kept.size() == decision.commands().size();
        if (decision instanceof Decision.Confirm confirm) {
            List<String> others = confirm.question().tickets().stream()
                    .filter(number -> mayAskAbout(number, confirm))
                    .toList();
            if (!others.isEmpty() || confirm.question().tickets().isEmpty()) {
                return new Decision.Confirm(
                        unchanged ? kept : supported(kept, decision),
                        confirm.question().withTickets(others),
                        confirm.again());
            }
        } else if (decision instanceof Decision.Clarify ? !isDistressed() : unchanged) {
            return decision;
        }
        return new Decision.Execute(supported(kept, decision));
    }

    private boolean mayAskAbout(String number, Decision.Confirm confirm) {
        return situation
                .ticket(number)
                .map(ticket -> !ticket.hasHelpline()
                        && !number.equals(alarm.number())
                        && (confirm.again() || isMeant(ticket.script())))
                .orElse(true);
    }

    private List<Command> supported(List<Command> kept, Decision decision) {
        List<EmergencyCommand.UpdateEmergency> updates = decision.commands().stream()
                .filter(EmergencyCommand.UpdateEmergency.class::isInstance)
                .map(EmergencyCommand.UpdateEmergency.class::cast)
                .toList();
        boolean hurry = updates.stream().anyMatch(update -> update.wants().equals("hurry"))
                || decision.commands().stream().anyMatch(FollowUpCommand.Urge.class::isInstance);
        boolean called = updates.stream().anyMatch(EmergencyCommand.UpdateEmergency::called);
        return Stream.concat(
                        kept.stream(), Stream.of(new EmergencyCommand.Support(alarm, hurry, called, message.words())))
                .toList();
    }

    private boolean runs(Command command) {
        if (command instanceof EmergencyCommand.UpdateEmergency update) {
            return givesAdvice(update);
        }
        if (command instanceof EmergencyCommand) {
            return command instanceof EmergencyCommand.RaiseAlarm;
        }
        if (command instanceof FollowUpCommand about) {
            return about.ticket().number().equals(alarm.number())
                    ? runsOnAlarm(about)
                    : isMeant(about.ticket().script());
        }
        if (cancels(command, situation)) {
            return situation.isTakingReport();
        }
        return !alarm.helpline().isCrisis() || hasKindReply(command);
    }

    /** First aid and a better address matter more than kind words. */
    private boolean givesAdvice(EmergencyCommand.UpdateEmergency update) {
        if (!update.need().isEmpty() || update.words().analysis().place().named()) {
            return true;
        }
        boolean asks = update.wants().equals("advice");
        boolean personal = PERSONAL.contains(update.kind());
        return alarm.helpline().isCrisis() ? asks && !personal : asks || !personal;
    }

    private boolean runsOnAlarm(FollowUpCommand command) {
        return alarm.helpline().isCrisis()
                ? command instanceof FollowUpCommand.Relocate || command.reply().equals("picture")
                : !LOWERING.contains(command.getClass());
    }

    private boolean hasKindReply(Command command) {
        if (command instanceof DialogCommand.Start start) {
            return situation
                    .scripts()
                    .named(start.script())
                    .filter(script -> script.opensTicket()
                            ? isMeant(script.name())
                            : exact && script.head().interrupts())
                    .isPresent();
        }
        if (command instanceof GeneralCommand.Ask) {
            return !isDistressed()
                    || message.reader()
                            .understanding()
                            .findFaqEntry(message.text())
                            .isPresent();
        }
        if (command instanceof GeneralCommand.Feature || command instanceof GeneralCommand.ListTickets) {
            return exact || !isDistressed();
        }
        return !(command instanceof GeneralCommand.Complain
                || command instanceof GeneralCommand.Unclear
                || command instanceof GeneralCommand.Unreadable);
    }

    /** Despair is easily taken for a report or a withdrawal, so another matter must be named. */
    private boolean isMeant(String script) {
        return exact
                || !isDistressed()
                || situation.scripts().named(script).stream()
                        .map(Script::head)
                        .flatMap(head -> head.about().stream())
                        .anyMatch(message.text()::contains);
    }

    private boolean isDistressed() {
        return alarm.helpline().isCrisis() && alarm.isToldWithin(SAME_TALK);
    }

    /** Returns whether a command drops the open dialog, by itself or through the script for that. */
    static boolean cancels(Command command, Situation situation) {
        return command instanceof DialogCommand.Cancel
                || (command instanceof DialogCommand.Start start
                        && situation.scripts().named(start.script()).stream()
                                .anyMatch(script -> script.head().events().contains("cancel")));
    }
}
