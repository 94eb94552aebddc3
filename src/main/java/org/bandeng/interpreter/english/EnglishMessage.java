package org.bandeng.interpreter.english;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.bandeng.chinese.EnglishText;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.NeighbourComplaint;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.Scripts;
import org.bandeng.interpreter.KnownPlace;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.nlu.PlainText;
import org.bandeng.nlu.danger.EnglishSigns;
import org.bandeng.nlu.danger.Hazard;

/**
 * What the word lists and examples find in a message.
 *
 * @param address in Chinese; empty if it names none
 */
record EnglishMessage(
        Message message,
        NotificationTexts texts,
        EnglishText text,
        String address,
        Optional<String> category,
        Optional<Hazard> hazard) {

    static EnglishMessage of(Message message, Situation situation) {
        String written = PlainText.withoutCodes(message.written());
        String address = new EnglishPlaces(situation.texts(), message.reader().directory()).toChinese(written);
        Optional<String> category = EnglishCategories.of(written, situation.scripts());
        Optional<Hazard> hazard = EnglishSigns.in(written);
        // The room may be the complainant's own, and a knock at that door would give them away.
        boolean complains = hazard.isEmpty()
                && !situation.isInDanger()
                && NeighbourComplaint.in(category.orElse(""), written).isPresent();
        return new EnglishMessage(
                message,
                situation.texts(),
                EnglishText.of(written),
                complains ? address.replaceFirst("[0-9]+室$", "") : address,
                category,
                hazard);
    }

    /** Returns whether it has a phrase of the notice {@code english-LIST-words}. */
    boolean has(String list) {
        return text.hasAny(phrases(list));
    }

    /** Returns whether it consists of phrases of these lists. */
    boolean isOnly(String... lists) {
        return without(lists).isEmpty();
    }

    EnglishText without(String... lists) {
        EnglishText rest = text;
        for (String list : lists) {
            rest = rest.without(phrases(list));
        }
        return rest;
    }

    private List<String> phrases(String list) {
        return texts.words("english-" + list).words();
    }

    /** The office's list for today has only Chinese examples, so its commonest rows have English words of their own. */
    boolean cannotWait() {
        return has("today")
                || (has("fault") && category.filter("elevator"::equals).isPresent());
    }

    boolean mayTellOfHarm() {
        return has("worry") || EnglishSigns.isMentionedIn(message.written());
    }

    /** One word that no list or example has is usually a detail. Several may say anything. */
    boolean hasUnknownWords(Scripts scripts) {
        return without("status", "not-fixed", "fault", "courtesy", "common", "opening", "address", "time")
                        .words()
                        .stream()
                        .filter(word -> !EnglishCategories.knows(word, scripts))
                        .count()
                > 1;
    }

    boolean asksForPerson() {
        return has("person") || (has("staff") && isOnly("staff", "opening"));
    }

    /** Returns the score that it begins with or names; 0 if there is none. "2 lamps are out" has none. */
    int score() {
        List<String> captions = phrases("rating");
        String written = EnglishText.normalize(message.written());
        List<String> rest = without("score", "courtesy").words();
        return IntStream.rangeClosed(1, captions.size())
                .filter(score -> EnglishText.of(captions.get(score - 1)).words().equals(rest)
                        || rest.equals(List.of(String.valueOf(score)))
                        || written.matches("(?s)" + score + " ?(?:[,.!-] |/ ?5\\b|stars?\\b|out of 5).*"))
                .findFirst()
                .orElse(0);
    }

    /** An address that the directory lacks, or has twice, stays as text for staff. */
    PlaceMatch place() {
        return orAsWritten(message.reader().words(address, "", null).place());
    }

    /** Reads the address as an addition to a ticket's, or as its correction. A lone digit answers the question for the unit. */
    PlaceMatch placeNear(KnownTicket ticket) {
        KnownPlace known = KnownPlace.of(message.reader(), ticket);
        if (address.isEmpty()) {
            PlaceMatch unit = message.text().matches("[1-9]") ? known.with(message.text() + "单元") : PlaceMatch.NOWHERE;
            return unit.isOne() && known.isRefinedBy(unit) ? unit : PlaceMatch.NOWHERE;
        }
        return orAsWritten(known.with(ticket.placeId() == null && place().wide() ? address + ticket.place() : address));
    }

    private PlaceMatch orAsWritten(PlaceMatch match) {
        if (match.isOne()
                || address.isEmpty()
                || (!match.named() && message.written().contains(address))) {
            return match;
        }
        return new PlaceMatch(List.of(new Candidate("", address)), false, true);
    }
}
