package org.bandeng.community;

import java.time.Instant;
import reactor.core.publisher.Flux;

/** Lists what a resident took part in, for the resident's own page and the chat. */
public interface ParticipationSource {

    /**
     * One thing that a resident did.
     *
     * @param action its text is the notice {@code mine-ACTION}
     * @param path its page; empty: it has none
     */
    record Participation(String action, String title, String path, Instant at) {}

    Flux<Participation> participationOf(ResidentId resident);
}
