package org.bandeng.interpreter.learned;

import java.nio.ShortBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bandeng.chinese.Clauses;
import org.bandeng.chinese.Excerpt;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.OptionReader;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;

/**
 * Every way to read a message: as one, two or three parts, each with one of the commands that the situation offers.
 *
 * @param splits each way to cut the message, as indexes of its spans
 */
record Lattice(List<Span> spans, List<int[]> splits) {

    /** The dimensions of the sentence vector that the model sees. The first ones carry most of the meaning. */
    static final int DIMENSIONS = 96;

    /** The model reads this many characters. A command's words are never cut. */
    private static final int MAX_LENGTH = 300;

    /**
     * One part of the message with its features.
     *
     * @param targets the tickets and questions that its options refer to
     * @param options for each command, its index among the model's kinds and then that of its target, or -1 for none
     */
    @SuppressWarnings("ArrayRecordComponent") // Training holds 100,000 of these.
    record Span(String text, int[] letters, int[] facts, float[] meaning, List<Target> targets, short[] options) {

        int size() {
            return options.length / 2;
        }

        int kind(int option) {
            return options[2 * option];
        }

        int target(int option) {
            return options[2 * option + 1];
        }

        Label label(int option, List<Label> kinds) {
            Label kind = kinds.get(kind(option));
            return new Label(
                    kind.verb(),
                    kind.kind(),
                    target(option) < 0 ? "" : targets.get(target(option)).name(),
                    text);
        }
    }

    /** A ticket or question, with the features of its relation to a span. */
    @SuppressWarnings("ArrayRecordComponent")
    record Target(String name, int[] features) {}

    /** A kind of command with one of its targets; the name is empty for none. */
    private record Offer(int kind, Verb verb, String name) {}

    private record TargetKey(String name, boolean question, boolean assigned) {}

    /** @param kinds the verbs and kinds that the model knows */
    static Lattice of(Situation situation, Message message, List<Label> kinds) {
        return new Builder(situation, message, kinds).build();
    }

    private static final class Builder {

        private final Situation situation;
        private final Message message;
        private final List<Label> kinds;
        private final Features features;
        private final Offers offers;
        private final List<Integer> cuts;
        private final Map<List<Integer>, Part> parts = new HashMap<>();
        private final Map<Boolean, List<Offer>> offered = new HashMap<>();
        private final Map<List<Integer>, Integer> indexes = new HashMap<>();
        private final List<Span> spans = new ArrayList<>();

        Builder(Situation situation, Message message, List<Label> kinds) {
            this.situation = situation;
            this.message = message;
            this.kinds = kinds;
            this.features = new Features(situation, message);
            this.offers = new Offers(situation);
            this.cuts = Clauses.cuts(message.text());
        }

        Lattice build() {
            int last = cuts.size() - 1;
            List<int[]> splits = new ArrayList<>();
            splits.add(new int[] {span(0, last)});
            for (int first = 1; first < last; first++) {
                splits.add(new int[] {span(0, first), span(first, last)});
                for (int second = first + 1; second < last; second++) {
                    splits.add(new int[] {span(0, first), span(first, second), span(second, last)});
                }
            }
            return new Lattice(spans, splits);
        }

        private int span(int from, int to) {
            return indexes.computeIfAbsent(List.of(from, to), key -> {
                spans.add(newSpan(from, to));
                return spans.size() - 1;
            });
        }

        private Span newSpan(int from, int to) {
            int last = cuts.size() - 1;
            Part part = part(from, to);
            List<Target> targets = new ArrayList<>();
            Map<TargetKey, Integer> positions = new HashMap<>();
            List<Offer> all = offered.computeIfAbsent(from == 0 && to == last, this::offersFor);
            Set<String> numbered = situation.tickets().stream()
                    .map(KnownTicket::number)
                    .filter(number -> part.text().contains(number)
                            && !part.place().places().toString().contains(number))
                    .collect(Collectors.toSet());
            ShortBuffer options = ShortBuffer.allocate(2 * all.size());
            for (Offer offer : all) {
                String name = offer.name();
                boolean answers = offer.verb() == Verb.ANSWER;
                if (name.isEmpty()) {
                    options.put((short) offer.kind()).put((short) -1);
                } else if (answers ? isAnswerable(part, name) : numbered.isEmpty() || numbered.contains(name)) {
                    boolean assigned = offer.verb() == Verb.WORK;
                    int position = positions.computeIfAbsent(new TargetKey(name, answers, assigned), key -> {
                        targets.add(target(part, name, answers, assigned));
                        return targets.size() - 1;
                    });
                    options.put((short) offer.kind()).put((short) position);
                }
            }
            return new Span(
                    Clauses.part(message.text(), cuts.get(from), cuts.get(to)),
                    features.ofLetters(part),
                    features.ofFacts(part, from == 0 ? null : part(0, from), to == last ? null : part(to, last)),
                    part.vector().leadingMeaning(DIMENSIONS),
                    List.copyOf(targets),
                    Arrays.copyOf(options.array(), options.position()));
        }

        private List<Offer> offersFor(boolean whole) {
            List<Offer> all = new ArrayList<>();
            for (int kind = 0; kind < kinds.size(); kind++) {
                Label label = kinds.get(kind);
                for (String name : offers.targets(label.verb(), label.kind(), whole)) {
                    all.add(new Offer(kind, label.verb(), name));
                }
            }
            return all;
        }

        /** A feature's question that others have followed needs words that are about it. */
        private boolean isAnswerable(Part part, String position) {
            return !(situation.questions().get(Integer.parseInt(position)) instanceof OpenQuestion.OfFeature asked)
                    || (asked.recency() == OpenQuestion.Recency.ADJACENT
                            && !asked.question().context().isEmpty()
                            && !part.text().equals(asked.question().unclear()))
                    || new OptionReader(asked).match(part.text()).isPresent()
                    || (asked.recency() != OpenQuestion.Recency.EARLIER
                            && !part.text().equals(asked.question().unclear())
                            && new OptionReader(asked).isMentionedIn(part.text()));
        }

        private Target target(Part part, String name, boolean question, boolean assigned) {
            if (question) {
                return new Target(
                        name, features.ofTarget(part, situation.questions().get(Integer.parseInt(name))));
            }
            KnownTicket ticket = situation.tickets().stream()
                    .filter(each -> each.number().equals(name) && each.isAssigned() == assigned)
                    .findFirst()
                    .orElseThrow();
            return new Target(name, features.ofTarget(part, ticket));
        }

        private Part part(int from, int to) {
            Part known = parts.get(List.of(from, to));
            if (known == null) {
                String all = Clauses.part(message.text(), cuts.get(from), cuts.get(to));
                String text = Excerpt.start(all, MAX_LENGTH);
                known = to - from == 1 || to - from == cuts.size() - 1
                        ? Part.of(text, message)
                        : Part.joining(
                                text,
                                IntStream.range(from, to)
                                        .mapToObj(at -> part(at, at + 1))
                                        .toList(),
                                message);
                parts.put(List.of(from, to), known);
            }
            return known;
        }
    }
}
