package org.bandeng.conversation.emergency;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.nlu.danger.Triage;
import org.bandeng.publishing.DialogRelease;

/**
 * What the cards say to one message. It needs no store.
 *
 * @param opening the line with which the reply opens
 * @param further the advice on a further danger, and on what the message asks or plans
 * @param reminder the advice in short, if there is no further advice or no room for it; may be empty
 * @param hint what a reply says only if it has room; may be empty
 * @param withheld whether the message calls for first aid that the scene does not allow
 */
public record CardAdvice(String opening, List<String> further, String reminder, String hint, boolean withheld) {

    /** Which of a card's lines opens the reply. */
    public enum Line {
        FIRST_ADVICE,
        STANDING,
        AFTERWARDS
    }

    /** Returns the standing line alone, for a page or a notification. */
    public static String standingLine(DialogRelease release, Triage triage) {
        return of(release, Line.STANDING, triage, triage, "").opening();
    }

    /**
     * Chooses the advice. If the message changes the card, that card's first advice opens.
     *
     * @param before what was known without the message
     */
    public static CardAdvice of(DialogRelease release, Line line, Triage before, Triage now, String words) {
        return new CardAdviser(release, before, now, words)
                .advise(now.hazard() == before.hazard() ? line : Line.FIRST_ADVICE);
    }

    /** Returns the number to call and one safe line in English, for a hazard's code. */
    public static String englishLine(NotificationTexts notices, String hazard) {
        return notices.render(
                notices.inEnglish("danger-" + hazard, "english-danger-general"), Map.of("phone", helpline(notices)));
    }

    public static String numberToCall(DialogRelease release, Triage triage) {
        return new CardText(helpline(release.notices()), false)
                .add(EmergencyCards.of(release).card(triage.hazard()).call());
    }

    public static String helpline(NotificationTexts notices) {
        return notices.render("crisis-number", Map.of());
    }

    public List<String> lines() {
        return Stream.of(List.of(opening), further.isEmpty() ? List.of(reminder) : further, List.of(hint))
                .flatMap(List::stream)
                .filter(line -> !line.isEmpty())
                .toList();
    }
}
