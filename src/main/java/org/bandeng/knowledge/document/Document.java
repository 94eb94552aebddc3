package org.bandeng.knowledge.document;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.bandeng.community.OrganisationId;
import org.bandeng.community.Owner;
import org.bandeng.community.PlaceId;
import org.bandeng.nlu.passage.Passage;
import org.bandeng.nlu.passage.Passages;
import org.jspecify.annotations.Nullable;

/**
 * A text of the office from which residents are answered.
 *
 * @param title named to residents as the source
 * @param validUntil the last day on which it is used; null if it does not expire
 * @param ownerChecked false if nobody has chosen its owner among several estates
 */
public record Document(
        long id,
        String title,
        String content,
        @Nullable LocalDate validUntil,
        Instant updatedAt,
        @Nullable PlaceId placeId,
        @Nullable OrganisationId organisationId,
        boolean ownerChecked) {

    /** Creates a document that is not stored in this form yet. Its id is 0 unless it replaces one. */
    public static Document draft(
            long id, String title, String content, @Nullable LocalDate validUntil, Owner owner, boolean ownerChecked) {
        return new Document(
                id, title, content, validUntil, Instant.EPOCH, owner.estate(), owner.organisation(), ownerChecked);
    }

    public Owner owner() {
        return new Owner(placeId, organisationId);
    }

    public boolean isValidOn(LocalDate day) {
        return validUntil == null || !day.isAfter(validUntil);
    }

    public List<Passage> passages() {
        return Passages.of(title, content);
    }
}
