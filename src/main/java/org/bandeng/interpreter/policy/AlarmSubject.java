package org.bandeng.interpreter.policy;

import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/** Tells the commands about an open alarm from those about another matter. */
public record AlarmSubject(Situation situation, KnownTicket alarm) {

    /** Returns whether a command acts on the alarm's ticket, or on its question for the place. */
    public boolean isNamedBy(Command command) {
        if (command instanceof FollowUpCommand about) {
            return about.ticket().number().equals(alarm.number());
        }
        if (command instanceof DialogCommand) {
            return situation.isAskedBy("emergency")
                    && (!(command instanceof DialogCommand.Start) || cancels(command, situation));
        }
        return command instanceof EmergencyCommand;
    }

    /** Returns whether a decision deals with no other matter. */
    public boolean isAllOf(Decision decision) {
        return decision.all(command -> isNamedBy(command) || reachesStaff(command));
    }

    /** Returns whether a command only puts the sender in touch with staff, which never does harm. */
    boolean reachesStaff(Command command) {
        return command.is(
                        GeneralCommand.SetContact.class,
                        GeneralCommand.RequestPerson.class,
                        GeneralCommand.MessageToStaff.class)
                || starts("person", command, situation);
    }

    /** Returns whether a command drops the open dialog, by itself or through the script for that. */
    static boolean cancels(Command command, Situation situation) {
        return command instanceof DialogCommand.Cancel || starts("cancel", command, situation);
    }

    private static boolean starts(String event, Command command, Situation situation) {
        return command instanceof DialogCommand.Start start
                && situation.isScript(start.script(), script -> script.isForEvent(event));
    }
}
