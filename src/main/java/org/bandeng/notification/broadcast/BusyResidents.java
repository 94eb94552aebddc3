package org.bandeng.notification.broadcast;

import org.bandeng.community.ResidentId;
import reactor.core.publisher.Mono;

/** Knows residents who are in the middle of something that an invitation must not interrupt. */
public interface BusyResidents {

    Mono<Boolean> isBusy(ResidentId resident);
}
