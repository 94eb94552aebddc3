package org.bandeng.notification;

import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.bandeng.community.ResidentId;
import org.jspecify.annotations.Nullable;

/**
 * A reply or notification: a text from {@code dialogs/notices} with its placeholder values.
 *
 * @param question the question that it asks; null if there is none
 * @param reserve how many of WeChat's five messages must remain for more urgent notices
 * @param confidential whether the inbox hides it
 * @param expiresAt when it is out of date if it is still held; null for the usual time
 */
public record Notice(
        String name,
        Map<String, String> facts,
        @Nullable ChatQuestion question,
        int reserve,
        boolean confidential,
        @Nullable Instant expiresAt) {

    /** The fact that is put before the text unless the text has it, as an office's own wording may not. */
    public static final String LEAD = "lead";

    public static Notice of(String name) {
        return new Notice(name, Map.of(), null, 1, false, null);
    }
    /** Fills a placeholder. A collection gives one line per element. */
    public Notice with(String blank, Object value) {
        Map<String, String> more = new HashMap<>(facts);
        more.put(
                blank,
                value instanceof Collection<?> lines
                        ? lines.stream().map(String::valueOf).collect(Collectors.joining("\n"))
                        : value.toString());
        return new Notice(name, more, question, reserve, confidential, expiresAt);
    }

    /** Fills {@code name} with a resident's name, which is erased with them. The resident is null if they have no WeChat. */
    public Notice naming(@Nullable ResidentId resident, String called) {
        Notice named = with("name", called);
        return resident == null || called.isEmpty() ? named : named.with("named", resident.value());
    }

    public Notice asking(ChatQuestion asked) {
        return new Notice(name, facts, asked, reserve, confidential, expiresAt);
    }
    /** Returns a copy with {@link Priority#URGENT}. Use it only for danger to people. */
    public Notice urgent() {
        return new Notice(name, facts, question, 0, confidential, expiresAt);
    }

    public Priority priority() {
        return reserve == 0 ? Priority.URGENT : Priority.LOW;
    }

    public Notice asConfidential() {
        return new Notice(name, facts, question, reserve, true, expiresAt);
    }

    public Notice expiringAt(@Nullable Instant time) {
        return new Notice(name, facts, question, reserve, confidential, time);
    }
}
