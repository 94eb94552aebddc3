package org.bandeng.notification;

import java.util.LinkedHashMap;
import java.util.Map;
import lombok.AccessLevel;
import lombok.With;
import org.bandeng.community.OpenId;
import org.bandeng.community.ResidentId;
import org.jspecify.annotations.Nullable;

/**
 * A message that is being sent.
 *
 * @param notice the notice's name; empty for a bot reply
 * @param facts the values available to a template
 * @param media our id of the picture to send; null for text
 * @param aiMade whether the text is AI-generated, which WeChat requires to be marked
 * @param important whether a home visit is needed if it cannot be delivered
 * @param templateId the template of an unconfirmed attempt, which a retry must reuse; empty if any route is allowed
 * @param attempt the attempt number, starting at 1
 * @param unasked whether it is an invitation or general news, which must not use a template message
 * @param waited whether an earlier try found no way to send it
 * @param late whether it has waited, so that it may no longer be true
 */
public record PendingMessage(
        long messageId,
        ResidentId resident,
        OpenId openId,
        @With(AccessLevel.PRIVATE) String notice,
        @With Map<String, String> facts,
        @With String text,
        @With(AccessLevel.PRIVATE) Map<String, String> choices,
        @Nullable Long media,
        boolean aiMade,
        boolean important,
        String templateId,
        int attempt,
        Priority priority,
        boolean unasked,
        boolean waited,
        boolean late) {

    /** The name of a reply that staff have written. */
    public static final String STAFF_REPLY = "reply";

    public boolean urgent() {
        return priority == Priority.URGENT;
    }

    boolean isStaffReply() {
        return notice.equals(STAFF_REPLY);
    }

    public PendingMessage withFact(String name, String value) {
        Map<String, String> more = new LinkedHashMap<>(facts);
        more.put(name, value);
        return withFacts(more);
    }

    /** Returns a copy without choices. */
    PendingMessage asText(String plain) {
        return withText(plain).withChoices(Map.of());
    }

    /** Returns a copy that fills the templates of another notice. */
    PendingMessage asNotice(String other, Map<String, String> otherFacts) {
        return withNotice(other).withFacts(otherFacts);
    }

    /** Creates a text message that is not stored in the outbox. It is urgent, because it gets no second attempt. */
    static PendingMessage unrecorded(OpenId openId, String text) {
        return new PendingMessage(
                0,
                new ResidentId(0),
                openId,
                "",
                Map.of(),
                text,
                Map.of(),
                null,
                false,
                false,
                "",
                1,
                Priority.URGENT,
                false,
                false,
                false);
    }

    /** Reads the tappable answers as the database has them. */
    public static Map<String, String> choices(@Nullable String stored) {
        Map<String, String> choices = new LinkedHashMap<>();
        if (stored != null) {
            stored.lines().map(line -> line.split("\t", 2)).forEach(pair -> choices.put(pair[0], pair[1]));
        }
        return choices;
    }
}
