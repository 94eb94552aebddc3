package org.bandeng.conversation.handler;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.conversation.DialogActionExecutor;
import org.bandeng.conversation.DialogRunner;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.TurnResult;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.policy.Decision;
import reactor.core.publisher.Mono;

/** Lets an office's own script {@code english} word a finished step, if it asks for {@code english.step} as the one of release 0.6.0 did. */
record EnglishScript(DialogRunner dialogs, DialogActionExecutor actions, MessageContext context) {

    private static final String STEP = "english.step";
    private static final Map<Class<?>, String> STEPS = Map.of(
            FollowUpCommand.Comment.class, "note",
            FollowUpCommand.Relocate.class, "update",
            FollowUpCommand.ShowStatus.class, "status",
            GeneralCommand.ListTickets.class, "status",
            GeneralCommand.RequestPerson.class, "person",
            FollowUpCommand.Rate.class, "rating",
            FollowUpCommand.NotFixed.class, "reopen");

    Mono<TurnResult> applyTo(TurnResult result, Decision decision) {
        boolean worded = context.isEnglish()
                && context.release().texts().values().stream().anyMatch(file -> file.contains(STEP));
        String step = worded && result.after().confirmation() == null ? stepOf(result, decision) : "";
        // The remark after a rating is optional. Any other question of the ordinary script must still be asked.
        if (step.isEmpty()
                || context.with(result.after()).withoutSideQuestion().isInDialog()
                || (step.equals("reopen") && !result.did(DialogAction.Reopen.class))) {
            return Mono.just(result);
        }
        MessageContext after = context.with(result.after()).withoutSideQuestion();
        // The ordinary script has called the staff already.
        DialogRunner runner = dialogs.withActions((action, same) -> action instanceof DialogAction.HandOver
                ? Mono.just(Input.Outcome.of(Map.of()))
                : actions.execute(action, same));
        return variables(step, result, decision)
                .flatMap(known -> runner.runTurn(after, Input.Event.of("english", known)))
                .map(own -> result.withState(own.after())
                        .withChoices(own.choices())
                        .withParts(Stream.concat(
                                        result.parts().stream().filter(part -> part.is(ReplyPart.Kind.DANGER)),
                                        own.parts().stream())
                                .toList()));
    }

    private static String stepOf(TurnResult result, Decision decision) {
        Command only = decision.only();
        if (only == null
                || (only instanceof DialogCommand.Start several
                        && several.requests().size() > 1)) {
            return "";
        }
        if (result.did(DialogAction.OpenTicket.class)) {
            return only instanceof EmergencyCommand ? "alarm" : "report";
        }
        if (only instanceof DialogCommand.Start start) {
            return List.of("greeting", "thanks").contains(start.script()) ? start.script() : "";
        }
        if (only instanceof FollowUpCommand.Comment comment
                && (comment.reply().equals("picture") || comment.ticket().isFinished())) {
            return comment.ticket().isFinished() ? "remark" : "picture";
        }
        return only instanceof FollowUpCommand.Rate rate && rate.score() == 0
                ? ""
                : STEPS.getOrDefault(only.getClass(), "");
    }

    private Mono<Map<String, String>> variables(String step, TurnResult result, Decision decision) {
        Map<String, String> known = new HashMap<>(Map.of(STEP, step));
        result.parts().forEach(part -> known.putAll(part.values()));
        decision.named().forEach(ticket -> known.put("ticket.number", ticket.number()));
        known.put(
                "low", String.valueOf(decision.each(FollowUpCommand.Rate.class).anyMatch(rate -> rate.score() <= 2)));
        return Mono.justOrEmpty(known.get("ticket.number"))
                .flatMap(number -> actions.execute(new DialogAction.FindTicket(number), context))
                .map(found -> {
                    known.putAll(found.values());
                    known.put(
                            "located",
                            String.valueOf(
                                    !known.getOrDefault("ticket.place", "").isEmpty()));
                    known.put(
                            "reopened",
                            String.valueOf(!known.getOrDefault("ticket.due", "").isEmpty()));
                    return known;
                })
                .defaultIfEmpty(known);
    }
}
