package org.bandeng.conversation;

import java.util.Map;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.ReplyPart;

/**
 * The thing that a ticket is about. Conditions in the receipt's script could word it too, but each one doubles the cases that the
 * checker must try for every script that calls it.
 *
 * @param subject empty if it is not known
 */
record ReportedThing(String category, String subject) {

    private static final String SUBJECT = "ticket.subject";

    /** Reads a ticket's script variables, and lets the title stand in for a thing that is not known. */
    static ReportedThing takeFrom(Map<String, String> ticket) {
        var thing = new ReportedThing(ticket.getOrDefault("ticket.category", ""), ticket.getOrDefault(SUBJECT, ""));
        if (thing.subject.isEmpty() && ticket.containsKey("ticket.title")) {
            ticket.put(SUBJECT, ticket.get("ticket.title"));
        }
        return thing;
    }

    /** Returns whether a part suggests a photo of what cannot be seen, such as a noise. */
    boolean isUnseenBy(ReplyPart part, NotificationTexts texts) {
        return part.is(ReplyPart.Kind.HINT)
                && part.text().contains("照片")
                && texts.isListed("unseen", subject.isEmpty() ? category : subject);
    }
}
