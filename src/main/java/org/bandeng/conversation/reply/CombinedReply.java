package org.bandeng.conversation.reply;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.notification.HeldMessage;

/**
 * A reply with the held messages that fit into it. It asks at most one question, which comes last, so that a typed number has one
 * meaning.
 *
 * @param own the reply to the resident's message; may be empty
 * @param waiting the number of messages that stay held
 */
record CombinedReply(String own, Occasion occasion, List<HeldMessage> carried, int waiting) {

    /** WeChat takes 2048 bytes. The rest is left for the line about further messages. */
    private static final int LONGEST_BYTES = 1920;

    private static final String GAP = "\n\n";

    /** What the resident is doing, which decides what may come between. */
    enum Occasion {
        /** The reply ends a matter, or the resident has asked for the messages. */
        FREE,
        /** The reply asks something. News goes before it, and other questions wait. */
        QUESTION,
        /** After any other message, 是 would no longer answer the confirmation. */
        CONFIRMATION,
        /** The advice comes first, and only news follows. */
        EMERGENCY;

        boolean admits(HeldMessage message) {
            return this == FREE || message.urgent() || (this != CONFIRMATION && !message.asks() && !message.unasked());
        }
    }

    static CombinedReply of(String own, Occasion occasion, List<HeldMessage> held) {
        List<HeldMessage> carried = new ArrayList<>();
        int room = LONGEST_BYTES - bytes(own);
        for (HeldMessage message : held.stream().filter(occasion::admits).toList()) {
            room -= bytes(GAP + message.text());
            // A message that fits nowhere is cut like any other long text, or it would block the rest for ever.
            if (room < 0 && !(own.isEmpty() && carried.isEmpty())) {
                break;
            }
            // A clerk may have asked 请问是几楼, with or without a question mark. The answer, 2, must not rate a survey.
            if (message.asks() && carried.stream().anyMatch(HeldMessage::byStaff)) {
                break;
            }
            carried.add(message);
            if (message.asks()) {
                break;
            }
        }
        return new CombinedReply(own, occasion, carried, held.size() - carried.size());
    }

    /** Returns a copy without the messages that went another way meanwhile. */
    CombinedReply keeping(List<Long> ids) {
        return new CombinedReply(
                own,
                occasion,
                carried.stream().filter(message -> ids.contains(message.id())).toList(),
                waiting);
    }

    String text(NotificationTexts texts) {
        boolean heldAsks = carried.stream().anyMatch(HeldMessage::asks);
        List<String> parts =
                new ArrayList<>(carried.stream().map(HeldMessage::text).toList());
        parts.add(occasion == Occasion.QUESTION && !heldAsks ? parts.size() : 0, own);
        // What waits for the end of a question comes by itself.
        if (waiting > 0 && occasion == Occasion.FREE) {
            String more = texts.render(
                    heldAsks ? "held-more-after-answer" : "held-more", Map.of("count", String.valueOf(waiting)));
            parts.add(more);
        }
        return parts.stream().filter(part -> !part.isEmpty()).collect(Collectors.joining(GAP));
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
