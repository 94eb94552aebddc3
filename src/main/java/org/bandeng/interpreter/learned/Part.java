package org.bandeng.interpreter.learned;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.MessageAnalysis;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.interpreter.Message;
import org.bandeng.nlu.TextVector;
import org.bandeng.nlu.Understanding;
import org.bandeng.nlu.privacy.PersonalData;

/**
 * A run of clauses, with what the readers find in it.
 *
 * @param letters the text without addresses, personal data and punctuation
 * @param categories the character model's probability of each script
 * @param likeliest the most probable script
 */
record Part(
        Input.Words words,
        String letters,
        Map<String, Double> categories,
        String likeliest,
        TextVector vector,
        Set<PersonalData.Kind> personal) {

    /** Reads a clause or the whole message. */
    static Part of(String text, Message message) {
        Set<PersonalData.Kind> personal = EnumSet.noneOf(PersonalData.Kind.class);
        StringBuilder impersonal = new StringBuilder(text);
        for (PersonalData.Found found : message.analyses().personalData(text)) {
            personal.add(found.kind());
            // The asterisks keep the offsets, and are no letters.
            impersonal.replace(found.from(), found.to(), "*".repeat(found.to() - found.from()));
        }
        return of(message.words(text), message.analyses().withoutAddress(impersonal.toString()), personal, message);
    }

    /** Joins clauses that were read already, because reading a place takes longer than everything else. */
    static Part joining(String text, List<Part> clauses, Message message) {
        MessageAnalysis analysis = new MessageAnalysis(
                clauses.stream()
                        .map(Part::place)
                        .filter(PlaceMatch::named)
                        .findFirst()
                        .orElse(PlaceMatch.NOWHERE),
                clauses.stream()
                        .map(clause -> clause.words.analysis().time())
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null),
                "",
                "");
        return of(
                new Input.Words(text, analysis),
                clauses.stream().map(Part::letters).collect(Collectors.joining()),
                clauses.stream()
                        .flatMap(clause -> clause.personal.stream())
                        .collect(Collectors.toCollection(TreeSet::new)),
                message);
    }

    private static Part of(Input.Words words, String letters, Set<PersonalData.Kind> personal, Message message) {
        Understanding understanding = message.understanding();
        Map<String, Double> categories = understanding.categoriesByCharacters(letters);
        return new Part(
                words,
                letters,
                categories,
                likeliestOf(categories),
                understanding.vectorizer().vector(letters, message.analyses()),
                personal);
    }

    String text() {
        return words.text();
    }

    PlaceMatch place() {
        return words.place();
    }

    double probabilityOf(String script) {
        return categories.getOrDefault(script, 0.0);
    }

    /** Returns the most probable script; the first by name if several are. */
    private static String likeliestOf(Map<String, Double> categories) {
        String likeliest = "";
        double highest = -1;
        for (Map.Entry<String, Double> each : categories.entrySet()) {
            double probability = each.getValue();
            if (probability > highest
                    || (probability == highest && each.getKey().compareTo(likeliest) < 0)) {
                likeliest = each.getKey();
                highest = probability;
            }
        }
        return likeliest;
    }
}
