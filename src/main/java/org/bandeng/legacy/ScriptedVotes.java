package org.bandeng.legacy;

import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.function.LongFunction;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.history.SecretTurns;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.data.JobHandler;
import org.bandeng.data.JobScheduler;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Erases a vote that a script takes from the conversation. The script's reply may repeat the vote in any words. */
@Component
@RequiredArgsConstructor
class ScriptedVotes implements JobHandler {

    private static final String ERASE_REPLY = "former-vote-reply";

    /** The reply must stay until it is delivered. Nobody sees it in the inbox meanwhile. */
    private static final Duration DELIVERED = Duration.ofMinutes(10);

    private final Transcript transcript;
    private final JobScheduler scheduler;
    private final Clock clock;

    /** Conceals this message. If the script knew the vote already and asked back, it also conceals the message before, and the one with the vote's words. */
    Mono<Void> conceal(MessageContext context, String vote) {
        boolean askedBack =
                SecretTurns.holdsVote(context.dialogState(), context.release().scripts());
        return conceal(context.messageId()).then(askedBack ? concealEarlier(context, vote) : Mono.empty());
    }

    private Mono<Void> concealEarlier(MessageContext context, String vote) {
        long pending = context.before().pendingMessageId();
        return transcript
                .findRecent(context.resident().id(), context.messageId(), vote)
                .filter(said -> said != pending)
                .flatMap(this::conceal)
                .then(conceal(pending));
    }

    private Mono<Void> conceal(long message) {
        return transcript
                .redact(message)
                .then(scheduler.schedule(ERASE_REPLY, message, clock.instant().plus(DELIVERED)));
    }

    @Override
    public Map<String, LongFunction<Mono<Void>>> jobs() {
        return Map.of(ERASE_REPLY, transcript::eraseReplyTo);
    }
}
