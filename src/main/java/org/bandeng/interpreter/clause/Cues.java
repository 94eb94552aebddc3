package org.bandeng.interpreter.clause;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.chinese.Clauses;
import org.bandeng.chinese.EnglishText;
import org.bandeng.dialog.NotificationTexts;

/** The cue words in a text, from the first to the last. */
public record Cues(List<Found> found) {

    /** The lists of {@code notices-english.yaml} that stand for a cue. */
    private static final Map<Cue, String> ENGLISH_LISTS =
            Map.of(Cue.CONNECTIVE, "new", Cue.ALSO, "also", Cue.PERSISTS, "not-fixed", Cue.MY_HOME, "home");

    /** The words of all cues, by their first character. */
    private static final LoadingCache<NotificationTexts, Map<Character, List<Found>>> INDEXES = Caffeine.newBuilder()
            .weakKeys()
            .build(texts -> Stream.of(Cue.values())
                    .flatMap(cue -> cue.words(texts).stream().map(word -> new Found(cue, word, 0)))
                    .collect(Collectors.groupingBy(each -> each.word.charAt(0))));

    record Found(Cue cue, String word, int from) {
        int to() {
            return from + word.length();
        }
    }

    /** Finds all cues in one pass. */
    static Cues in(String text, NotificationTexts texts) {
        Map<Character, List<Found>> index = INDEXES.get(texts);
        List<Found> found = new ArrayList<>();
        for (int at = 0; at < text.length(); at++) {
            for (Found listed : index.getOrDefault(text.charAt(at), List.of())) {
                if (text.startsWith(listed.word, at)) {
                    found.add(new Found(listed.cue, listed.word, at));
                }
            }
        }
        if (EnglishText.isIn(text)) {
            found.addAll(inEnglish(text, texts));
        }
        return new Cues(found);
    }

    private static List<Found> inEnglish(String text, NotificationTexts texts) {
        EnglishText words = EnglishText.of(text);
        Stream<Found> announced = Clauses.cuts(text).stream()
                .filter(at -> Clauses.beginsWithConnective(text.substring(at)))
                .map(at -> new Found(Cue.CONNECTIVE, "", at));
        Stream<Found> listed = ENGLISH_LISTS.entrySet().stream()
                .filter(list ->
                        words.hasAny(texts.words("english-" + list.getValue()).words()))
                .map(list -> new Found(list.getKey(), "", list.getKey() == Cue.CONNECTIVE ? 0 : text.length()));
        return Stream.concat(announced, listed).toList();
    }

    Stream<Found> of(Cue cue) {
        return found.stream().filter(each -> each.cue == cue);
    }

    boolean has(Cue cue) {
        return of(cue).findAny().isPresent();
    }

    boolean beginsAt(Cue cue, int at) {
        return of(cue).anyMatch(each -> each.from == at);
    }

    boolean endsAt(Cue cue, int at) {
        return of(cue).anyMatch(each -> each.to() == at);
    }
}
