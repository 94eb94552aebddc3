package org.bandeng.community;

import java.time.Instant;
import reactor.core.publisher.Flux;

/** Lists what a resident took part in, for the resident's own page and the chat. */
public interface ParticipationSource {

    /**
     * One action of a resident.
     *
     * @param action selects the notification text {@code mine-ACTION}
     * @param path the path of its page; empty if it has none
     */
    record Participation(String action, String title, String path, Instant at) {}

    Flux<Participation> participationOf(ResidentId resident);
}
