package org.bandeng.interpreter.policy;

import java.util.List;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.Confirmation;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/** What {@link CommandPolicy} makes of a message's readings. */
public sealed interface Decision {

    /** Returns the commands that run at once, in order. */
    List<Command> commands();

    /** Returns whether the handler of the first command may find that it does not apply. */
    default boolean mayDecline() {
        return !commands().isEmpty() && commands().get(0) instanceof GeneralCommand general && general.mayDecline();
    }

    /** Replaces the commands that run at once, and keeps a confirmation. Without new ones, the question which ticket is meant stays. */
    default Decision withCommands(List<Command> commands) {
        if (this instanceof Confirm confirm) {
            return new Confirm(commands, confirm.question(), confirm.again());
        }
        return commands.isEmpty() || commands.equals(commands()) ? this : new Execute(commands);
    }

    /** The commands run. */
    record Execute(List<Command> commands) implements Decision {

        public Execute {
            commands = List.copyOf(commands);
        }

        static Execute of(Command command) {
            return new Execute(List.of(command));
        }
    }

    /**
     * The commands run, and then the sender is asked whether a guess is right.
     *
     * @param again whether their last message was an unclear answer to the same question
     */
    record Confirm(List<Command> commands, Confirmation question, boolean again) implements Decision {

        Confirm(List<Command> commands, Confirmation question) {
            this(commands, question, false);
        }

        public Confirm {
            commands = List.copyOf(commands);
        }
    }

    /** The commands run, and then the sender is asked which of the tickets one more command is for. */
    record Clarify(List<Command> commands, FollowUpCommand command, List<KnownTicket> tickets) implements Decision {

        public Clarify(FollowUpCommand command, List<KnownTicket> tickets) {
            this(List.of(), command, tickets);
        }

        public Clarify {
            commands = List.copyOf(commands);
            tickets = List.copyOf(tickets);
        }
    }
}
