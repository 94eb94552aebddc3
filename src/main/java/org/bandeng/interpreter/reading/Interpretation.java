package org.bandeng.interpreter.reading;

import java.util.List;
import lombok.With;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.Label;

/**
 * One reading of a message.
 *
 * @param commands may be built only when they are read, so a rule checks its cheaper conditions first
 * @param probability from 0 to 1
 * @param labels what a model has chosen; empty if the message is a tap or an exact command, and so no guess
 * @param chosen whether a language model has chosen it, so that the rules which repair the learned model's guesses leave it alone
 */
@With
public record Interpretation(List<Command> commands, double probability, List<Label> labels, boolean chosen) {

    /** The probability of an exact command that fits several tickets, or may answer something else. */
    static final double AMBIGUOUS = 0.5;

    public Interpretation {
        commands = commands instanceof DeferredCommands ? commands : List.copyOf(commands);
        labels = List.copyOf(labels);
    }

    public Interpretation(List<Command> commands, double probability, List<Label> labels) {
        this(commands, probability, labels, false);
    }

    public static Interpretation exact(Command command) {
        return new Interpretation(List.of(command), 1, List.of());
    }

    /** Returns whether the handler of its first command may find that it does not apply. */
    public boolean mayDecline() {
        return !commands.isEmpty() && commands.get(0).mayDecline();
    }

    /** Returns whether an exact reading surely applies, so that no guess is needed. */
    public static boolean isSettledBy(List<Interpretation> readings) {
        return readings.stream().takeWhile(Interpretation::isExact).anyMatch(reading -> !reading.mayDecline());
    }

    public boolean isExact() {
        return labels.isEmpty();
    }
}
