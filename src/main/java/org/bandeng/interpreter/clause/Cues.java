package org.bandeng.interpreter.clause;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.dialog.NotificationTexts;

/** The cue words in a text, from the first to the last. */
public record Cues(List<Found> found) {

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
        return new Cues(found);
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
