package org.bandeng.interpreter.reading;

import java.util.AbstractList;
import java.util.List;
import java.util.function.Supplier;
import org.bandeng.interpreter.command.Command;
import org.jspecify.annotations.Nullable;

/** A reading's commands, built when they are first read. Of most readings, the policy reads only labels and probability. */
final class DeferredCommands extends AbstractList<Command> {

    private final Supplier<List<Command>> builder;
    private @Nullable List<Command> commands;

    DeferredCommands(Supplier<List<Command>> builder) {
        this.builder = builder;
    }

    @Override
    public Command get(int index) {
        return built().get(index);
    }

    @Override
    public int size() {
        return built().size();
    }

    private synchronized List<Command> built() {
        if (commands == null) {
            commands = builder.get();
        }
        return commands;
    }
}
