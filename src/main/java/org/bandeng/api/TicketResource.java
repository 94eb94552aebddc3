package org.bandeng.api;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import lombok.With;
import org.bandeng.community.StaffId;
import org.jspecify.annotations.Nullable;

/**
 * A ticket as other systems get it. {@code openapi.json} describes the fields.
 *
 * @param reporter null in lists and webhooks, and for a reporter who uses WeChat
 */
public record TicketResource(
        String number,
        int version,
        String status,
        @Nullable String outcome,
        String category,
        String title,
        String description,
        @Nullable Long placeId,
        String place,
        String plate,
        String bay,
        String charger,
        boolean urgent,
        boolean confidential,
        String priority,
        List<String> tags,
        String level,
        String office,
        @Nullable Person assignee,
        @Nullable String mergedInto,
        List<ExternalNumber> externalNumbers,
        @With @Nullable Reporter reporter,
        Instant openedAt,
        Instant updatedAt,
        @Nullable Instant dueAt,
        @Nullable Instant resolveBy,
        List<Integer> ratings,
        List<Rating> ratedResolutions,
        String gist,
        boolean discarded) {

    /** A rating with the person whose resolution it is about. */
    public record Rating(int score, @Nullable Person resolver) {}

    /** A staff member. */
    public record Person(long id, String name) {

        static @Nullable Person of(@Nullable StaffId id, Map<StaffId, String> names) {
            return id == null ? null : new Person(id.value(), names.getOrDefault(id, ""));
        }
    }

    /** A reporter without WeChat, masked as on the ticket's page. */
    public record Reporter(String name, String phone) {}
}
