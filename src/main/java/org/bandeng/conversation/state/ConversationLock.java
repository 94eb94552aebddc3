package org.bandeng.conversation.state;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import lombok.With;
import org.bandeng.community.OpenId;
import org.bandeng.community.ResidentId;
import org.bandeng.conversation.reply.Reply;
import reactor.core.publisher.Mono;

/**
 * A per-resident lock shared by all instances. It ensures that a resident's messages are processed once each, one at a time and
 * in order of arrival.
 */
public interface ConversationLock {

    /**
     * Waits for the message's turn. The result arrives on an I/O thread, so the caller must move long work to another thread.
     *
     * @return an {@link Acquired} turn, or the {@link AlreadyHandled} one of an earlier delivery of the same message
     */
    Mono<Turn> acquire(OpenId openId, String messageKey);

    /** Reads a conversation without locking it. During a turn, returns the state from before that turn. */
    Mono<StoredConversation> peek(OpenId openId);

    /** Renews the lease during a long turn. Completes after {@code limit}. */
    Mono<Void> renew(Acquired turn, Duration limit);

    /** Ends the turn: stores the state and the reply, releases the lock and notifies open staff pages. */
    Mono<Void> commit(Acquired turn, ResidentId resident, StoredConversation state, Reply reply);

    /** Releases the lock without storing anything. The message may be delivered again. */
    Mono<Void> release(Acquired turn);

    /** Lets every instance know that a message is kept for later. */
    Mono<Void> markKept(OpenId openId, String messageKey, Instant arrivedAt);

    /** The result of {@link #acquire}. */
    sealed interface Turn {}

    /**
     * This message holds the lock.
     *
     * @param fence the fencing token, higher than that of any earlier turn of the resident
     * @param lease proves ownership of the lock
     * @param pace the resident's number of turns within about 20 seconds, including this one
     * @param waited whether an earlier turn held the lock when the message arrived
     * @param keptBefore the keys of earlier messages that were kept lately; they may have been processed since
     */
    record Acquired(
            OpenId openId,
            String messageKey,
            long fence,
            String lease,
            StoredConversation state,
            int pace,
            @With boolean waited,
            List<String> keptBefore)
            implements Turn {}

    /** The message has already been processed. */
    record AlreadyHandled(Reply reply) implements Turn {}
}
