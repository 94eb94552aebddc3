package org.bandeng.ticket.chat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.DialogRunner;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.ReplyIntent;
import org.bandeng.conversation.TurnResult;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Scripts;
import org.bandeng.dialog.Step;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Runs the {@code follow-up} script for a message about one ticket. */
@Component
@RequiredArgsConstructor
class FollowUpRunner {

    private final DialogRunner dialogs;
    private final TicketActionExecutor actions;

    /** Handles the message as a new one if the ticket is not the sender's. */
    Mono<TurnResult> run(MessageContext context, Input.Words input, ReplyIntent kind, String number) {
        if (kind == ReplyIntent.CANCEL && !canWithdraw(context.release().scripts())) {
            return withdrawWithoutScript(context, input, number);
        }
        return actions.findReportedOrFollowed(number, context)
                .map(ticket -> {
                    Map<String, String> known = new HashMap<>(actions.scriptVariables(ticket, context));
                    known.put("reply", (kind == ReplyIntent.WORDS ? commentKind(context, input.text()) : kind).code());
                    return known;
                })
                .flatMap(known -> dialogs.runTurn(context, new Input.Event("follow-up", input, known, List.of())))
                .switchIfEmpty(Mono.defer(() -> dialogs.runTurn(context, input)));
    }

    /** Runs the script for one ticket after the other, and joins the replies. */
    Mono<TurnResult> runForEach(MessageContext context, Input.Words input, ReplyIntent kind, List<String> numbers) {
        Mono<TurnResult> first = run(context, input, kind, numbers.get(0));
        return numbers.size() == 1
                ? first
                : first.flatMap(
                        done -> runForEach(context.with(done.after()), input, kind, numbers.subList(1, numbers.size()))
                                .map(rest -> rest.precededBy(done.reply())));
    }

    /** The first release's script knows no withdrawal, and stays in force if the office has edited it. */
    private static boolean canWithdraw(Scripts scripts) {
        return scripts.all().stream()
                .flatMap(script -> script.steps().stream())
                .anyMatch(step -> step instanceof Step.Perform perform && perform.action() == Step.Action.WITHDRAW);
    }

    private Mono<TurnResult> withdrawWithoutScript(MessageContext context, Input.Words input, String number) {
        return actions.execute(new DialogAction.Withdraw(number, input.text()), context)
                .map(outcome -> context.release()
                        .notices()
                        .render(
                                Boolean.parseBoolean(outcome.values().get("withdrawn"))
                                        ? "withdraw-done"
                                        : "withdraw-too-late",
                                Map.of("ticket.number", number)))
                .flatMap(reply -> dialogs.say(context, reply));
    }

    private static ReplyIntent commentKind(MessageContext context, String words) {
        return ReplyIntent.ofComment(words, context.release().understanding().followUp(words));
    }
}
