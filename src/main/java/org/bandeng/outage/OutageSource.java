package org.bandeng.outage;

import org.bandeng.community.ResidentId;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The outages, as the chat needs them. */
public interface OutageSource {

    /** Returns the running and coming outages, the earliest first. */
    Flux<Outage> current();

    /** Remembers that the bot has told a resident of an outage. */
    Mono<Void> addEnquirer(long id, ResidentId resident);

    /** Returns whether the bot has told the resident of it since it began. */
    Mono<Boolean> hasEnquiredDuring(Outage outage, ResidentId resident);
}
