package org.bandeng.nlu.danger;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bandeng.chinese.WordList;

/** Finds the signs that are everyday words unless a child or an elder is meant: a lift may 抽风, and a parcel may be 不见了. */
final class PersonSigns {

    private static final String PERSON = "@";

    private final Lists lists;
    private final WordList people;
    private final WordList adverbs;

    /** The lists under {@code personal} in {@code understanding/danger-signs.yaml}, which explains each. */
    record Lists(
            List<String> people,
            List<String> adverbs,
            Map<String, List<String>> next,
            Map<String, List<String>> later) {}

    PersonSigns(Lists lists) {
        this.lists = lists;
        this.people = new WordList(lists.people);
        this.adverbs = new WordList(lists.adverbs);
    }

    boolean namesPerson(String text) {
        return people.occursIn(text);
    }

    /**
     * Returns the kind of emergency; empty if the text has no such sign.
     *
     * @param states whether a text has a sign without denying it
     */
    Optional<String> kindIn(String text, BiPredicate<String, String> states) {
        // In 孩子的书包, the child is only the owner.
        String marked = people.replaceIn(text, PERSON).replace(PERSON + "的", "_");
        int first = marked.indexOf(PERSON);
        if (first < 0) {
            return Optional.empty();
        }
        String said = adverbs.replaceIn(marked.substring(first), "");
        return Stream.concat(
                        kinds(lists.next, sign -> said.contains(PERSON + sign)),
                        kinds(lists.later, sign -> states.test(said, sign)))
                .findFirst();
    }

    private static Stream<String> kinds(Map<String, List<String>> signs, Predicate<String> found) {
        return signs.entrySet().stream()
                .filter(kind -> kind.getValue().stream().anyMatch(found))
                .map(Map.Entry::getKey);
    }
}
