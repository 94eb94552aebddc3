package org.bandeng.topic;

import java.time.Instant;
import java.util.regex.Pattern;
import org.bandeng.community.ResidentId;
import org.bandeng.ticket.TicketNumber;
import org.jspecify.annotations.Nullable;

/**
 * Something that was said or shown in a topic.
 *
 * @param author a party of a closed topic, or the option that a voter chose; empty: anonymous
 * @param ticketNumber the ticket that it became; null: none
 * @param consent how far the request to show a statement has come
 * @param round counts the entries of one author and kind from 1
 */
public record TopicEntry(
        long id,
        long topicId,
        Kind kind,
        @Nullable ResidentId residentId,
        String author,
        String content,
        @Nullable Long mediaId,
        @Nullable TicketNumber ticketNumber,
        Consent consent,
        int round,
        Instant at) {

    private static final Pattern AMOUNT =
            Pattern.compile("(?<![元楼栋\\p{Nd}])\\p{Nd}{3}|[\\p{Nd}一二两三四五六七八九十][百千万块元%]|方案");

    /** Returns whether a party's words may be an offer or a secret limit. The party is then asked whether to show them. */
    public static boolean namesAmount(String words) {
        return AMOUNT.matcher(words).find();
    }

    /** Returns whether its author has refused to show it, or did not answer when the bot asked at once. With their consent it is an offer. */
    public boolean isWithheld() {
        return isOwnStatement() && (consent == Consent.REFUSED || namesAmount(content));
    }

    /** Returns whether the mediator may ask its author to show it to the other side. A picture cannot be an offer. */
    public boolean isShareable() {
        return isOwnStatement() && !isWithheld() && mediaId == null;
    }

    /** Returns whether the mediator has asked to show it, and its author has not answered. */
    public boolean awaitsConsent() {
        return isOwnStatement() && consent == Consent.ASKED;
    }

    /** Returns whether it belongs to the anonymous discussion. Pages leave out its time, which would tell who wrote it. */
    public boolean isOpinion() {
        return kind == Kind.FOR || kind == Kind.AGAINST || kind == Kind.COMMENT;
    }

    /** Anonymous demands and the bot's notes about a party's answers are statements too. */
    private boolean isOwnStatement() {
        return kind == Kind.STATEMENT && residentId != null && !author.isEmpty();
    }

    /** Where the question stands whether a statement may be shown. A yes turns it into an offer. */
    public enum Consent {
        NONE,
        ASKED,
        REFUSED
    }

    /** What an entry is. */
    public enum Kind {
        FOR,
        AGAINST,
        COMMENT,
        MINUTES,
        /** A line of the minutes that becomes an action item when the meeting ends. */
        RESOLUTION,
        PROGRESS,
        /** What a resident says about the result. */
        FEEDBACK,
        /** What a party tells the mediator. The other side does not see it. */
        STATEMENT,
        OFFER,
        TERMS
    }
}
