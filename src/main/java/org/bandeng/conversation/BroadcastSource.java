package org.bandeng.conversation;

import java.util.List;
import java.util.function.Function;
import org.bandeng.community.PlaceId;
import org.bandeng.community.ResidentId;
import org.bandeng.notification.Notification;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Whoever announces something to all who live somewhere; {@link BroadcastJob} sends it to each of them once. */
public interface BroadcastSource {

    /** What its broadcasts are about, such as {@code occasion}; each source has its own. */
    String subject();

    /** What is to be sent about a subject now; empty: nothing any more. */
    Mono<Broadcast> load(long id, String notice);

    /**
     * One notification for many.
     *
     * @param place where they live; null: everywhere
     * @param recipients selects those whom it concerns from a batch of those who live there
     */
    record Broadcast(
            @Nullable PlaceId place,
            Notification notification,
            Function<List<ResidentId>, Mono<List<ResidentId>>> recipients) {

        /** For all who live there. */
        public Broadcast(@Nullable PlaceId place, Notification notification) {
            this(place, notification, Mono::just);
        }
    }
}
