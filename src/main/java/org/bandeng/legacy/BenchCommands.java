package org.bandeng.legacy;

import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.conversation.command.FeatureHandlers;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Runs chat commands for a script. They are looked up late, because they need the dialogs themselves. */
@Component
@RequiredArgsConstructor
class BenchCommands {

    private final ObjectProvider<ChatFeature> features;
    private final ObjectProvider<FeatureHandlers> handler;
    private final FormerReplies replies;
    private final NotificationService notifications;

    /** Runs a command by its name; empty if it did nothing. */
    Mono<Notice> run(String name, ChatCommand.Arguments arguments, MessageContext context) {
        return Flux.fromStream(features.stream())
                .flatMapIterable(ChatFeature::commands)
                .filter(command -> command.name().equals(name))
                .next()
                .flatMap(command -> command.action().run(arguments, context));
    }

    /** Returns the reply to a typed command, or to the id of a former button with words after it. */
    Mono<String> reply(String line, MessageContext context) {
        String[] parts = (line.strip() + " ").split(" ", 2);
        return replies.meaningOfTap(parts[0], context)
                .flatMap(call -> run(
                        call.command(),
                        new ChatCommand.Arguments(
                                call.arguments().number(), call.arguments().words(), parts[1].strip()),
                        context))
                .map(notifications::text)
                .switchIfEmpty(Mono.defer(() -> typed(line.strip(), context)))
                .defaultIfEmpty(notifications.text(Notice.of("command-outdated")));
    }

    /** The script words the reply, so the command must not repeat a dialog's question. */
    private Mono<String> typed(String line, MessageContext context) {
        MessageContext alone = context.with(StoredConversation.EMPTY);
        return handler.getObject().handleLine(line, alone).map(TurnResult::reply);
    }
}
