package org.bandeng.interpreter;

import java.time.Duration;
import java.time.LocalDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import lombok.With;
import org.bandeng.chinese.Excerpt;
import org.bandeng.community.PlaceId;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.nlu.danger.Triage;
import org.jspecify.annotations.Nullable;

/**
 * A ticket that a message may be about. Its times are ages.
 *
 * @param script the name of its category
 * @param words the original report; empty for a neighbour's ticket
 * @param place the place as text; for a neighbour's ticket without the room
 * @param told how long ago the last message about it was, or the last step of its assignee
 * @param changed how long ago it was changed
 * @param surveyed how long ago the sender was asked for a rating; null if no rating is awaited
 * @param rated whether the sender has just rated it, so that the rating can be corrected
 * @param declined whether the sender does not want to be asked for a rating
 * @param listed its position in the list that was just shown, from 1; 0 if it was not in it
 * @param triage that of the sender's own open emergency
 * @param staffOnly whether it is an alarm that only staff can lower
 * @param today whether it is a matter for today already
 * @param withCompany whether a property company holds it or has held it, and so reads what is added
 * @param quoted whether it is the sender's own, and has a quote that has reached them and that they can answer
 */
public record KnownTicket(
        String number,
        String script,
        String title,
        @With String words,
        String place,
        @Nullable PlaceId placeId,
        Relation relation,
        @With Status status,
        @With Duration told,
        Duration changed,
        @Nullable Duration surveyed,
        boolean rated,
        boolean declined,
        @With int listed,
        Visit visit,
        @With boolean urgent,
        @With Triage triage,
        @With boolean staffOnly,
        @With boolean today,
        boolean withCompany,
        @With LastWord lastWord,
        @With boolean quoted) {

    /** Tickets that the sender heard of within this time of each other came from one message. */
    public static final Duration ONE_TURN = Duration.ofSeconds(5);

    /** For this long after a message, words without a subject go on with it. */
    public static final Duration ONE_TALK = Duration.ofMinutes(30);

    /** Tickets that the sender has heard of within this time belong to one conversation. */
    public static final Duration ONE_CONVERSATION = Duration.ofHours(3);

    /** For this long, words that name no ticket may answer the last message about it. */
    public static final Duration REPLY_WINDOW = Duration.ofDays(2);

    public static final Comparator<KnownTicket> OLDEST_FIRST = Comparator.comparingInt(
                    (KnownTicket ticket) -> ticket.number.length())
            .thenComparing(KnownTicket::number);

    private static final int SHOWN_WORDS = 17;

    /** What the ticket is to the sender. */
    public enum Relation {
        OWN,
        FOLLOWED,
        ASSIGNED
    }

    /** Who wrote the last message about the ticket. */
    public enum LastWord {
        /** The sender, or the bot in reply to them. */
        THEIRS,
        /** We did. It has reached the sender, who has written nothing since. */
        OURS,
        /** Likewise, and the message has its assignee's own words, who may wait for an answer. */
        ASSIGNEES,

        /** We did, but it has not reached the sender, or they have gone on to something else. */
        PAST
    }

    /** How far the ticket is, as far as it matters for the meaning of a message. */
    public enum Status {
        DISPATCHED,
        ACCEPTED,
        RESOLVED,
        CLOSED,
        WITHDRAWN
    }

    /**
     * How far the sender and the other side are in agreeing on a visit.
     *
     * @param start the time that is being talked about: the proposed one, or else the agreed one
     */
    public record Visit(Stage stage, @Nullable LocalDateTime start) {

        public static final Visit NONE = new Visit(Stage.NONE, null);

        /** Who has to answer. */
        public enum Stage {
            NONE,
            /** The other side's proposal is the last thing that the sender was told. */
            ASKED,
            /** The other side's proposal is older. */
            PROPOSED,
            /** The sender's own proposal waits. */
            OFFERED,
            AGREED
        }

        public boolean awaitsSender() {
            return stage == Stage.ASKED || stage == Stage.PROPOSED;
        }

        public boolean hasTime() {
            return stage != Stage.NONE;
        }
    }

    public boolean isOpen() {
        return status == Status.DISPATCHED || status == Status.ACCEPTED;
    }

    public boolean isFinished() {
        return status == Status.RESOLVED || status == Status.CLOSED;
    }

    /** Returns whether its survey is unanswered and its resolution stands. After a reopening, only a stated score rates it. */
    public boolean awaitsVerdict() {
        return surveyed != null && !isOpen();
    }

    /** Returns whether it is a question that waits for an answer, so that nobody is to come. */
    public boolean isEnquiry(Scripts scripts) {
        return scripts.named(script).filter(Script::answersQuestions).isPresent();
    }

    /** Returns whether digits are its number, or stand in its place or its report. */
    public boolean hasNumber(String digits) {
        return number.equals(digits) || place.contains(digits) || words.contains(digits);
    }

    public boolean isOwn() {
        return relation == Relation.OWN;
    }

    public boolean isOpenJob() {
        return isAssigned() && isOpen();
    }

    public boolean isAssigned() {
        return relation == Relation.ASSIGNED;
    }

    /** Returns whether a place is this ticket's, lies within it or holds it. */
    public boolean isAt(String name) {
        return place.startsWith(name) || name.startsWith(place);
    }

    /** Returns whether its place is this one or a finer one. */
    public boolean isWithin(String name) {
        return place.startsWith(name);
    }

    /** Returns whether a match names only places that have nothing to do with its own. */
    public boolean isApartFrom(PlaceMatch match) {
        return !match.places().isEmpty() && match.places().stream().noneMatch(each -> isAt(each.name()));
    }

    /** Returns whether its place ends with the number of a flat or a bay. */
    public boolean isInFlat() {
        return place.matches(".*[0-9]{3}\\D?");
    }

    public boolean isInTalk() {
        return isToldWithin(ONE_TALK);
    }

    public boolean cameWith(KnownTicket other) {
        return told.minus(other.told).abs().compareTo(ONE_TURN) <= 0;
    }

    public boolean isToldWithin(Duration time) {
        return told.compareTo(time) <= 0;
    }

    /** Returns the ticket as a line in a list. The beginning of the report helps the resident to recognize it. */
    public Candidate choice(NotificationTexts texts) {
        String where = isOwn() || !place.isEmpty() ? place : texts.render("reported-by-neighbour", Map.of());
        return new Candidate(
                number,
                "编号 %s %s%s%s"
                        .formatted(
                                number,
                                title,
                                where.isEmpty() ? "" : "（" + where + "）",
                                Excerpt.of(words, SHOWN_WORDS)));
    }

    /** Returns the words as if they had named this ticket's place. */
    public Input.Words locate(Input.Words words) {
        return placeId == null
                ? words
                : words.at(new PlaceMatch(List.of(new Candidate(String.valueOf(placeId.value()), place)), true, true));
    }
}
