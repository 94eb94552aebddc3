package org.bandeng.conversation.confirmation;

import java.time.Duration;
import java.util.List;
import org.bandeng.data.Coded;

/**
 * A guess that waits for the resident's yes. It is no dialog: only the next text can answer it, and any other text drops it.
 *
 * @param tickets the numbers of the tickets in question, in the order in which they were listed
 * @param words the message that led to the guess
 * @param messageId that message's id in the transcript
 */
public record Confirmation(Kind kind, List<String> tickets, String words, long messageId) {

    /** After this time, a yes is probably about something else. */
    public static final Duration LIFE = Duration.ofHours(3);

    public Confirmation {
        tickets = List.copyOf(tickets);
    }

    /** What the resident is asked. The code is the prefix of the texts in {@code notices-confirmation.yaml}. */
    public enum Kind implements Coded {
        WITHDRAW,
        SOLVED,
        RESTORE,
        /** Whether to drop the report that is being taken. */
        ABANDON,
        DANGER
    }
}
