package org.bandeng.interpreter.policy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.bandeng.dialog.Answer;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.CallbackNumber;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/** Makes a telephone number in the words of a resident with an open ticket the number to call, whatever the words were taken for. */
record PhoneRule(Turn turn, Situation situation, Decision decision, CallbackNumber numbers) {

    PhoneRule(Turn turn) {
        this(turn, turn.situation(), turn.decision(), new CallbackNumber(turn.said()));
    }

    Decision apply() {
        return isForOthers()
                ? decision
                : numbers.toCall()
                        .map(number -> numbers.standsAlone() && awaitsOptionalText()
                                ? asAnswer(number)
                                : withNumber(number, numbers.standsAlone()))
                        .orElseGet(this::withoutNumber);
    }

    /** An assignee, a feature and a script that asks for a number have their own use for one. */
    private boolean isForOthers() {
        return situation.isAskedBy("work")
                || situation.isAsking(asked -> asked.type().equals("phone"))
                || decision.has(GeneralCommand.Work.class, GeneralCommand.LinkAccount.class)
                || (turn.isExact() && decision.has(GeneralCommand.Feature.class))
                || (decision.has(GeneralCommand.AnswerFeature.class) && (turn.isExact() || !numbers.standsAlone()));
    }

    /** An office's own question may be for this number, and would otherwise be asked without end. */
    private boolean awaitsOptionalText() {
        return situation.isTakingReport()
                && !decision.any(this::mustRun)
                && situation.isAsking(
                        asked -> asked.isForText() && asked.context().optional());
    }

    /** The summary gets the masked number, and the contact card the whole one. */
    private Decision asAnswer(Answer number) {
        return Decision.of(
                contact(number, ""),
                new DialogCommand.Answer(turn.said().words().withText(number.text())));
    }

    private Decision withNumber(Answer number, boolean alone) {
        Optional<KnownTicket> ticket = ticket(alone);
        if (ticket.isEmpty()
                && !situation.isTakingReport()
                && !turn.startsReport()
                && !decision.has(EmergencyCommand.RaiseAlarm.class)) {
            return decision;
        }
        // A note or urging does no harm on the wrong ticket.
        if (!alone
                && decision instanceof Decision.Clarify which
                && !which.command().is(FollowUpCommand.Comment.class, FollowUpCommand.Urge.class)) {
            return new Decision.Clarify(List.of(contact(number, "")), which.command(), which.tickets());
        }
        List<Command> all = new ArrayList<>(
                (decision.meant().has(FollowUpCommand.Urge.class) ? decision.meant() : decision).commands());
        all.removeIf(command -> alone ? !mustRun(command) : !saysMore(command));
        boolean asks = decision instanceof Decision.Confirm && !alone;
        // Any other command passes the words on by itself.
        all.add(
                comesFirst() ? 0 : all.size(),
                contact(
                        number,
                        all.isEmpty() && !asks ? ticket.map(KnownTicket::number).orElse("") : ""));
        return asks ? decision.withCommands(all) : new Decision.Execute(all);
    }

    /** The number is stored before a report, whose receipt would otherwise ask for it. */
    private boolean comesFirst() {
        return decision.has(DialogCommand.class) && !decision.has(EmergencyCommand.class);
    }

    private Command contact(Answer number, String noteOn) {
        String name = decision.each(GeneralCommand.SetContact.class)
                .map(GeneralCommand.SetContact::name)
                .findFirst()
                .orElse("");
        return new GeneralCommand.SetContact(
                name, number.value(), noteOn, turn.said().words());
    }

    private Decision withoutNumber() {
        return decision instanceof Decision.Execute
                ? decision.map(command -> command instanceof GeneralCommand.SetContact contact
                                && !contact.phone().isEmpty()
                        ? turn.safe()
                        : command)
                : decision;
    }

    /** Of the tickets that came from one message, the number was asked for the work inside a flat. */
    private Optional<KnownTicket> ticket(boolean alone) {
        List<KnownTicket> open =
                situation.reported().stream().filter(KnownTicket::isOpen).toList();
        return decision.named()
                .filter(ticket -> !alone && ticket.isOpen())
                .findFirst()
                .or(() -> open.stream()
                        .filter(ticket -> ticket.cameWith(open.get(0)))
                        .min(Comparator.comparing(ticket -> !ticket.isInFlat())));
    }

    /** First aid goes on, and a script that asks for free text may have asked for this number. */
    private boolean mustRun(Command command) {
        return command.is(EmergencyCommand.UpdateEmergency.class, EmergencyCommand.RaiseAlarm.class)
                || (command instanceof DialogCommand.Answer
                        && situation.isAsking(asked -> asked.isForText()
                                && !asked.vague()
                                && !asked.context().optional()));
    }

    /** Returns whether a command does more than the note of the number, whose reply is no goodbye and no holding reply. */
    private boolean saysMore(Command command) {
        if (command instanceof FollowUpCommand.Comment comment) {
            return comment.reply().equals("anonymous")
                    || (comment.reply().equals("visit-time")
                            && comment.words().analysis().time() != null);
        }
        return command instanceof DialogCommand.Start
                ? turn.starts(
                        command, script -> script.opensTicket() || script.head().interrupts())
                : !command.is(
                        GeneralCommand.SetContact.class,
                        GeneralCommand.MessageToStaff.class,
                        GeneralCommand.Unclear.class,
                        GeneralCommand.Unreadable.class);
    }
}
