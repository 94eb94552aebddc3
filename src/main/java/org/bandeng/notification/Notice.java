package org.bandeng.notification;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A text of {@code dialogs/notices*.yaml} with the values of its blanks: a reply, or a notification.
 *
 * @param question what it asks; null: nothing
 * @param reserve how many of WeChat's five messages must remain for more urgent notices
 * @param confidential whether the inbox hides it
 */
public record Notice(
        String name, Map<String, String> facts, @Nullable ChatQuestion question, int reserve, boolean confidential) {

    public static Notice of(String name) {
        return new Notice(name, Map.of(), null, 1, false);
    }
    /** Fills a blank. A collection gives one line per element. */
    public Notice with(String blank, Object value) {
        Map<String, String> more = new HashMap<>(facts);
        more.put(
                blank,
                value instanceof Collection<?> lines
                        ? lines.stream().map(String::valueOf).collect(Collectors.joining("\n"))
                        : value.toString());
        return new Notice(name, more, question, reserve, confidential);
    }

    public Notice asking(ChatQuestion asked) {
        return new Notice(name, facts, asked, reserve, confidential);
    }
    /** The same; it may use the last message that WeChat allows. */
    public Notice urgent() {
        return new Notice(name, facts, question, 0, confidential);
    }

    public Notice inConfidence() {
        return new Notice(name, facts, question, reserve, true);
    }
}
