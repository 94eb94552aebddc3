package org.bandeng.outage.chat;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.command.FeatureHandlers;
import org.bandeng.conversation.handler.CommandHandler;
import org.bandeng.conversation.handler.CommandHandlers;
import org.bandeng.interpreter.command.GeneralCommand;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Carries out the commands about outages. */
@Component
@RequiredArgsConstructor
public class OutageHandlers implements CommandHandlers {

    private final OutageCommands outages;
    private final FeatureHandlers features;

    @Override
    public List<CommandHandler<?>> handlers() {
        return List.of(CommandHandler.of(GeneralCommand.Outage.class, this::answer));
    }

    private Mono<TurnResult> answer(GeneralCommand.Outage command, MessageContext context) {
        boolean endsReport = command.kind() == GeneralCommand.Outage.Kind.PLACED;
        return outages.reply(command, context)
                .flatMap(reply -> features.answerWith(
                        reply, endsReport ? context.with(context.before().withoutTop()) : context));
    }
}
