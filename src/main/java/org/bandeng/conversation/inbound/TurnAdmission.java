package org.bandeng.conversation.inbound;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.bandeng.community.OpenId;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Limits the turns in progress, so that an overloaded program needs no more memory and an emergency waits behind few others. */
@Component
public class TurnAdmission {

    /** Two cores finish so many turns well within WeChat's five seconds. */
    static final int MAX_TURNS = 256;

    private static final int MAX_SENDERS = 50_000;

    private final AtomicInteger turns = new AtomicInteger();

    /** The place of an emergency often comes in a second message, which says nothing of danger. */
    private final Cache<OpenId, Boolean> inDanger = Caffeine.newBuilder()
            .maximumSize(MAX_SENDERS)
            .expireAfterWrite(Duration.ofMinutes(30))
            .build();

    /** The key of each sender's latest postponed message. Their next one must not overtake it. */
    private final Cache<OpenId, String> postponed = Caffeine.newBuilder()
            .maximumSize(MAX_SENDERS)
            .expireAfterWrite(Duration.ofMinutes(10))
            .build();

    /** Lets the sender's next messages in, however busy the program is. */
    public void noteEmergency(OpenId sender) {
        inDanger.put(sender, true);
    }

    /**
     * Returns whether the message is processed now. If not, the caller keeps it and calls {@link #caughtUp} once it is done.
     *
     * @param isEmergency asked only if the message would have to wait
     */
    boolean admits(InboundMessage message, BooleanSupplier isEmergency) {
        OpenId sender = message.openId();
        if ((turns.get() < MAX_TURNS && postponed.getIfPresent(sender) == null)
                || inDanger.getIfPresent(sender) != null) {
            return true;
        }
        if (isEmergency.getAsBoolean()) {
            noteEmergency(sender);
            return true;
        }
        // Nobody knows yet whether a voice message is a call for help.
        if (message.content() instanceof InboundMessage.Content.Voice && turns.get() < 2 * MAX_TURNS) {
            return true;
        }
        postponed.put(sender, message.key());
        return false;
    }

    /** Returns whether turns wait for the processor, so that work which can wait should. */
    public boolean isBusy() {
        return turns.get() > MAX_TURNS / 8;
    }

    void caughtUp(InboundMessage message) {
        postponed.asMap().remove(message.openId(), message.key());
    }

    /** Counts the turn while it runs. */
    <T> Mono<T> counted(Mono<T> turn) {
        return Mono.using(turns::incrementAndGet, count -> turn, count -> turns.decrementAndGet());
    }
}
