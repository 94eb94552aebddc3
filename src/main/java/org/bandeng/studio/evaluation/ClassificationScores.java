package org.bandeng.studio.evaluation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Computes classification metrics from expected and predicted categories. */
final class ClassificationScores {

    private final List<Guessed> all = new ArrayList<>();

    /**
     * The prediction for one message.
     *
     * @param meant the expected category
     * @param alternative a second acceptable category; empty if none
     * @param understood the predicted category when a choice is forced
     * @param answered whether the bot would accept the prediction without asking
     */
    record Guessed(String meant, String alternative, String understood, boolean answered) {
        boolean isRight() {
            return understood.equals(meant);
        }

        boolean isAcceptable() {
            return isRight() || understood.equals(alternative);
        }
    }

    /** The metrics of one category. Precision, recall and F1 range from 0 to 1. */
    record Category(double precision, double recall, double f1, int messages) {}

    void add(Guessed guessed) {
        all.add(guessed);
    }

    int count() {
        return all.size();
    }

    double accuracy() {
        return share(all.stream().filter(Guessed::isRight).count(), all.size());
    }

    double lenientAccuracy() {
        return share(all.stream().filter(Guessed::isAcceptable).count(), all.size());
    }

    /** Returns the share of messages classified without asking. */
    double coverage() {
        return share(all.stream().filter(Guessed::answered).count(), all.size());
    }

    /** Returns the accuracy on the messages classified without asking. */
    double coveredAccuracy() {
        List<Guessed> answered = all.stream().filter(Guessed::answered).toList();
        return share(answered.stream().filter(Guessed::isRight).count(), answered.size());
    }

    /** Returns the metrics of every expected or predicted category. */
    Map<String, Category> perCategory() {
        Set<String> names = new TreeSet<>();
        all.forEach(each -> names.addAll(List.of(each.meant(), each.understood())));
        Map<String, Category> categories = new LinkedHashMap<>();
        names.forEach(name -> categories.put(name, category(name)));
        return categories;
    }

    private Category category(String name) {
        long meant = all.stream().filter(each -> each.meant().equals(name)).count();
        long understood =
                all.stream().filter(each -> each.understood().equals(name)).count();
        long both = all.stream()
                .filter(Guessed::isRight)
                .filter(each -> each.meant().equals(name))
                .count();
        double precision = share(both, understood);
        double recall = share(both, meant);
        double f1 = both == 0 ? 0 : 2 * precision * recall / (precision + recall);
        return new Category(precision, recall, f1, (int) meant);
    }

    /** Returns the mean F1 of the expected categories. */
    double macroF1() {
        return perCategory().values().stream()
                .filter(each -> each.messages() > 0)
                .mapToDouble(Category::f1)
                .average()
                .orElse(0);
    }

    /** Counts the errors by expected and predicted category ({@code noise → parking}), most frequent first. */
    Map<String, Integer> confusion() {
        Map<String, Integer> counts = new TreeMap<>();
        all.stream()
                .filter(each -> !each.isRight())
                .forEach(each -> counts.merge(each.meant() + " → " + each.understood(), 1, Integer::sum));
        Map<String, Integer> sorted = new LinkedHashMap<>();
        counts.entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
                .forEach(each -> sorted.put(each.getKey(), each.getValue()));
        return sorted;
    }

    private static double share(long part, long whole) {
        return whole == 0 ? 0 : (double) part / whole;
    }
}
