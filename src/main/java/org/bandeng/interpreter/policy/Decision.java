package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.CorrectionCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.jspecify.annotations.Nullable;

/** What {@link CommandPolicy} makes of a message's readings. */
public sealed interface Decision {

    /** Returns the commands that run at once, in order. */
    List<Command> commands();

    static Decision of(Command... commands) {
        return new Execute(List.of(commands));
    }

    /** Returns whether the handler of the first command may find that it does not apply. */
    default boolean mayDecline() {
        return !commands().isEmpty() && commands().get(0).mayDecline();
    }

    default boolean any(Predicate<Command> sort) {
        return commands().stream().anyMatch(sort);
    }

    default boolean all(Predicate<Command> sort) {
        return commands().stream().allMatch(sort);
    }

    /** Returns whether a command has one of the types. */
    default boolean has(Class<?>... types) {
        return any(command -> command.is(types));
    }

    default <T> Stream<T> each(Class<T> type) {
        return commands().stream().filter(type::isInstance).map(type::cast);
    }

    /** Returns its command, if it has just one; otherwise null, which is an instance of nothing. */
    default @Nullable Command only() {
        return commands().size() == 1 ? commands().get(0) : null;
    }

    /** Returns the decision as it would be if its ticket were clear. */
    default Decision meant() {
        return this instanceof Clarify which ? of(which.command()) : this;
    }

    /** Returns the tickets of its commands. */
    default Stream<KnownTicket> named() {
        return each(FollowUpCommand.class).map(FollowUpCommand::ticket);
    }

    /** Returns whether they differ at most in the order of their commands. */
    default boolean isLike(Decision other) {
        return equals(other)
                || (commands().containsAll(other.commands())
                        && other.commands().containsAll(commands())
                        && withCommands(other.commands()).equals(other));
    }

    /** Returns whether it only adds the words to their subject. */
    default boolean onlyAdds() {
        return this instanceof Execute
                && any(Command::addsWords)
                && all(command -> command.addsWords() || command.equals(GeneralCommand.PassOn.BESIDE_NOTE));
    }

    /** Returns whether it leaves the words with their subject, also if it urges, raises or answers something for them. */
    default boolean keepsWords() {
        return this instanceof Execute
                && all(command -> command.addsWords()
                        || command.is(
                                GeneralCommand.PassOn.class,
                                CorrectionCommand.ReplaceCategory.class,
                                FollowUpCommand.Urge.class,
                                FollowUpCommand.RaisePriority.class,
                                FollowUpCommand.AskAbout.class));
    }

    /** Returns whether all that it does or asks is about the sender's jobs. */
    default boolean isAboutJob() {
        return (asks(Confirmation.Kind.WORK) || has(GeneralCommand.Work.class))
                && all(command -> command.is(GeneralCommand.Work.class, GeneralCommand.PassOn.class));
    }

    default boolean asks(Confirmation.Kind... kinds) {
        return this instanceof Confirm confirm
                && List.of(kinds).contains(confirm.question().kind());
    }

    /** Replaces each command that runs at once by any number of others, and keeps the question. */
    default Decision flatMap(Function<Command, Stream<? extends Command>> change) {
        return withCommands(
                commands().stream().<Command>flatMap(change).distinct().toList());
    }

    default Decision map(UnaryOperator<Command> change) {
        return flatMap(command -> Stream.of(change.apply(command)));
    }

    default Decision withFirst(Command first) {
        return withCommands(Stream.concat(Stream.of(first), commands().stream()).toList());
    }

    default Decision withLast(Command last) {
        return withCommands(Stream.concat(commands().stream(), Stream.of(last)).toList());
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
