package org.bandeng.conversation.state;

import org.bandeng.conversation.Arrival;
import reactor.core.publisher.Mono;

/** A resident's conversation during one turn. {@link LockedConversations} has one kind in Redis and one without it. */
public interface LockedConversation {

    /** Returns the fencing token, the pace and the state, as far as they are known without PostgreSQL. */
    ConversationLock.Acquired turn();

    /** Returns the state before the turn. */
    Mono<StoredConversation> load(Arrival arrival);

    /** Adds to the turn's changes what PostgreSQL must know of the new state. */
    Mono<Void> save(Arrival arrival, StoredConversation state);
}
