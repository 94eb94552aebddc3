package org.bandeng.knowledge.document;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.bandeng.nlu.passage.Passage;
import org.bandeng.nlu.passage.Passages;
import org.jspecify.annotations.Nullable;

/**
 * A text of the office from which residents are answered.
 *
 * @param title named to residents as the source
 * @param validUntil the last day on which it is used; null if it does not expire
 */
public record Document(
        long id, String title, String content, @Nullable LocalDate validUntil, Instant updatedAt) {

    public boolean isValidOn(LocalDate day) {
        return validUntil == null || !day.isAfter(validUntil);
    }

    public List<Passage> passages() {
        return Passages.of(title, content);
    }
}
