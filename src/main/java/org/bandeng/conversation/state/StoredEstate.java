package org.bandeng.conversation.state;

import java.time.Duration;
import java.time.Instant;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.interpreter.KnownTicket;
import org.jspecify.annotations.Nullable;

/**
 * The estate that a resident has last named, or whose location they have shared.
 *
 * @param located whether it comes from a location
 */
public record StoredEstate(long id, Instant at, boolean located) {

    private static final Duration LIFE = Duration.ofDays(1);

    /** Returns the estate; null once a day has passed. */
    public @Nullable Place named(PlaceDirectory directory, Instant now) {
        return now.isAfter(at.plus(LIFE))
                ? null
                : directory.place(new PlaceId(id)).orElse(null);
    }

    /** Returns the estate of a location that belongs to the present talk; else null. */
    public @Nullable Place located(PlaceDirectory directory, Instant now) {
        return located && !now.isAfter(at.plus(KnownTicket.ONE_TALK)) ? named(directory, now) : null;
    }
}
