package org.bandeng.conversation.reply;

import java.util.Comparator;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.DialogActionExecutor;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.TurnResult;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.dialog.Template;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.policy.Decision;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Answers a greeting with the state of the sender's open ticket. Somebody who waits for a repair and writes 有人吗 is no stranger. */
@Component
@RequiredArgsConstructor
public class TicketGreetings {

    private final DialogActionExecutor actions;

    public Mono<TurnResult> applyTo(TurnResult result, Situation situation, MessageContext context) {
        if (!isGreeting(result, situation) || context.with(result.after()).isInDialog()) {
            return Mono.just(result);
        }
        return Mono.justOrEmpty(situation.reported().stream()
                        .filter(KnownTicket::isOpen)
                        .min(Comparator.comparing(KnownTicket::told)))
                .flatMap(ticket -> actions.execute(new DialogAction.FindTicket(ticket.number()), context))
                .filter(found -> !found.values().isEmpty())
                .map(found -> withState(result, found.values(), context))
                .defaultIfEmpty(result);
    }

    private static boolean isGreeting(TurnResult result, Situation situation) {
        return result.decision() instanceof Decision.Execute decision
                && decision.only() instanceof DialogCommand.Start start
                && start.requests().stream()
                        .allMatch(request -> situation.isScript(
                                request.script(),
                                script -> script.name().equals("greeting") || script.isForEvent("english")));
    }

    /** The state is advice, because a language model may reword the rest. The English greeting has the emergency numbers, and stays. */
    private static TurnResult withState(TurnResult result, Map<String, String> ticket, MessageContext context) {
        TurnResult greeting = context.isEnglish()
                ? result
                : result.without(ReplyPart.Kind.RECEIPT)
                        .with(context.part(ReplyPart.Kind.RECEIPT, "greeting-with-ticket", Map.of()));
        return greeting.with(new ReplyPart(ReplyPart.Kind.ADVICE, new Template("{ticket.line}"), ticket));
    }
}
