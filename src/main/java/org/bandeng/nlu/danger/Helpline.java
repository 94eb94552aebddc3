package org.bandeng.nlu.danger;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.nlu.TextAnalyses;

/**
 * The line that a person in an emergency must keep in view. Only staff can lower an alarm that has one, because the reporter's
 * denial may come from despair or from a threat. A later constant takes precedence.
 */
public enum Helpline {
    NONE,
    /** Somebody may be speaking under threat, or a person may fall or jump from a height. */
    POLICE,
    /** Somebody may harm themselves. */
    CRISIS,
    /** Somebody has cut themselves, so the ambulance comes first. */
    WOUND,
    /** Somebody has taken pills or poison, so the ambulance comes first. */
    OVERDOSE;

    /** A clause lacks its context, so it needs more than a whole message. */
    private static final double CLAUSE_THRESHOLD = 0.9;

    private static final Pattern CLAUSE_END = Pattern.compile("[，,。！!？?；;\\s]+");
    private static final Set<String> NEEDS_OF_WITNESSES = Set.of("jumper", "child-at-window");

    /** Reads one message. Its clauses count too, because a message has only one kind of danger: 煤气开着，我不想活了. */
    public static Helpline of(String words) {
        return of(words, new TextAnalyses());
    }

    /** Reads one message with what a turn knows of it already. */
    public static Helpline of(String words, TextAnalyses analyses) {
        return analyses.once(Helpline.class, words, () -> read(words, analyses));
    }

    private static Helpline read(String words, TextAnalyses analyses) {
        EmergencyDetector detector = EmergencyDetector.shipped();
        Stream<String> ofClauses = CLAUSE_END
                .splitAsStream(words)
                .map(clause -> detector.detect(clause, analyses))
                .filter(danger -> danger.probability() >= CLAUSE_THRESHOLD)
                .map(EmergencyDetector.Danger::kind);
        Stream<String> ofMessage = Stream.of(
                detector.detect(words, analyses).kind(),
                analyses.dangerSign(words).map(DangerSigns.Sign::kind).orElse(""));
        return strongest(Stream.concat(ofMessage, ofClauses).map(kind -> ofKind(kind, words)))
                .withHarmIn(words);
    }

    /** Only in a crisis do words such as 药已经吃了 mean harm. */
    private Helpline withHarmIn(String words) {
        if (!isCrisis()) {
            return this;
        }
        List<String> done = CLAUSE_END
                .splitAsStream(words)
                .filter(clause -> !EmergencyWords.NOT_DONE.occurIn(clause))
                .toList();
        if (EmergencyWords.POISON.occurIn(words) && done.stream().anyMatch(EmergencyWords.SWALLOWED::occurIn)) {
            return OVERDOSE;
        }
        return this == CRISIS && done.stream().anyMatch(EmergencyWords.CUT::occurIn) ? WOUND : this;
    }

    /** Returns whether somebody may harm themselves, or has done so. */
    public boolean isCrisis() {
        return this == CRISIS || isHarmDone();
    }

    /** Returns whether somebody has harmed themselves. */
    public boolean isHarmDone() {
        return this == WOUND || this == OVERDOSE;
    }

    private static Helpline ofKind(String kind, String words) {
        if (kind.equals("suicide")) {
            return NEEDS_OF_WITNESSES.contains(AdviceTopics.of(kind, words)) || seeksEscape(words) ? POLICE : CRISIS;
        }
        return kind.equals("crime") ? POLICE : NONE;
    }

    /** In a fire, 能从窗户跳下去吗 asks for a way out. */
    private static boolean seeksEscape(String words) {
        return AdviceTopics.of("fire", words).equals("trapped")
                || AdviceTopics.of("lift", words).equals("force-door");
    }

    /** Returns the one that takes precedence; {@link #NONE} for an empty stream. */
    public static Helpline strongest(Stream<Helpline> helplines) {
        return helplines.max(Comparator.naturalOrder()).orElse(NONE);
    }

    /** Returns this one, or that of further words if it takes precedence. */
    public Helpline after(String words) {
        return after(words, new TextAnalyses());
    }

    public Helpline after(String words, TextAnalyses analyses) {
        return strongest(Stream.of(this, of(words, analyses))).withHarmIn(words);
    }
}
