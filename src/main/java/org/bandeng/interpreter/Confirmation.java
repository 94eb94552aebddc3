package org.bandeng.interpreter;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import lombok.With;
import org.bandeng.data.Coded;
import org.bandeng.dialog.NotificationTexts;

/**
 * A guess that waits for the resident's yes. Only the next text can answer it, and any other text drops it.
 *
 * @param tickets the numbers of the tickets in question, in the order in which they were listed
 * @param words the message that led to the guess
 * @param messageId that message's id in the transcript
 * @param detail the assignee's action, the number to call in danger, or the new place;  empty for the other kinds
 * @param told what the resident will read of an assignee's words; empty for the other kinds
 */
public record Confirmation(
        Kind kind,
        @With List<String> tickets,
        @With String words,
        @With long messageId,
        String detail,
        String told) {

    /** After this time, a yes is probably about something else. */
    public static final Duration LIFE = Duration.ofHours(3);

    public Confirmation {
        tickets = List.copyOf(tickets);
        // Missing in states that an earlier version stored.
        detail = Objects.requireNonNullElse(detail, "");
        told = Objects.requireNonNullElse(told, "");
    }

    public Confirmation(Kind kind, List<String> tickets, String words, long messageId, String detail) {
        this(kind, tickets, words, messageId, detail, "");
    }

    /** What the resident is asked. The code is the prefix of the texts in {@code notices-confirmation.yaml}. */
    public enum Kind implements Coded {
        WITHDRAW,
        SOLVED,
        RESTORE,
        /** Whether to drop the report that is being taken. */
        ABANDON,
        DANGER,
        /** Whether anybody is still in danger. As for {@link #DANGER}, a yes means danger, so a stray yes lowers nothing. */
        STILL_DANGER,
        /** Whether somebody should come today, after a protest against the deadline. */
        TODAY,
        /** What a repair still needs. Unlike the others, it takes a place or a problem as its answer. */
        REPAIR,
        /** Whether an assignee's words were meant as a command. */
        WORK,
        /** Whether to move a ticket to the place that the words name. */
        RELOCATE,
        /** Whether the sender has left the community. */
        MOVE_AWAY
    }

    /** Returns whether it asks somebody who may harm themselves about danger. */
    public boolean isAboutCrisis(NotificationTexts texts) {
        return kind == Kind.DANGER && detail.equals(texts.render("crisis-number", Map.of()));
    }

    public static Confirmation of(Kind kind, List<String> tickets, String words) {
        return new Confirmation(kind, tickets, words, 0, "");
    }

    /** Returns how long it can be answered. Any words answer a repair's question, so a later report must not meet it. */
    public Duration life() {
        return kind == Kind.REPAIR ? KnownTicket.ONE_TALK : LIFE;
    }
}
