package org.bandeng.api.rest;

import java.time.temporal.ChronoUnit;
import java.util.List;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.Scope;
import org.bandeng.community.Utility;
import org.bandeng.outage.Outage;
import org.jspecify.annotations.Nullable;

/** Announces an outage. {@code openapi.json} describes the fields. */
public record NoticeRequest(
        @Nullable String utility,
        @Nullable List<@Nullable Long> placeIds,
        @Nullable Boolean wholeCommunity,
        @Nullable String startsAt,
        @Nullable String endsAt,
        @Nullable String description)
        implements StrictRequest {

    private static final int MAX_PLACES = 500;

    /** An empty list does not mean everybody, because a caller's bug would then wake the whole community. */
    Outage.Terms toTerms(PlaceDirectory directory, Scope scope) {
        List<@Nullable Long> ids = placeIds == null ? List.of() : placeIds;
        Fields.require(
                ids.isEmpty() == Boolean.TRUE.equals(wholeCommunity),
                "placeIds",
                "or \"wholeCommunity\": true is required, but not both");
        Fields.require(ids.size() <= MAX_PLACES, "placeIds", "may have at most %d ids".formatted(MAX_PLACES));
        return new Outage.Terms(
                Fields.required("utility", Fields.choice("utility", utility, Utility.class)),
                ids.stream()
                        .map(id -> Fields.place("placeIds", Fields.required("placeIds", id), directory, scope)
                                .id())
                        .toList(),
                Fields.required("startsAt", Fields.time("startsAt", startsAt)).truncatedTo(ChronoUnit.SECONDS),
                Fields.required("endsAt", Fields.time("endsAt", endsAt)).truncatedTo(ChronoUnit.SECONDS),
                Fields.optional("description", description, Outage.Terms.LONGEST_DESCRIPTION));
    }
}
