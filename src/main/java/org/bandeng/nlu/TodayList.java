package org.bandeng.nlu;

import java.time.LocalDate;
import java.time.MonthDay;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The office's list of problems that never wait for the next working day. {@link TodayListFile} reads it. */
public final class TodayList {

    /** A list without rows, for a dialog folder without the file. */
    public static final TodayList NONE = new TodayList(List.of(), Season.ALL_YEAR);

    /** Below one half, because a problem that waits for Monday is the worse mistake. */
    private static final double TO_RAISE = 0.4;

    /** What advice needs, because wrong advice is worse than none. */
    private static final double SURE = 0.6;

    private static final double SHARES_EVIDENCE = 0.1;

    private final List<Row> rows;
    private final Season heatingSeason;
    private final TodayExamples examples;

    TodayList(List<Row> rows, Season heatingSeason) {
        this.rows = List.copyOf(rows);
        this.heatingSeason = heatingSeason;
        this.examples = new TodayExamples(rows);
    }

    /** When a row holds. */
    public enum When {
        ALWAYS,
        HEATING_SEASON,
        NEVER;

        /** Returns the word that stands in the file. */
        public String code() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /**
     * One problem.
     *
     * @param advice what the resident is told; may be empty
     * @param unlike words that sound like it, and can wait
     */
    public record Row(String id, String name, When when, String advice, List<String> examples, List<String> unlike) {

        public Row {
            examples = List.copyOf(examples);
            unlike = List.copyOf(unlike);
        }
    }

    /** Days of every year, both included. They may span the new year. */
    public record Season(MonthDay from, MonthDay until) {

        static final Season ALL_YEAR = new Season(MonthDay.of(1, 1), MonthDay.of(12, 31));

        boolean includes(LocalDate date) {
            MonthDay day = MonthDay.from(date);
            boolean begun = !day.isBefore(from);
            boolean ended = day.isAfter(until);
            return from.isAfter(until) ? begun || !ended : begun && !ended;
        }
    }

    /** The row that a text names, and how probable that is, from 0 to 1. */
    public record Match(Row row, double probability) {

        /** Returns whether no other row, and no everyday problem, is likely to be meant. */
        public boolean isSure() {
            return probability >= SURE;
        }

        /** Returns the row's advice; empty if it has none, or if another row may be meant. */
        public Optional<String> advice() {
            return Optional.of(row.advice()).filter(text -> !text.isEmpty() && isSure());
        }
    }

    public List<Row> rows() {
        return rows;
    }

    public Season heatingSeason() {
        return heatingSeason;
    }

    /** Finds the problem that a text names, among the rows that hold on a day. The text's category plays no part. */
    public Optional<Match> find(String text, LocalDate day) {
        return find(text, day, new TextAnalyses());
    }

    /** Finds the problem with what a turn knows of the text already. */
    public Optional<Match> find(String text, LocalDate day, TextAnalyses analyses) {
        if (rows.isEmpty()) {
            return Optional.empty();
        }
        Map<String, Double> likely = analyses.isEnglish()
                ? English.CLASSIFIER.probabilities(text)
                : examples.classifier().probabilities(text, analyses);
        return rows.stream()
                .filter(row -> holds(row, day))
                .map(row -> new Match(row, likely.getOrDefault(row.id(), 0.0)))
                .filter(match -> match.probability() >= (analyses.isEnglish() ? English.TO_RAISE : TO_RAISE))
                .max(Comparator.comparingDouble(Match::probability))
                .map(best -> withAccident(best, likely));
    }

    /** An accident is told with its cause, such as an open manhole, so two rows share the evidence. */
    private Match withAccident(Match best, Map<String, Double> likely) {
        double second = rows.stream()
                .filter(row -> !row.equals(best.row()) && (isAccident(row) || isAccident(best.row())))
                .mapToDouble(row -> likely.getOrDefault(row.id(), 0.0))
                .max()
                .orElse(0);
        return second < SHARES_EVIDENCE ? best : new Match(best.row(), Math.min(1, best.probability() + second));
    }

    private static boolean isAccident(Row row) {
        return row.id().equals("accident");
    }

    static Map<String, List<String>> englishExamples() {
        return LabelledSentences.read("understanding/categories-english.tsv", 2);
    }

    /** It knows the rows that come with the program. */
    private static final class English {
        /** It has fewer examples of near misses than the Chinese one, and so must be surer. */
        static final double TO_RAISE = 0.7;

        static final EnglishClassifier CLASSIFIER = new EnglishClassifier(englishExamples());
    }

    private boolean holds(Row row, LocalDate day) {
        return row.when() == When.ALWAYS || (row.when() == When.HEATING_SEASON && heatingSeason.includes(day));
    }

    /** Loads or trains the model, so that no message has to wait for it. */
    void prepare() {
        if (!rows.isEmpty()) {
            examples.classifier();
        }
    }
}
