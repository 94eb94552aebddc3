package org.bandeng.conversation.handler;

import java.util.function.BiFunction;
import org.bandeng.conversation.DialogRunner;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.TurnResult;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.command.Command;
import reactor.core.publisher.Mono;

/**
 * Carries out one type of command.
 *
 * @param action returns empty if the command turns out not to apply
 */
public record CommandHandler<C extends Command>(Class<C> type, BiFunction<C, MessageContext, Mono<TurnResult>> action) {

    /** Creates a handler. */
    public static <C extends Command> CommandHandler<C> of(
            Class<C> type, BiFunction<C, MessageContext, Mono<TurnResult>> action) {
        return new CommandHandler<>(type, action);
    }

    /** Creates a handler that only gives the dialog engine an input. */
    static <C extends Command> CommandHandler<C> ofInput(
            Class<C> type, DialogRunner dialogs, BiFunction<C, MessageContext, Input> input) {
        return new CommandHandler<>(
                type, (command, context) -> dialogs.runTurn(context, input.apply(command, context)));
    }

    Mono<TurnResult> handle(Command command, MessageContext context) {
        return action.apply(type.cast(command), context);
    }
}
