package org.bandeng.ticket.issue;

import java.util.Set;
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
}
