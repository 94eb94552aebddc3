package org.bandeng.nlu.danger;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bandeng.chinese.WordList;
import org.bandeng.nlu.PlainText;

/**
 * Finds the evidence that an alarm needs: the words of {@code understanding/hazard-words.yaml}, which name a hazard or a symptom.
 * The model alone also reacts to who is mentioned, and how urgently.
 */
public final class HazardWords {

    private static final Lists LISTS = WordFiles.read("understanding/hazard-words.yaml", Lists.class);
    private static final WordList EXCEPT = new WordList(LISTS.except);
    private static final WordList CRIES = new WordList(LISTS.cries);
    private static final WordList PARTICLES = new WordList(LISTS.particles);
    private static final Map<String, WordList> KINDS = new TreeMap<>();

    static {
        LISTS.kinds.forEach((kind, words) -> KINDS.put(kind, new WordList(words)));
    }

    private HazardWords() {}

    private record Lists(
            Map<String, List<String>> kinds,
            List<String> except,
            List<String> relatives,
            List<String> pleas,
            List<String> cries,
            List<String> particles) {}

    /** Returns the kinds of emergency whose hazard or symptom the text names. */
    public static Set<String> kindsIn(String text) {
        String plain = EXCEPT.replaceIn(PlainText.withoutAddress(text), "_");
        return KINDS.entrySet().stream()
                .filter(kind -> kind.getValue().occursIn(plain))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Returns whether the text only cries for help. Beside a matter, the same words are mere impatience: 停电了快来人吧. */
    static boolean isBareCry(String text) {
        String plain = PlainText.withoutAddress(text);
        return CRIES.occursIn(plain)
                && PARTICLES.replaceIn(CRIES.replaceIn(plain, ""), "").isEmpty();
    }

    /** Returns words for the people of whom residents write. */
    public static List<String> relatives() {
        return LISTS.relatives;
    }

    /** Returns words with which residents ask for speed. */
    public static List<String> pleas() {
        return LISTS.pleas;
    }
}
