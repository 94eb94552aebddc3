package org.bandeng.nlu.danger;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.bandeng.nlu.CharacterModel;
import org.bandeng.nlu.LabelledSentences;
import org.bandeng.nlu.PlainText;
import org.bandeng.nlu.TextAnalyses;
import org.bandeng.nlu.TrainedModels;

/**
 * Tells what a message says of the present from what it recalls or supposes. The examples put the same dangers into every time,
 * so that the model learns the words around a danger. In doubt, a clause is about the present.
 */
public final class ClauseTimes {

    /** Begins a story, which the next clauses continue: 去年车棚着火. */
    private static final String PAST = "past";

    /** Begins a supposition, which the next clauses continue: 一旦着火. */
    private static final String SUPPOSED = "supposed";

    /** Says what might happen. The next clause may give the reason: 我怕会爆炸. */
    private static final String FEARED = "feared";

    /** Is past or supposed, but complete, so it says nothing about the next clause: 以前也晕倒过, 万一爆炸怎么办. */
    private static final String REMARK = "remark";

    /** Returns to the present or calls for help: 今天又困住了, 快来人. */
    private static final String NOW = "now";

    private static final double SURE = 0.7;
    private static final double LIKELY = 0.5;
    private static final double POSSIBLE = 0.3;

    /** A longer text without punctuation has several clauses, which need not share their time. */
    private static final int LONGEST_CLAUSE = 30;

    /** How many clauses continue a story or a supposition. Later ones may have changed the subject. */
    private static final int REACH = 2;

    /** A shorter part of a clause is only a scrap of its words of time. */
    private static final int SHORTEST_PART = 3;

    private static final Pattern CLAUSE_END = Pattern.compile("[，,。！!？?；;…～~\\s]+");

    private final CharacterModel model = TrainedModels.shipped().get(examples(), true);

    private ClauseTimes() {}

    /** Returns the reader with the packaged model. */
    public static ClauseTimes shipped() {
        return Shipped.TIMES;
    }

    private static final class Shipped {
        static final ClauseTimes TIMES = new ClauseTimes();
    }

    /**
     * Reads the packaged clauses, by label. Those under {@code -} and {@code background} leave the time as it is. The latter name
     * another time, as in 去年装的充电桩着火了, and under {@code -} they would teach that 去年 means little.
     */
    public static Map<String, List<String>> examples() {
        return LabelledSentences.read("understanding/clause-times.tsv");
    }

    /**
     * Returns the message without what is past or supposed. A story that leads up to the present stays whole.
     *
     * @param mishap whether a clause tells of one. Other clauses, such as 上次问的还没回, say nothing about the time of the next.
     */
    String present(String message, Predicate<String> mishap, TextAnalyses analyses) {
        List<String> clauses = clauses(message);
        List<String> kept = new ArrayList<>();
        int coveredUntil = -1;
        boolean mayLeadToNow = false;
        for (int i = 0; i < clauses.size(); i++) {
            String clause = clauses.get(i);
            if (probability(clause, analyses, NOW) >= POSSIBLE) {
                if (mayLeadToNow) {
                    return message;
                }
                coveredUntil = -1;
                kept.add(clause);
            } else if (isSurely(clause, analyses, PAST, SUPPOSED, FEARED, REMARK)) {
                if (i > coveredUntil) {
                    kept.add(beforeItsTime(clause, analyses));
                }
                kept.add(afterRemark(clause, analyses));
                coveredUntil = mishap.test(clause) ? lastCovered(clauses, i, analyses) : i;
                mayLeadToNow |= i == 0 || probability(clause, analyses, SUPPOSED, FEARED) < SURE;
            } else if (i > coveredUntil) {
                kept.add(clause);
            }
        }
        kept.removeIf(String::isEmpty);
        return kept.equals(clauses) ? message : String.join("，", kept);
    }

    /** Returns the clauses that say outright that they are about the present. */
    String expresslyNow(String message, TextAnalyses analyses) {
        return String.join(
                "，",
                clauses(message).stream()
                        .filter(clause -> probability(clause, analyses, NOW) >= SURE)
                        .toList());
    }

    /** Returns the message from the first clause that turns to the present; empty if none does. */
    String fromNowOn(String message, TextAnalyses analyses) {
        return String.join(
                "，",
                clauses(message).stream()
                        .dropWhile(clause -> probability(clause, analyses, NOW) < LIKELY)
                        .toList());
    }

    private static List<String> clauses(String message) {
        return CLAUSE_END
                .splitAsStream(message)
                .filter(clause -> !PlainText.withoutAddress(clause).isEmpty())
                .toList();
    }

    /** Returns whether a clause is surely supposed, or past and over. What began in the past may still last: 上周电梯坏了. */
    public boolean isPastOrSupposed(String clause, TextAnalyses analyses) {
        return isSurely(clause, analyses, SUPPOSED, FEARED, REMARK);
    }

    private boolean isSurely(String clause, TextAnalyses analyses, String... labels) {
        return clause.length() <= LONGEST_CLAUSE && probability(clause, analyses, labels) >= SURE;
    }

    /** Returns the index of the last clause that shares the time of the first. */
    private int lastCovered(List<String> clauses, int first, TextAnalyses analyses) {
        if (probability(clauses.get(first), analyses, PAST) >= SURE) {
            // A story ends with what its teller wants. If it ends with a danger, that may still last.
            return Math.min(first + REACH, clauses.size() - 2);
        }
        // If a supposition opens the message, the fact behind it is still to come.
        return first > 0 && probability(clauses.get(first), analyses, SUPPOSED) >= SURE ? first + REACH : first;
    }

    /** Without punctuation, a fact and a fear share a clause: 有煤气味万一爆炸怎么办. */
    private String beforeItsTime(String clause, TextAnalyses analyses) {
        return unlessScrap(
                clause.substring(0, shortestStart(clause, LIKELY, analyses, PAST, SUPPOSED, FEARED, REMARK) - 1));
    }

    /** The fact may also come last: 万一爆炸怎么办屋里都是煤气味. */
    private String afterRemark(String clause, TextAnalyses analyses) {
        return unlessScrap(clause.substring(shortestStart(clause, SURE, analyses, REMARK)));
    }

    private static String unlessScrap(String part) {
        return part.length() < SHORTEST_PART ? "" : part;
    }

    /** Returns how many characters it takes to reach the probability; all, if none do. */
    private int shortestStart(String clause, double least, TextAnalyses analyses, String... labels) {
        return IntStream.range(2, clause.length())
                .filter(end -> probability(clause.substring(0, end), analyses, labels) >= least)
                .findFirst()
                .orElse(clause.length());
    }

    private double probability(String clause, TextAnalyses analyses, String... labels) {
        Map<String, Double> all = analyses.probabilities(model, clause);
        double sum = 0;
        for (String label : labels) {
            sum += all.getOrDefault(label, 0.0);
        }
        // A text without a known character gets equal shares, which say nothing.
        return all.values().stream().distinct().count() == 1 ? 0 : sum;
    }
}
