package org.bandeng.api.rest;

import java.time.Instant;
import java.util.List;
import org.bandeng.community.PlaceId;
import org.bandeng.outage.Outage;

/** An outage as other systems get it. */
public record NoticeResource(
        long id,
        String utility,
        List<Long> placeIds,
        String place,
        Instant startsAt,
        Instant endsAt,
        String description) {

    static NoticeResource of(Outage outage) {
        Outage.Terms terms = outage.terms();
        return new NoticeResource(
                outage.id(),
                terms.utility().code(),
                terms.places().stream().map(PlaceId::value).toList(),
                outage.venue(),
                terms.startsAt(),
                terms.endsAt(),
                terms.description());
    }
}
