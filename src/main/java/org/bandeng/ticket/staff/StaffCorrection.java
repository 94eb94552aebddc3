package org.bandeng.ticket.staff;

import java.time.Instant;
import org.bandeng.community.PlaceId;
import org.bandeng.community.StaffId;
import org.bandeng.ticket.TicketNumber;
import org.jspecify.annotations.Nullable;

/**
 * A training example or place alias learned from a staff correction.
 *
 * @param words the resident's text without personal data, or the alias of a place
 * @param category the correct category; empty for a place alias
 * @param place the place that the alias refers to; null for a category correction
 * @param ticket the corrected ticket
 * @param staff who made the correction
 * @param withdrawnBy who withdrew the correction; null while it is active
 */
public record StaffCorrection(
        long id,
        String words,
        String category,
        @Nullable PlaceId place,
        TicketNumber ticket,
        StaffId staff,
        Instant learnedAt,
        @Nullable StaffId withdrawnBy) {

    public boolean counts() {
        return withdrawnBy == null;
    }
}
