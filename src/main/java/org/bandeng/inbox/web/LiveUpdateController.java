package org.bandeng.inbox.web;

import java.time.Duration;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.account.web.ChangedEvents;
import org.bandeng.community.ChangeFeed;
import org.bandeng.community.ResidentId;
import org.bandeng.inbox.AccessService;
import org.springframework.http.MediaType;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.BufferOverflowStrategy;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Notifies open pages of changes. Each page then fetches the new content itself, with the user's current permissions. */
@RestController
@RequiredArgsConstructor
class LiveUpdateController {

    private final ChangeFeed live;
    private final AccessService access;

    /**
     * Streams the id of each visible resident whose data changes. Starts with 0 (any resident) if something changed in the
     * {@code age} milliseconds since the page was requested.
     */
    @GetMapping(path = "/inbox/live", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
    Flux<ServerSentEvent<String>> live(
            @AuthenticationPrincipal StaffUser user, @RequestParam(defaultValue = "0") int age) {
        return ChangedEvents.of(live.changes()
                .onBackpressureBuffer(1_000, BufferOverflowStrategy.DROP_OLDEST)
                .filterWhen(changed -> access.canSeeResident(user, changed))
                .map(ResidentId::value)
                .mergeWith(Mono.just(0L).filter(anybody -> live.changedWithin(Duration.ofMillis(age)))));
    }
}
