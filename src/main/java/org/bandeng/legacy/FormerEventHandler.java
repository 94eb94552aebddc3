package org.bandeng.legacy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.DialogRunner;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.Plan;
import org.bandeng.conversation.ScriptOverride;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Starts an office's scripts for the {@link FormerEvents}, before the program answers the same messages by itself. */
@Component
@RequiredArgsConstructor
class FormerEventHandler implements ScriptOverride {

    private static final List<String> EVENTS = List.of("propose", "ballot", "bench", "bench-line", "watch", "unsure");

    private final FormerEvents events;
    private final FormerReplies replies;
    private final DialogRunner dialogs;
    private final NotificationService notifications;

    @Override
    public boolean isInUse(MessageContext context) {
        return EVENTS.stream().anyMatch(event -> FormerEvents.isHandled(event, context));
    }

    @Override
    public Mono<TurnResult> answer(Plan plan, MessageContext context) {
        String words = plan.text();
        String tap = context.content() instanceof InboundMessage.Content.Text text ? text.choice() : "";
        if (context.isEmergency(words)) {
            return Mono.empty();
        }
        return Mono.justOrEmpty(events.of(tap.contains(":") ? tap : words, context))
                .switchIfEmpty(line(words, context))
                .flatMap(event -> dialogs.runTurn(context, event))
                .switchIfEmpty(Mono.defer(() ->
                        Mono.justOrEmpty(doubt(plan, context)).flatMap(event -> dialogs.runTurn(context, event))));
    }

    private Mono<Input.Event> line(String words, MessageContext context) {
        return FormerEvents.isHandled("bench-line", context)
                ? replies.ofText(words, context).map(call -> Input.Event.of("bench-line", Map.of("bench.said", words)))
                : Mono.empty();
    }

    /** Whoever has reported something may be speaking of that, so they are not asked for a category. */
    private Optional<Input.Event> doubt(Plan plan, MessageContext context) {
        boolean asks = FormerEvents.isHandled("unsure", context)
                && !context.isInDialog()
                && !context.mayBeForStaff(plan.situation())
                && plan.situation().reported().isEmpty();
        List<Command> commands = plan.likely().commands();
        return asks && commands.size() == 1 && commands.get(0) instanceof DialogCommand.Start start
                ? events.ofDoubt(start.request(), notifications.text(Notice.of("former-neither")), context)
                : Optional.empty();
    }
}
