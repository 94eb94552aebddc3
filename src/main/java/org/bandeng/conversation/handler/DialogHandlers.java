package org.bandeng.conversation.handler;

import java.util.List;
import java.util.function.Function;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.DialogRunner;
import org.bandeng.conversation.MessageContext;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.springframework.stereotype.Component;

/** Passes the dialog commands to the engine. */
@Component
@RequiredArgsConstructor
public class DialogHandlers implements CommandHandlers {

    private final DialogRunner dialogs;

    @Override
    public List<CommandHandler<?>> handlers() {
        return List.of(
                CommandHandler.ofInput(
                        DialogCommand.Start.class,
                        dialogs,
                        (start, context) -> new Input.Command(
                                start.replaces() ? Input.Command.Type.REPLACE : Input.Command.Type.START,
                                start.request())),
                as(DialogCommand.Answer.class, Input.Command.Type.ANSWER, DialogCommand.Answer::words),
                as(DialogCommand.Correct.class, Input.Command.Type.CORRECT, DialogCommand.Correct::words),
                as(DialogCommand.AddDetail.class, Input.Command.Type.ADD_DETAIL, DialogCommand.AddDetail::words),
                as(DialogCommand.Skip.class, Input.Command.Type.SKIP, DialogCommand.Skip::words),
                as(DialogCommand.RepeatQuestion.class, Input.Command.Type.REPEAT, DialogCommand.RepeatQuestion::words),
                as(DialogCommand.Back.class, Input.Command.Type.BACK, DialogCommand.Back::words),
                as(DialogCommand.Restart.class, Input.Command.Type.RESTART, DialogCommand.Restart::words),
                as(DialogCommand.Resume.class, Input.Command.Type.RESUME, DialogCommand.Resume::words),
                as(GeneralCommand.Ask.class, Input.Command.Type.START, GeneralCommand.Ask::question),
                byEvent(DialogCommand.Cancel.class, "cancel", DialogCommand.Cancel::words),
                byEvent(GeneralCommand.RequestPerson.class, "person", GeneralCommand.RequestPerson::words),
                byEvent(GeneralCommand.ListTickets.class, "progress", GeneralCommand.ListTickets::words),
                byEvent(GeneralCommand.Unclear.class, "not-understood", GeneralCommand.Unclear::words),
                CommandHandler.ofInput(
                        GeneralCommand.Unreadable.class, dialogs, (command, context) -> Input.Event.of("unsupported")));
    }

    private <C extends Command> CommandHandler<C> as(
            Class<C> type, Input.Command.Type input, Function<C, Input.Words> words) {
        return CommandHandler.ofInput(
                type, dialogs, (command, context) -> new Input.Command(input, words.apply(command)));
    }

    private <C extends Command> CommandHandler<C> byEvent(Class<C> type, String event, Function<C, Input.Words> words) {
        return CommandHandler.ofInput(type, dialogs, (command, context) -> start(event, words.apply(command), context));
    }

    /** Starts the script for an event as if the resident had asked for it by name. */
    static Input start(String event, Input.Words words, MessageContext context) {
        String script = context.scripts().forEvent(event).map(Script::name).orElse("");
        return new Input.Command(Input.Command.Type.START, words.forScript(script));
    }
}
