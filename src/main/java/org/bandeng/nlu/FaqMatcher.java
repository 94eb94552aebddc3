package org.bandeng.nlu;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the FAQ entry for a question. The match must be similar enough, better than the next entry and better than any other
 * training example. The thresholds were chosen by measurement (docs/understanding.md).
 */
final class FaqMatcher {

    /** The score that a match must exceed. */
    private static final double SURE = 0.66;

    /** The lead that a match needs over the next entry. */
    private static final double APART = 0.02;

    /** How much more similar another training example may be. */
    private static final double AS_NEAR = 0.01;

    /** How much lower an office's entry may score. An office writes one wording of a question where a packaged entry has ten. */
    private static final double OWN_AHEAD = 0.08;

    /** The weight of lexical similarity, which separates 居住证 from 身份证. */
    private static final double WORDS = 0.15;

    private static final int REMEMBERED = 1_000;

    private final List<Known> known;
    private final TextVectorizer vectorizer;
    private final NearestExamples others;
    private final String category;
    private final Set<String> unanswered;

    /** Caches results, because questions repeat and each message is looked up several times. */
    private final Cache<String, Optional<Faq.Entry>> found =
            Caffeine.newBuilder().maximumSize(REMEMBERED).build();

    private record Known(Faq.Entry entry, List<TextVector> questions) {}

    private record Fit(Faq.Entry entry, double score, double meaning) {}

    /**
     * @param category the category of questions
     * @param others all training examples, including the questions
     */
    FaqMatcher(Faq faq, String category, TextVectorizer vectorizer, NearestExamples others) {
        this.category = category;
        this.vectorizer = vectorizer;
        this.others = others;
        known = faq.entries().stream()
                .map(entry -> new Known(
                        entry,
                        entry.questions().stream().map(vectorizer::vector).toList()))
                .toList();
        unanswered = faq.unanswered().stream().map(PlainText::withoutAddress).collect(Collectors.toUnmodifiableSet());
    }

    Optional<Faq.Entry> find(String words) {
        return known.isEmpty() ? Optional.empty() : found.get(words, this::search);
    }

    private Optional<Faq.Entry> search(String words) {
        TextVector asked = vectorizer.vector(words);
        List<Fit> fits = known.stream()
                .map(each -> fit(asked, each))
                .sorted((a, b) -> Double.compare(b.score(), a.score()))
                .toList();
        List<Fit> near = fits.stream()
                .filter(fit -> fits.get(0).score() - fit.score() <= APART)
                .toList();
        List<Fit> office = fits.stream()
                .filter(fit ->
                        fit.entry().own() && fit.score() > SURE && fits.get(0).score() - fit.score() <= OWN_AHEAD)
                .toList();
        List<Fit> own = office.stream()
                .filter(fit -> office.get(0).score() - fit.score() <= APART)
                .toList();
        // The office's entries take precedence over packaged ones.
        List<Fit> meant = own.isEmpty() ? near : own;
        Fit best = meant.get(0);
        return best.score() > SURE
                        && meant.size() == 1
                        && best.meaning() + (own.isEmpty() ? AS_NEAR : OWN_AHEAD)
                                > others.closestOutside(category, unanswered, asked.meaning())
                ? Optional.of(best.entry())
                : Optional.empty();
    }

    private static Fit fit(TextVector asked, Known known) {
        double score = 0;
        double meaning = 0;
        for (TextVector question : known.questions()) {
            double means = asked.meansLike(question);
            meaning = Math.max(meaning, means);
            score = Math.max(score, WORDS * asked.wordedLike(question) + (1 - WORDS) * means);
        }
        return new Fit(known.entry(), score, meaning);
    }
}
