package org.bandeng.nlu.danger;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.nlu.CharacterModel;
import org.bandeng.nlu.LabelledSentences;
import org.bandeng.nlu.PlainText;
import org.bandeng.nlu.TrainedModels;

/**
 * Finds the plain statement that rescuers were called, also where the interpreter does not look for it: in a first message, beside an
 * address or on a web page. It is strict, because a wrong find would withhold the number to call.
 */
public final class RescueCalls {

    private static final Pattern CLAUSE_END = Pattern.compile("[，,。！!；;\\s]+");

    /** The number of a ticket, a flat or a telephone may contain an emergency number. */
    private static final Pattern OTHER_NUMBER = Pattern.compile("[0-9]{4,}");

    private static final Set<String> BEYOND_AMBULANCE = Set.of("fire", "gas", "crime");

    private static final String RESCUER = "@";

    /** From this probability, the question or plea in a clause is about something else than its call: 120打了还要干啥. */
    private static final double SURELY_CALLED = 0.75;

    /** Counts the mark for the end, too. Fewer characters after a call are particles that question it: 120打了没有. */
    private static final int SHORTEST_RUN_ON = 5;

    private static final String QUESTION_PARTICLES = "吗么没冇吧?";

    private RescueCalls() {}

    /**
     * Returns whether the words say that somebody was called who can deal with the danger. An ambulance puts out no fire and stops no attacker.
     *
     * @param kind the kind of emergency; empty if it is not known
     */
    public static boolean isStated(String kind, String words) {
        return !isDoubted(words)
                && !EmergencyWords.DEVICES.occurIn(words)
                && clauses(words, !BEYOND_AMBULANCE.contains(kind)).anyMatch(EmergencyWords.CALLED::occurIn);
    }

    static boolean isStatedFor(Hazard hazard, String words) {
        return isStated((hazard == Hazard.CARBON_MONOXIDE ? Hazard.ILLNESS : hazard).kind(), words);
    }

    static boolean isStatedOnlyForAmbulance(String words) {
        return isStatedFor(Hazard.ILLNESS, words) && !isStatedFor(Hazard.FIRE, words);
    }

    static boolean needSameRescuers(Hazard one, Hazard other) {
        return numberFor(one) == numberFor(other);
    }

    private static int numberFor(Hazard hazard) {
        return switch (hazard) {
            case VIOLENCE, MISSING, HEIGHT, LIFT, SELF_HARM, SELF_HARM_MEANS -> 110;
            case CARBON_MONOXIDE -> 120;
            default -> hazard.isMedical() ? 120 : 119;
        };
    }

    /** Returns whether the words plead for a call, ask about one, deny it or say that it failed. */
    private static boolean isDoubted(String words) {
        return isStillNeeded(words)
                || clauses(words, true)
                        .filter(EmergencyWords.ABOUT_CALL::occurIn)
                        .anyMatch(clause -> EmergencyWords.NOT_CALLED.occurIn(clause) && !runsOn(clause));
    }

    /** The model judges only what follows a call that is stated, and not questioned by its next character: 120打了吗. */
    private static boolean runsOn(String clause) {
        boolean stated = IntStream.rangeClosed(1, clause.length() - SHORTEST_RUN_ON)
                .filter(end -> EmergencyWords.CALLED.occurIn(clause.substring(0, end)))
                .limit(1)
                .anyMatch(end -> !EmergencyWords.NOT_CALLED.occurIn(clause.substring(0, end))
                        && QUESTION_PARTICLES.indexOf(clause.charAt(end)) < 0);
        return stated && Shipped.MODEL.probabilities(readable(clause)).getOrDefault("called", 0.0) >= SURELY_CALLED;
    }

    /** The model would drop the marks, but it matters where the rescuer stands. */
    private static String readable(String clause) {
        return clause.replace(RESCUER, "丶").replace('^', '丨').replace('$', '丨');
    }

    /** Reads the packaged clauses that mention a call, by whether it was made. */
    public static Map<String, List<String>> examples() {
        Map<String, List<String>> examples = new TreeMap<>(LabelledSentences.read("understanding/rescue-calls.tsv"));
        examples.replaceAll((label, texts) -> texts.stream()
                .flatMap(text -> clauses(text, true))
                .map(RescueCalls::readable)
                .toList());
        return examples;
    }

    private static final class Shipped {
        static final CharacterModel MODEL = TrainedModels.shipped().get(examples(), true);
    }

    /** Returns whether the words ask for a call, or say that none has gone through. */
    public static boolean isStillNeeded(String words) {
        return clauses(EmergencyWords.TICKET_ACCEPTED.removeFrom(words), true)
                .anyMatch(EmergencyWords.NO_CALL::occurIn);
    }

    /** Returns the clauses in the notation of the word lists. */
    private static Stream<String> clauses(String words, boolean withAmbulance) {
        String text = OTHER_NUMBER
                .matcher(EmergencyWords.HELD_UP.removeFrom(PlainText.toHalfWidth(words)))
                .replaceAll("_")
                .replace(RESCUER, "_");
        return CLAUSE_END
                .splitAsStream(EmergencyWords.RESCUERS.replaceIn(text, RESCUER))
                .map(clause -> withAmbulance ? EmergencyWords.AMBULANCE.replaceIn(clause, RESCUER) : clause)
                .map(clause -> "^" + clause + "$");
    }
}
