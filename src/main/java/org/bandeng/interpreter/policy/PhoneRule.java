package org.bandeng.interpreter.policy;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.slot.TextSlot;
import org.bandeng.interpreter.Interpretation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/** Makes a telephone number in the words of a resident with an open ticket the number to call, whatever the words were taken for. */
record PhoneRule(Situation situation, Message message, Readings readings) {

    private static final Pattern FLAT = Pattern.compile("[0-9]{3}\\D?$");

    Decision applyTo(Decision decision) {
        CallbackNumber numbers = new CallbackNumber(message.text());
        if (isForOthers(decision, numbers)) {
            return decision;
        }
        return numbers.toCall()
                .map(number -> numbers.standsAlone() && awaitsOptionalText(decision)
                        ? asAnswer(decision, number)
                        : withNumber(decision, number, numbers.standsAlone()))
                .orElseGet(() -> withoutNumber(decision));
    }

    /** An assignee, a feature and a script that asks for a number have their own use for one. */
    private boolean isForOthers(Decision decision, CallbackNumber numbers) {
        boolean exact = readings.best().filter(Interpretation::isExact).isPresent();
        return situation.isAskedBy("work")
                || situation
                        .dialogQuestion()
                        .filter(asked -> asked.type().equals("phone"))
                        .isPresent()
                || decision.commands().stream()
                        .anyMatch(command -> command instanceof GeneralCommand.Work
                                || command instanceof GeneralCommand.LinkAccount
                                || (exact && command instanceof GeneralCommand.Feature)
                                || (command instanceof GeneralCommand.AnswerFeature
                                        && (exact || !numbers.standsAlone())));
    }

    /** An office's own question may be for this number, and would otherwise be asked without end. */
    private boolean awaitsOptionalText(Decision decision) {
        return situation.isTakingReport()
                && decision.commands().stream().noneMatch(this::mustRun)
                && situation
                        .dialogQuestion()
                        .filter(asked -> asked.slot() instanceof TextSlot
                                && asked.context().optional())
                        .isPresent();
    }

    /** The summary gets the masked number, and the contact card the whole one. */
    private Decision asAnswer(Decision decision, Answer number) {
        return new Decision.Execute(List.of(
                new GeneralCommand.SetContact(nameIn(decision), number.value(), "", message.words()),
                new DialogCommand.Answer(message.words().withText(number.text()))));
    }

    private Decision withNumber(Decision decision, Answer number, boolean alone) {
        Optional<KnownTicket> ticket = ticketFor(decision, alone);
        if (ticket.isEmpty()
                && !situation.isTakingReport()
                && decision.commands().stream().noneMatch(this::isReport)) {
            return decision;
        }
        if (!alone && decision instanceof Decision.Clarify which && needsItsTicket(which.command())) {
            Command contact = new GeneralCommand.SetContact("", number.value(), "", message.words());
            return new Decision.Clarify(List.of(contact), which.command(), which.tickets());
        }
        List<Command> others = commandsOf(decision).stream()
                .filter(command -> alone ? mustRun(command) : saysMore(command))
                .toList();
        boolean asks = decision instanceof Decision.Confirm && !alone;
        // Any other command passes the words on by itself.
        String noteOn =
                others.isEmpty() && !asks ? ticket.map(KnownTicket::number).orElse("") : "";
        Command contact = new GeneralCommand.SetContact(nameIn(decision), number.value(), noteOn, message.words());
        List<Command> all = Stream.concat(others.stream(), Stream.of(contact)).toList();
        return asks && decision instanceof Decision.Confirm confirm
                ? new Decision.Confirm(all, confirm.question(), confirm.again())
                : new Decision.Execute(all);
    }

    /** A note or urging does no harm on the wrong ticket. */
    private static boolean needsItsTicket(FollowUpCommand wish) {
        return !(wish instanceof FollowUpCommand.Comment || wish instanceof FollowUpCommand.Urge);
    }

    private static List<Command> commandsOf(Decision decision) {
        return decision instanceof Decision.Clarify which && which.command() instanceof FollowUpCommand.Urge
                ? List.of(which.command())
                : decision.commands();
    }

    private Decision withoutNumber(Decision decision) {
        if (!(decision instanceof Decision.Execute)
                || decision.commands().stream().noneMatch(GeneralCommand.SetContact.class::isInstance)) {
            return decision;
        }
        return new Decision.Execute(decision.commands().stream()
                .map(command -> command instanceof GeneralCommand.SetContact contact
                                && !contact.phone().isEmpty()
                        ? new GuessRules(situation, message, readings).safe()
                        : command)
                .distinct()
                .toList());
    }

    /** Of the tickets that came from one message, the number was asked for the work inside a flat. */
    private Optional<KnownTicket> ticketFor(Decision decision, boolean alone) {
        List<KnownTicket> open =
                situation.reported().stream().filter(KnownTicket::isOpen).toList();
        Duration latest = open.isEmpty() ? Duration.ZERO : open.get(0).told();
        return decision.commands().stream()
                .filter(command -> !alone && command instanceof FollowUpCommand)
                .map(command -> ((FollowUpCommand) command).ticket())
                .filter(KnownTicket::isOpen)
                .findFirst()
                .or(() -> open.stream()
                        .filter(ticket -> ticket.isToldWithin(latest.plus(CommandPolicy.ONE_TURN)))
                        .min(Comparator.comparing(
                                ticket -> !FLAT.matcher(ticket.place()).find())));
    }

    /** First aid goes on, and a script that asks for free text may have asked for this number. */
    private boolean mustRun(Command command) {
        return command instanceof EmergencyCommand.UpdateEmergency
                || command instanceof EmergencyCommand.RaiseAlarm
                || (command instanceof DialogCommand.Answer
                        && situation
                                .dialogQuestion()
                                .filter(asked -> asked.slot() instanceof TextSlot
                                        && !asked.vague()
                                        && !asked.context().optional())
                                .isPresent());
    }

    /** Returns whether a command does more than the note of the number, whose reply is no goodbye and no holding reply. */
    private boolean saysMore(Command command) {
        if (command instanceof FollowUpCommand.Comment comment) {
            return comment.reply().equals("anonymous")
                    || (comment.reply().equals("visit-time")
                            && comment.words().analysis().time() != null);
        }
        if (command instanceof DialogCommand.Start start) {
            return situation.scripts().named(start.script()).stream()
                    .anyMatch(script -> script.opensTicket() || script.head().interrupts());
        }
        return !(command instanceof GeneralCommand.SetContact
                || command instanceof GeneralCommand.MessageToStaff
                || command instanceof GeneralCommand.Unclear
                || command instanceof GeneralCommand.Unreadable);
    }

    private boolean isReport(Command command) {
        return command instanceof EmergencyCommand.RaiseAlarm || situation.startsReport(command);
    }

    private static String nameIn(Decision decision) {
        return decision.commands().stream()
                .filter(GeneralCommand.SetContact.class::isInstance)
                .map(command -> ((GeneralCommand.SetContact) command).name())
                .findFirst()
                .orElse("");
    }
}
