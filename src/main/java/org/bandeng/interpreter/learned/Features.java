package org.bandeng.interpreter.learned;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.chinese.Clauses;
import org.bandeng.chinese.Excerpt;
import org.bandeng.chinese.SharedCharacters;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.RatingParser;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.TimeMatch;
import org.bandeng.dialog.slot.SlotMatch;
import org.bandeng.interpreter.KnownPlace;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.OptionReader;
import org.bandeng.interpreter.Situation;
import org.bandeng.notification.ChatQuestion;
import org.jspecify.annotations.Nullable;

/**
 * Describes a part of a message in its situation, as the model sees it. No feature names a script, so an office's new script
 * needs no labelled turns.
 */
final class Features {

    private static final double[] LENGTHS = {0, 1, 2, 3, 4, 6, 9, 13, 19, 28, 45};
    private static final double[] PROBABILITIES = {0.02, 0.1, 0.3, 0.55, 0.8, 0.95};
    private static final double[] SIMILARITIES = {0.1, 0.16, 0.22, 0.3, 0.4, 0.55};
    private static final double[] MINUTES = {10, 60, 720, 2880};

    /** The first characters say what a long text wants. */
    private static final int MAX_LETTERS = 120;

    private final Situation situation;
    private final Message message;
    private final String stage;
    private final Map<String, String> kinds = new HashMap<>();

    Features(Situation situation, Message message) {
        this.situation = situation;
        this.message = message;
        this.stage = stageOf(situation);
    }

    /** Returns the kind of situation with which all other features are crossed. */
    private static String stageOf(Situation situation) {
        if (situation.isInDanger()) {
            return "emergency";
        }
        OpenQuestion question = situation.questions().stream()
                .filter(each -> !(each instanceof OpenQuestion.OfFeature asked)
                        || asked.recency() != OpenQuestion.Recency.EARLIER)
                .findFirst()
                .orElse(null);
        if (question != null) {
            boolean afterWork = situation.isAskedBy("survey") || situation.isAskedBy("follow-up");
            return question instanceof OpenQuestion.OfDialog && afterWork ? "finished" : source(question);
        }
        if (situation.sender().withStaff()) {
            return "staff";
        }
        return situation.tickets().stream()
                .findFirst()
                .filter(ticket -> ticket.isOpen() || ticket.isToldWithin(Duration.ofDays(2)))
                .map(ticket -> ticket.isAssigned()
                        ? "work"
                        : ticket.isOpen() ? "open" : ticket.isFinished() ? "finished" : "withdrawn")
                .orElse("idle");
    }

    /** Returns the hashes of the characters, their pairs and triples, and the text's two ends. */
    int[] ofLetters(Part part) {
        String letters = Excerpt.start(part.letters(), MAX_LETTERS);
        char[] signs = ('^' + letters + '$').toCharArray();
        for (int i = 0; i < signs.length; i++) {
            signs[i] = Character.isDigit(signs[i]) ? '0' : signs[i];
        }
        int inStage = stage.hashCode();
        int[] hashes = new int[5 * signs.length];
        int count = 0;
        for (int i = 1; i < signs.length; i++) {
            int pair = signs[i - 1] * 65_599 + signs[i];
            hashes[count++] = signs[i];
            hashes[count++] = signs[i] * 31 + inStage;
            hashes[count++] = pair;
            hashes[count++] = pair * 31 + inStage;
            if (i > 1) {
                hashes[count++] = pair * 1_000_003 + signs[i - 2];
            }
        }
        return distinct(hashes, count);
    }

    /** Keeps the first of equal values, in place. A stream would box each. */
    private static int[] distinct(int[] values, int count) {
        // A hash table of positions counted from 1.
        int[] slots = new int[4 * Integer.highestOneBit(count)];
        int kept = 0;
        for (int i = 0; i < count; i++) {
            int slot = values[i] & (slots.length - 1);
            while (slots[slot] != 0 && values[slots[slot] - 1] != values[i]) {
                slot = (slot + 1) & (slots.length - 1);
            }
            if (slots[slot] == 0) {
                values[kept++] = values[i];
                slots[slot] = kept;
            }
        }
        return Arrays.copyOf(values, kept);
    }

    /**
     * Returns the hashes of what the readers have found in the part, and of its relation to the situation.
     *
     * @param before the message up to the part; null for its first part
     * @param after the rest of the message; null for its last part
     */
    int[] ofFacts(Part part, @Nullable Part before, @Nullable Part after) {
        List<String> facts =
                new ArrayList<>(List.of("bias", "length" + bucket(part.letters().length(), LENGTHS)));
        addValues(part, facts);
        addQuestion(part, facts);
        situation.reported().stream()
                .findFirst()
                .ifPresent(ticket -> relation(part, ticket).forEach(fact -> facts.add("latest " + fact)));
        facts.add("asked" + situation.asked().isEmpty() + situation.sender().staff() + (situation.emergency() == null));
        if (before != null || after != null) {
            String position = before == null ? "first" : "later";
            facts.replaceAll(fact -> fact.equals("bias") ? position : fact);
            facts.add(position + facts.get(1));
            facts.add(position + " " + kindOf(part) + Clauses.beginsWithConnective(part.text())
                    + part.place().named());
        }
        if (before != null) {
            addContrast("before", part, before, facts);
        }
        if (after != null) {
            addContrast("after", part, after, facts);
        }
        int[] hashes = new int[2 * facts.size()];
        for (int i = 0; i < facts.size(); i++) {
            hashes[2 * i] = facts.get(i).hashCode();
            hashes[2 * i + 1] = (facts.get(i) + stage).hashCode();
        }
        return hashes;
    }

    private void addValues(Part part, List<String> facts) {
        PlaceMatch place = part.place();
        String where =
                !place.named() ? "none" : place.places().isEmpty() ? "unknown" : place.isClear() ? "clear" : "partial";
        facts.add("place " + where);
        facts.add("place " + place.named() + Math.min(part.letters().length() / 3, 3));
        facts.add("category " + kindOf(part));
        facts.add("category " + kindOf(part) + place.named());
        facts.add("question " + (part.text().endsWith("?") || part.text().endsWith("？")));
        facts.add("connective " + Clauses.beginsWithConnective(part.text()));
        part.personal().forEach(kind -> facts.add(kind.name()));
        TimeMatch time = part.words().analysis().time();
        facts.add("time " + (time == null ? "none" : time.past()));
        message.analyses()
                .once(RatingParser.class, part.text(), () -> RatingParser.parse(part.text()))
                .ifPresent(score -> facts.addAll(List.of("score", "score" + score)));
        facts.add("fault " + message.statesFault(part.text()));
    }

    /** Returns what kind of script the part most probably belongs to, and how probably. */
    private String kindOf(Part part) {
        return kinds.computeIfAbsent(part.letters(), letters -> describeKind(part));
    }

    private String describeKind(Part part) {
        String kind = situation
                .scripts()
                .named(part.likeliest())
                .map(script -> script.answersQuestions()
                        ? "question"
                        : !script.opensTicket()
                                ? "talk"
                                : script.head().inPassing()
                                        ? "general" + script.head().about().isEmpty()
                                        : "fault")
                .orElse("");
        return kind + bucket(part.probabilityOf(part.likeliest()), PROBABILITIES);
    }

    private void addQuestion(Part part, List<String> facts) {
        situation.dialogQuestion().ifPresent(asked -> {
            String type = asked.type() + asked.vague() + situation.isTakingReport();
            facts.add("asks " + type);
            facts.add("asks " + type + fit(part, asked));
            facts.add("asks " + type + kindOf(part));
            facts.add("dialog category" + bucket(part.probabilityOf(asked.script()), PROBABILITIES)
                    + part.place().named());
            facts.add("dialog other" + bucket(otherFault(part, asked.script()), PROBABILITIES)
                    + part.place().named());
            facts.add("dialog words" + bucket(similarity(part, asked.opening()), SIMILARITIES));
        });
    }

    private void addContrast(String side, Part part, Part rest, List<String> facts) {
        facts.add(side + " category" + bucket(rest.probabilityOf(part.likeliest()), PROBABILITIES) + kindOf(part));
        facts.add(side + " kind" + kindOf(rest));
        facts.add(side + " words" + bucket(part.vector().similarity(rest.vector()), SIMILARITIES));
        facts.add(side + " place" + part.place().named() + rest.place().named()
                + part.place().places().equals(rest.place().places()));
        facts.add(side + " connective" + Clauses.beginsWithConnective(rest.text()));
    }

    /** Returns the hashes of the part's relation to a ticket. */
    int[] ofTarget(Part part, KnownTicket ticket) {
        List<String> facts = new ArrayList<>(relation(part, ticket));
        List<KnownTicket> others = situation.tickets().stream()
                .filter(other -> !other.equals(ticket) && other.isAssigned() == ticket.isAssigned())
                .toList();
        long newer = others.stream()
                .filter(other -> other.told().compareTo(ticket.told()) < 0)
                .count();
        facts.add("newer" + Math.min(newer, 2));
        if (ticket.visit().hasTime()) {
            String visit = "visit" + ticket.visit().stage();
            facts.add(visit);
            facts.add(visit + (part.words().analysis().time() == null));
            facts.add(visit + Math.min(part.letters().length() / 3, 3));
        }
        if (!others.isEmpty()) {
            double lead = closeness(part, ticket)
                    - others.stream()
                            .mapToDouble(other -> closeness(part, other))
                            .max()
                            .orElse(0);
            List<KnownTicket> all =
                    Stream.concat(Stream.of(ticket), others.stream()).toList();
            SharedCharacters.uniqueMatch(
                            part.text(), all.stream().map(KnownTicket::words).toList())
                    .ifPresent(index -> facts.add("pointed" + (index == 0)));
            facts.add("lead" + bucket(lead, new double[] {-0.6, -0.25, -0.08, 0.08, 0.25, 0.6}));
        }
        return facts.stream().mapToInt(fact -> ("ticket " + fact).hashCode()).toArray();
    }

    /** Returns the hashes of the part's relation to a question. */
    int[] ofTarget(Part part, OpenQuestion question) {
        List<String> facts = new ArrayList<>(List.of(source(question), source(question) + question.type()));
        if (question instanceof OpenQuestion.OfDialog asked) {
            facts.addAll(List.of(fit(part, asked), fit(part, asked) + asked.type()));
        } else if (question instanceof OpenQuestion.OfFeature asked) {
            OptionReader reader = new OptionReader(asked);
            facts.add("option"
                    + reader.match(part.text()).map(match -> match.value().isEmpty()));
            facts.add("mentioned" + reader.isMentionedIn(part.text()));
            facts.add("title"
                    + bucket(
                            similarity(
                                    part,
                                    asked.question().context()
                                            + asked.question().options().stream()
                                                    .map(ChatQuestion.Option::caption)
                                                    .toList()),
                            SIMILARITIES));
        }
        return facts.stream().mapToInt(fact -> ("question " + fact).hashCode()).toArray();
    }

    private static String fit(Part part, OpenQuestion.OfDialog asked) {
        SlotMatch match = asked.slot().parse(part.words(), asked.context());
        return match.getClass().getSimpleName() + asked.isFilledBy(part.words());
    }

    private List<String> relation(Part part, KnownTicket ticket) {
        String place = placeRelation(part, ticket);
        return List.of(
                "status" + ticket.status() + ticket.relation() + ticket.awaitsVerdict() + ticket.rated(),
                "age" + bucket((double) ticket.told().toMinutes(), MINUTES) + ticket.isOpen(),
                "category" + bucket(part.probabilityOf(ticket.script()), PROBABILITIES),
                "other" + bucket(otherFault(part, ticket.script()), PROBABILITIES),
                "words" + bucket(similarity(part, ticket.words()), SIMILARITIES),
                "keyword" + namesKeyword(part, ticket),
                "place " + place,
                "place " + place + (otherFault(part, ticket.script()) > PROBABILITIES[3]));
    }

    private double closeness(Part part, KnownTicket ticket) {
        return part.probabilityOf(ticket.script())
                + similarity(part, ticket.words())
                + (namesKeyword(part, ticket) ? 0.5 : 0)
                + (placeRelation(part, ticket).equals("same") ? 0.5 : 0);
    }

    private boolean namesKeyword(Part part, KnownTicket ticket) {
        return situation.isScript(ticket.script(), script -> script.hasKeywordIn(part.text()));
    }

    private String placeRelation(Part part, KnownTicket ticket) {
        boolean vague = KnownPlace.of(message.reader(), ticket).isVague();
        if (!part.place().named() || vague) {
            return "named" + part.place().named() + vague;
        }
        boolean same = part.place().places().stream()
                .anyMatch(place -> ticket.isWithin(place.name()) || place.name().startsWith(ticket.place()));
        return same ? "same" : "other";
    }

    /** Returns the highest probability of a kind of fault other than the script's. */
    private double otherFault(Part part, String script) {
        double highest = 0;
        for (Script other : situation.scripts().reportScripts()) {
            if (!other.name().equals(script) && !other.head().inPassing()) {
                highest = Math.max(highest, part.probabilityOf(other.name()));
            }
        }
        return highest;
    }

    private double similarity(Part part, String text) {
        return part.vector().similarity(message.understanding().vectorizer().vector(text, message.analyses()));
    }

    private static int bucket(double value, double[] limits) {
        int bucket = 0;
        while (bucket < limits.length && value > limits[bucket]) {
            bucket++;
        }
        return bucket;
    }

    private static String source(OpenQuestion question) {
        return question instanceof OpenQuestion.OfDialog
                ? "DIALOG"
                : question instanceof OpenQuestion.OfFeature ? "FEATURE" : "CONFIRMATION";
    }
}
