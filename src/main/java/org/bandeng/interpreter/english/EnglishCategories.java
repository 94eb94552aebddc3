package org.bandeng.interpreter.english;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.bandeng.chinese.EnglishText;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;

/** Lets a message's words vote for the script whose {@code english examples} have them. */
final class EnglishCategories {

    /** A word reaches this if two examples of one script have it, and no other script's. */
    private static final double ENOUGH = 0.25;

    /** A thing after one of these says where the problem is: the rubbish next to the lift. */
    private static final Set<String> NEAR =
            Set.of("at", "near", "by", "beside", "next", "behind", "outside", "opposite", "front");

    private static final Set<String> INSIDE = Set.of("in", "inside");

    private static final Set<String> FILLERS =
            Set.of("the", "a", "an", "my", "our", "of", "to", "this", "that", "very");

    /** These occur in reports of every kind, and end a phrase that says where. */
    private static final Set<String> NEUTRAL =
            Set.of(EnglishText.of("""
            is are was were be been has have had it its i we you they there and but or so on for with from when since again still all not no
            cant wont doesnt isnt does do work works working broken keeps building unit floor room someone somebody please
            out up down off under over after across through into too two only""").words().toArray(String[]::new));

    /** These hold the word of a category in another sense. */
    private static final Pattern MISLEADING = Pattern.compile(
            "(?i)(?:underground|basement) (?:parking|car ?park)|parking (?:garage|lot)|car ?park\\b|(?:not|n.?t|never|\\bto) (?:lift|light up)|(?:red|green|indicator) light");

    private static final Pattern ENDING = Pattern.compile("(?<=...)(?:ing|ed|es|e|s)$");
    private static final Pattern CLAUSE_END = Pattern.compile("[,.!?;:\\n]");
    private static final LoadingCache<Scripts, EnglishCategories> LEARNED =
            Caffeine.newBuilder().weakKeys().build(EnglishCategories::new);

    /** For each term, the number of examples that have it, by script. */
    private final Map<String, Map<String, Integer>> counts = new HashMap<>();

    private EnglishCategories(Scripts scripts) {
        for (Script script : scripts.reportScripts()) {
            script.head().englishExamples().stream()
                    .flatMap(example -> terms(example).stream())
                    .forEach(term ->
                            counts.computeIfAbsent(term, any -> new HashMap<>()).merge(script.name(), 1, Integer::sum));
        }
    }

    /** Returns the script's name; empty if the words are like no example. */
    static Optional<String> of(String text, Scripts scripts) {
        Map<String, Double> votes = new TreeMap<>();
        for (String term : terms(text)) {
            Map<String, Integer> byScript = LEARNED.get(scripts).counts.getOrDefault(term, Map.of());
            int total = byScript.values().stream().mapToInt(Integer::intValue).sum();
            // The cube lets one telling word outweigh several that are rare or shared.
            byScript.forEach((script, count) -> votes.merge(script, Math.pow(count / (total + 1.0), 3), Double::sum));
        }
        return votes.entrySet().stream()
                .filter(vote -> vote.getValue() >= ENOUGH)
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }

    /** Returns whether an example has the word, or it carries no meaning of its own. */
    static boolean knows(String word, Scripts scripts) {
        Set<String> known = LEARNED.get(scripts).counts.keySet();
        return word.length() <= 2
                || terms(word).stream()
                        .allMatch(term ->
                                known.contains(term) || known.contains("at " + term) || known.contains("in " + term));
    }

    private static Set<String> terms(String text) {
        Set<String> terms = new LinkedHashSet<>();
        CLAUSE_END.splitAsStream(MISLEADING.matcher(text).replaceAll(",")).forEach(clause -> addTerms(clause, terms));
        return terms;
    }

    /** The two words after a preposition are terms of their own. */
    private static void addTerms(String clause, Set<String> terms) {
        String relation = "";
        int placeWords = 0;
        for (String word : EnglishText.of(clause).words()) {
            if (NEAR.contains(word) || INSIDE.contains(word)) {
                relation = NEAR.contains(word) ? "at " : "in ";
                placeWords = 2;
            } else if (NEUTRAL.contains(word) || Character.isDigit(word.charAt(0))) {
                placeWords = 0;
            } else if (!FILLERS.contains(word)) {
                terms.add(
                        (placeWords > 0 ? relation : "") + ENDING.matcher(word).replaceFirst(""));
                placeWords--;
            }
        }
    }
}
