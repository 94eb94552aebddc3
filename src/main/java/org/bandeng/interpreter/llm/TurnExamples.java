package org.bandeng.interpreter.llm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.bandeng.chinese.Excerpt;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.learned.LabelledTurn;
import org.bandeng.interpreter.learned.TurnSituation;
import org.bandeng.nlu.PlainText;
import org.springframework.core.io.ClassPathResource;

/** Finds the labelled turns that resemble a message, by their characters and pairs. The same message always gets the same turns. */
final class TurnExamples {

    /** A sample of the labelled turns, which {@code bin/train} draws. */
    static final String FILE = "llm/examples.jsonl";

    private static final int SHOWN = 8;

    /** Leaves room for the other readings of similar words. */
    private static final int MAX_OF_ONE_READING = 4;

    private static final int LONGEST_MESSAGE = 60;
    private static final int LONGEST_CONTEXT = 16;

    /** The same words mean something else after a question or a report. */
    private static final double OTHER_SITUATION = 0.7;

    /** A turn that is this much less similar than the best one is not worth sorting. */
    private static final double LEAST_SHARE = 0.2;

    private static final Pattern PLACEHOLDER = Pattern.compile("<[a-z]+[0-9]+>");

    private final List<Example> examples = new ArrayList<>();
    private final Map<String, int[]> postings = new HashMap<>();
    private final double[] lengths;

    /** @param kind the kind of situation */
    private record Example(String message, String kind, String context, List<String> names) {}

    TurnExamples(List<LabelledTurn> turns) {
        Map<String, IntStream.Builder> found = new HashMap<>();
        for (LabelledTurn turn : turns) {
            if (isUsable(turn)) {
                grams(turn.message())
                        .forEach(gram -> found.computeIfAbsent(gram, key -> IntStream.builder())
                                .add(examples.size()));
                examples.add(example(turn));
            }
        }
        found.forEach((gram, ids) -> postings.put(gram, ids.build().toArray()));
        lengths = examples.stream()
                .mapToDouble(example -> Math.sqrt(grams(example.message()).stream()
                        .mapToDouble(this::weight)
                        .sum()))
                .toArray();
    }

    static TurnExamples shipped() {
        try {
            String lines = new ClassPathResource(FILE).getContentAsString(StandardCharsets.UTF_8);
            return new TurnExamples(LabelledTurn.parseAll(FILE, lines));
        } catch (IOException e) {
            throw new UncheckedIOException("The packaged examples cannot be read", e);
        }
    }

    /** Returns whether a turn is short, and in a situation in which the model may be asked. */
    static boolean isUsable(LabelledTurn turn) {
        TurnSituation around = turn.situation();
        return around.emergency() == null
                && !around.staff()
                && !around.withStaff()
                && turn.message().length() <= LONGEST_MESSAGE;
    }

    private static Example example(LabelledTurn turn) {
        List<String> names = turn.commands().stream().map(Label::name).toList();
        List<TurnSituation.Question> questions =
                Objects.requireNonNullElse(turn.situation().questions(), List.of());
        List<TurnSituation.Ticket> tickets =
                Objects.requireNonNullElse(turn.situation().tickets(), List.of());
        if (!questions.isEmpty()) {
            TurnSituation.Question asked = questions.get(0);
            String about = Objects.requireNonNullElse(asked.script(), Objects.requireNonNullElse(asked.subject(), ""));
            return new Example(turn.message(), asked.type(), ("asked " + asked.type() + ": " + about).intern(), names);
        }
        return tickets.stream()
                .min(Comparator.comparing(
                        ticket -> !ticket.ref().equals(turn.commands().get(0).target())))
                .map(ticket -> new Example(turn.message(), "ticket", describe(ticket), names))
                .orElseGet(() -> new Example(turn.message(), "", "", names));
    }

    private static String describe(TurnSituation.Ticket ticket) {
        String words = PlainText.withoutAddress(Objects.requireNonNullElse(ticket.words(), ticket.script()));
        return "%s ticket %s"
                .formatted(Objects.requireNonNullElse(ticket.status(), "open"), Excerpt.start(words, LONGEST_CONTEXT));
    }

    /** Returns up to eight lines for the prompt, the nearest first. They use only the allowed commands. */
    List<String> nearest(String masked, Situation situation, Set<String> allowed) {
        double[] scores = scores(masked, kindOf(situation), allowed);
        double least = LEAST_SHARE
                * IntStream.range(0, scores.length)
                        .mapToDouble(id -> scores[id])
                        .max()
                        .orElse(0);
        List<Integer> ranked = IntStream.range(0, scores.length)
                .filter(id -> scores[id] > least)
                .boxed()
                .sorted(Comparator.comparingDouble(id -> -scores[id]))
                .toList();
        Set<String> seen = new HashSet<>();
        Map<List<String>, Integer> readings = new HashMap<>();
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < ranked.size() && lines.size() < SHOWN; i++) {
            Example example = examples.get(ranked.get(i));
            if (seen.add(PlainText.withoutAddress(example.message()) + example.names())
                    && readings.merge(example.names(), 1, Integer::sum) <= MAX_OF_ONE_READING) {
                lines.add("%s%s => %s"
                        .formatted(
                                example.context().isEmpty() ? "" : "[" + example.context() + "] ",
                                ChatFormat.JSON.writeValueAsString(new Masker().mask(example.message())),
                                String.join(", ", example.names())));
            }
        }
        return lines;
    }

    private double[] scores(String masked, String kind, Set<String> allowed) {
        double[] scores = new double[examples.size()];
        for (String gram : grams(PLACEHOLDER.matcher(masked).replaceAll(""))) {
            double weight = weight(gram);
            for (int id : postings.getOrDefault(gram, new int[0])) {
                scores[id] += weight;
            }
        }
        for (int id = 0; id < scores.length; id++) {
            Example example = examples.get(id);
            if (scores[id] > 0) {
                double fit = example.kind().equals(kind) ? 1 : OTHER_SITUATION;
                scores[id] = allowed.containsAll(example.names()) ? fit * scores[id] / lengths[id] : 0;
            }
        }
        return scores;
    }

    private static String kindOf(Situation situation) {
        return situation.questions().stream()
                .findFirst()
                .map(asked -> asked instanceof OpenQuestion.OfConfirmation ? "confirmation" : asked.type())
                .orElse(situation.reported().isEmpty() ? "" : "ticket");
    }

    /** StrictMath gives the same result on every machine. */
    private double weight(String gram) {
        int[] ids = postings.get(gram);
        return ids == null ? 0 : StrictMath.log(1 + (double) examples.size() / ids.length);
    }

    private static Set<String> grams(String text) {
        String plain = PlainText.withoutAddress(text);
        Set<String> grams = new LinkedHashSet<>();
        for (int i = 0; i < plain.length(); i++) {
            grams.add(plain.substring(i, i + 1));
            grams.add(plain.substring(i, Math.min(plain.length(), i + 2)));
        }
        return grams;
    }
}
