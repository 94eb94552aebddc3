package org.bandeng.ticket.issue;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.nlu.TextVectorizer;
import org.bandeng.publishing.PublishedDialogs;
import org.springframework.stereotype.Component;

/** Compares tickets using the currently published dialogs. */
@Component
@RequiredArgsConstructor
class PublishedComparison implements Comparison {

    private final PublishedDialogs dialogs;

    @Override
    public TextVectorizer vectorizer() {
        return dialogs.release().understanding().vectorizer();
    }

    @Override
    public boolean affectsCompound(String category, String words) {
        return dialogs.scripts()
                .named(category)
                .filter(script -> script.head().spreads().stream().anyMatch(words::contains))
                .isPresent();
    }

    @Override
    public Set<String> subjects(String category, String words) {
        return dialogs.scripts()
                .named(category)
                .map(script -> script.head().subjects().namedIn(words))
                .orElse(Set.of());
    }

    @Override
    public List<String> terms(String category, String words) {
        Stream<String> things =
                dialogs.scripts().all().stream().flatMap(script -> script.head().subjects().namedIn(words).stream());
        Stream<String> keywords =
                dialogs.scripts().named(category).stream().flatMap(script -> script.head().about().stream());
        // Another script's standard name may be for another thing: it reads 刷卡 as 电梯刷卡.
        return Stream.concat(things, keywords)
                .filter(words::contains)
                .distinct()
                .toList();
    }
}
