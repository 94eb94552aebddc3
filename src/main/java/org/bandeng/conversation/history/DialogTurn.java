package org.bandeng.conversation.history;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.state.DialogJson;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.EngineResult;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Step;
import org.bandeng.dialog.Variables;
import org.jspecify.annotations.Nullable;

/**
 * The engine's input and result for one turn, used for replay, dialog diagrams and script authors. It is a row of {@code
 * dialog_turn}, whose schema documents each column.
 */
public record DialogTurn(
        boolean first,
        String inputs,
        String dialog,
        String revision,
        String step,
        String dialogBefore,
        String stepBefore,
        String ending,
        List<String> actions,
        String trace,
        String state) {

    /**
     * One run of the engine.
     *
     * @param inputs its inputs, including the outcomes of actions
     * @param done the executed actions, in order
     * @param steps the executed steps as {@code dialog:index}
     * @param after the resulting state
     */
    public record Run(
            List<Input> inputs,
            Variables facts,
            List<DialogAction> done,
            List<EngineResult.Note> notes,
            List<String> steps,
            ConversationState after) {}

    /** Returns one entry for two commands of a message. A replay reads the whole message again, so it needs every input. */
    public DialogTurn followedBy(DialogTurn later) {
        DialogJson.TurnInput own = DialogJson.readTurnInput(inputs);
        List<Input> all = Stream.concat(own.inputs().stream(), DialogJson.readTurnInput(later.inputs).inputs().stream())
                .toList();
        return new DialogTurn(
                first,
                DialogJson.write(new DialogJson.TurnInput(all, own.facts(), own.message())),
                later.dialog,
                later.revision,
                later.step,
                dialogBefore,
                stepBefore,
                later.ending,
                Stream.concat(actions.stream(), later.actions.stream()).toList(),
                trace,
                later.state);
    }

    public static DialogTurn of(MessageContext context, Run run) {
        DialogFrame top = run.after().top();
        DialogFrame before = context.dialogState().top();
        return new DialogTurn(
                context.dialogState().stack().isEmpty(),
                DialogJson.write(new DialogJson.TurnInput(
                        run.inputs(), run.facts(), context.understood().text())),
                top == null ? lastDialog(run) : top.dialog(),
                top == null ? "" : top.revision(),
                pendingStep(context, top),
                before == null ? "" : before.dialog(),
                pendingStep(context, before),
                ending(context, run),
                run.done().stream().map(each -> each.getClass().getSimpleName()).toList(),
                DialogJson.write(run.notes()),
                DialogJson.write(run.after()));
    }

    private static String pendingStep(MessageContext context, @Nullable DialogFrame top) {
        return top == null
                ? ""
                : context.scripts()
                        .of(top)
                        .map(script -> script.nameOf(top.at()))
                        .orElse("");
    }

    private static String lastDialog(Run run) {
        return run.steps().isEmpty() ? "" : dialogOf(run.steps().get(run.steps().size() - 1));
    }

    private static String dialogOf(String step) {
        return step.substring(0, step.indexOf(':'));
    }

    private static String ending(MessageContext context, Run run) {
        if (run.done().stream().anyMatch(DialogAction.HandOver.class::isInstance)) {
            return "person";
        }
        if (context.isInDialog() && run.steps().stream().anyMatch(step -> isCancel(context, step))) {
            return "cancelled";
        }
        boolean paused =
                run.after().paused().size() > context.dialogState().paused().size();
        if (paused && run.after().top() == null) {
            return "paused";
        }
        return run.after().top() == null ? "done" : "";
    }

    private static boolean isCancel(MessageContext context, String ran) {
        int at = Integer.parseInt(ran.substring(ran.indexOf(':') + 1));
        return context.scripts()
                .named(dialogOf(ran))
                .filter(script -> at < script.steps().size())
                .map(script -> script.steps().get(at))
                .filter(Step.Cancel.class::isInstance)
                .isPresent();
    }
}
