package org.bandeng.data;

import java.time.Instant;
import reactor.core.publisher.Mono;

/** Erases the personal data in the tables of one feature. */
public interface PersonalDataStore {

    /** Erases what is stored about a resident, in the caller's transaction. */
    Mono<Void> erase(long residentId);
    /** Erases names from before that time of people without WeChat, who cannot ask for it. */
    default Mono<Void> expire(Instant before) {
        return Mono.empty();
    }

    /** Erases what belongs to messages that have become too old, in the caller's transaction. */
    default Mono<Void> eraseMessages(Long[] ids) {
        return Mono.empty();
    }
}
