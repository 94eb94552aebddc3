package org.bandeng.interpreter;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Script;
import org.bandeng.nlu.PlainText;
import org.bandeng.nlu.Understanding;
import org.bandeng.nlu.danger.DangerSigns;
import org.bandeng.nlu.danger.EnglishSigns;
import org.bandeng.nlu.danger.Hazard;

/** Reads a few words together with the subject that came as a message of its own: 道闸 or 我爸, then 不动了. */
final class Fragments {

    private static final int LONGEST = 6;
    private static final Duration ONE_SENTENCE = Duration.ofMinutes(10);

    private Fragments() {}

    /** Returns the text that the danger detector reads for a message. */
    static String joined(Situation situation, String text, Understanding understanding) {
        if (!isShort(text) || situation.emergency() != null) {
            return text;
        }
        return situation
                .dialogQuestion()
                .filter(asked -> asked.age().compareTo(ONE_SENTENCE) <= 0)
                .map(OpenQuestion.OfDialog::opening)
                .or(() -> situation.openTicketWithin(ONE_SENTENCE).map(KnownTicket::words))
                .filter(subject -> isShort(subject) && !AnswerPatterns.describesProblem(subject))
                .filter(subject -> understanding.detectEmergency(subject, 0).isEmpty())
                .filter(subject -> isFaultOf(subject, text, situation, understanding)
                        || understanding.emergencyProbability(subject + text)
                                > understanding.emergencyProbability(text))
                .map(subject -> subject + text)
                .orElse(text);
    }

    /** Only doubtful words that fit both a body and a machine lose their alarm, and only if the whole is a report. */
    private static boolean isFaultOf(String subject, String text, Situation situation, Understanding understanding) {
        return AnswerPatterns.describesProblem(text)
                && kindOf(text, understanding).equals(Hazard.ILLNESS.kind())
                && understanding.emergencyProbability(text) < Thresholds.CLEAR_ALARM
                && understanding.categories(subject + text).stream()
                        .limit(1)
                        .flatMap(guess -> situation.scripts().named(guess.category()).stream())
                        .anyMatch(Script::asksForPlace);
    }

    /** Words that would only get the question about danger have a kind, too. */
    private static String kindOf(String text, Understanding understanding) {
        String alarm = understanding.detectEmergency(text, 0);
        return alarm.isEmpty()
                ? understanding
                        .analyses()
                        .dangerSign(text)
                        .map(DangerSigns.Sign::kind)
                        .orElse("")
                : alarm;
    }

    private static boolean isShort(String words) {
        String plain = PlainText.withoutAddress(words);
        return !plain.isEmpty() && plain.length() <= LONGEST;
    }

    /** Joins the two messages that only together say that somebody is in a lift: "it has stopped", then "my son is inside". */
    static String joinedInEnglish(Situation situation, String text) {
        return Stream.concat(
                        Stream.of(situation.opening()),
                        situation.ordinaryTickets().stream()
                                .filter(KnownTicket::isInTalk)
                                .limit(1)
                                .map(KnownTicket::words))
                .filter(before -> !before.isEmpty()
                        && !situation.isInDanger()
                        && EnglishSigns.in(before).isEmpty())
                .map(before -> before + ". " + text)
                .filter(both -> EnglishSigns.in(both).equals(Optional.of(Hazard.LIFT)))
                .findFirst()
                .orElse(text);
    }
}
