package org.bandeng.nlu.question;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.chinese.TextPattern;
import org.bandeng.nlu.EmbeddingIndex;
import org.bandeng.nlu.NearestExamples;
import org.bandeng.nlu.PlainText;
import org.bandeng.nlu.TextAnalyses;
import org.bandeng.nlu.TextVector;
import org.bandeng.nlu.TextVectorizer;

/**
 * Finds the FAQ entry for a question. The match must be similar enough, better than the next entry and better than any other
 * training example. The thresholds were chosen by measurement (docs/measurements.md).
 */
public final class FaqMatcher {

    /** The score that a packaged entry must exceed. Below it, most matches answer a different question. */
    private static final double MIN_SCORE = 0.70;

    /** The score that an office's entry must exceed. It is lower, because such an entry has few wordings. */
    private static final double MIN_OFFICE_SCORE = 0.66;

    /** The lead that a match needs over the next entry. */
    private static final double MIN_LEAD = 0.02;

    /** How much lower an office's entry may score. An office writes one wording of a question where a packaged entry has ten. */
    private static final double OFFICE_TOLERANCE = 0.08;

    /** The weight of lexical similarity, which separates 居住证 from 身份证. */
    private static final double LEXICAL_WEIGHT = 0.15;

    /** Below this similarity of meaning, not even the same words lift a question to a threshold. */
    private static final double MIN_MEANING = (MIN_OFFICE_SCORE - LEXICAL_WEIGHT) / (1 - LEXICAL_WEIGHT);

    /** The parties that residents ask about. 物业电话多少 and 居委会电话多少 differ in one word, but need different answers. */
    private static final List<TextPattern> PARTIES = Stream.of(
                    "物业|物管|管理处",
                    "居委|社区|村委",
                    "街道",
                    "业委会",
                    "派出所|警",
                    "燃气|煤气|天然气",
                    "供电|电力|电网",
                    "自来水|水务|供水",
                    "供暖|供热|热力|暖气",
                    "医院|卫生[站院服]",
                    "城管")
            .map(TextPattern::compile)
            .toList();

    private static final TextPattern TELEPHONE = TextPattern.compile("电话|号码|座机|热线");

    /** A paper that is asked for. 居住证明 is not the 居住证, however alike they look. */
    private static final TextPattern CERTIFICATE = TextPattern.compile("\\p{IsHan}{2}证明");

    private static final TextPattern WEEKEND = TextPattern.compile("周末|双休|(?:周|礼拜|星期)[六日天]|\\{office\\.hours}");

    private final List<Question> known;

    /** The office's own entries, with the subjects of their wordings. */
    private final Map<Faq.Entry, List<QuestionSubject>> written = new LinkedHashMap<>();

    private final EntryTerms terms;
    private final EmbeddingIndex index;
    private final TextVectorizer vectorizer;
    private final NearestExamples others;
    private final String category;
    private final Set<String> unanswered;

    private record Question(Faq.Entry entry, TextVector vector) {}

    private record ScoredEntry(Faq.Entry entry, double score, double meaning) {
        ScoredEntry orBetter(ScoredEntry other) {
            return new ScoredEntry(entry, Math.max(score, other.score), Math.max(meaning, other.meaning));
        }
    }

    /**
     * @param category the category of questions
     * @param others all training examples, including the questions
     */
    public FaqMatcher(Faq faq, String category, TextVectorizer vectorizer, NearestExamples others) {
        this.category = category;
        this.vectorizer = vectorizer;
        this.others = others;
        known = faq.entries().stream()
                .flatMap(
                        entry -> entry.questions().stream().map(words -> new Question(entry, vectorizer.vector(words))))
                .toList();
        faq.entries().stream()
                .filter(Faq.Entry::own)
                .forEach(entry -> written.put(
                        entry,
                        entry.questions().stream().map(QuestionSubject::of).toList()));
        terms = new EntryTerms(faq.entries());
        index = new EmbeddingIndex(known, question -> question.vector().meaning());
        unanswered = faq.unanswered().stream().map(PlainText::withoutAddress).collect(Collectors.toUnmodifiableSet());
    }

    public Optional<Faq.Entry> find(String words, TextAnalyses analyses) {
        return known.isEmpty()
                ? Optional.empty()
                : analyses.once(this, words, () -> search(words, vectorizer.vector(words, analyses), any -> true));
    }

    /** Finds an entry as if the office had written only some of its entries. */
    public Optional<Faq.Entry> find(String words, Set<Faq.Entry> own, TextAnalyses analyses) {
        return own.size() == written.size()
                ? find(words, analyses)
                : analyses.once(
                        this,
                        List.of(words, own),
                        () -> search(words, vectorizer.vector(words, analyses), own::contains));
    }

    private Optional<Faq.Entry> search(String words, TextVector asked, Predicate<Faq.Entry> counts) {
        List<ScoredEntry> fits = candidates(words, asked).stream()
                .filter(fit -> !fit.entry().own() || counts.test(fit.entry()))
                .toList();
        QuestionSubject subject = QuestionSubject.of(words);
        return written.entrySet().stream()
                .filter(entry -> entry.getValue().stream().anyMatch(subject::isSame))
                .map(Map.Entry::getKey)
                .filter(counts)
                // Of two answers to one question, the later is the newer.
                .reduce((earlier, later) -> later)
                .or(() -> best(fits, words, asked)
                        .map(entry ->
                                entry.own() ? entry : replacement(entry, fits).orElse(entry)));
    }

    private List<ScoredEntry> candidates(String words, TextVector asked) {
        List<TextPattern> parties = partiesIn(words);
        return fit(asked).stream()
                .filter(each -> !isAboutAnotherParty(each.entry(), words, parties))
                .filter(each -> !each.entry().own()
                        || !QuestionSubject.differs(words, each.entry().questions()))
                .sorted((a, b) -> Double.compare(b.score(), a.score()))
                .toList();
    }

    /**
     * Finds the office's entry for a question that the packaged one would otherwise have answered. An everyday fact such as the
     * amount of a fee replaces nothing, because the packaged entry says other things.
     */
    private Optional<Faq.Entry> replacement(Faq.Entry packaged, List<ScoredEntry> fits) {
        return fits.stream()
                .filter(fit -> fit.entry().own() && fit.score() > MIN_OFFICE_SCORE)
                .map(ScoredEntry::entry)
                .filter(own -> own.questions().stream()
                        .filter(wording ->
                                EverydayQuestions.factsIn(wording).stream().noneMatch(EverydayQuestions::isLocal))
                        .anyMatch(wording -> packagedFor(wording).equals(Optional.of(packaged))))
                .findFirst();
    }

    private Optional<Faq.Entry> packagedFor(String words) {
        TextVector asked = vectorizer.vector(words);
        return best(
                candidates(words, asked).stream()
                        .filter(fit -> !fit.entry().own())
                        .toList(),
                words,
                asked);
    }

    private Optional<Faq.Entry> best(List<ScoredEntry> fits, String words, TextVector asked) {
        if (fits.isEmpty()) {
            return Optional.empty();
        }
        List<ScoredEntry> near = fits.stream()
                .filter(fit -> fits.get(0).score() - fit.score() <= MIN_LEAD)
                .toList();
        List<ScoredEntry> office = fits.stream()
                .filter(fit -> fit.entry().own()
                        && fit.score() > MIN_OFFICE_SCORE
                        && fits.get(0).score() - fit.score() <= OFFICE_TOLERANCE)
                .toList();
        List<ScoredEntry> own = office.stream()
                .filter(fit -> office.get(0).score() - fit.score() <= MIN_LEAD)
                .toList();
        // The office's entries take precedence over packaged ones.
        List<ScoredEntry> meant = own.isEmpty() ? near : own;
        ScoredEntry best = meant.get(0);
        return best.score() > (own.isEmpty() ? MIN_SCORE : MIN_OFFICE_SCORE)
                        && !leavesOut(best.entry(), words)
                        && (best.entry().own() || terms.areShared(best.entry(), words))
                        && meant.size() == 1
                        && !others.hasOutside(
                                category,
                                unanswered,
                                asked.meaning(),
                                best.meaning() + (own.isEmpty() ? 0 : OFFICE_TOLERANCE))
                ? Optional.of(best.entry())
                : Optional.empty();
    }

    /** Scores the entries that have a question near enough in meaning. */
    private Collection<ScoredEntry> fit(TextVector asked) {
        Map<Faq.Entry, ScoredEntry> fits = new LinkedHashMap<>();
        for (EmbeddingIndex.Match match : index.similar(asked.meaning(), MIN_MEANING)) {
            Question question = known.get(match.position());
            double score = LEXICAL_WEIGHT * asked.lexicalSimilarity(question.vector())
                    + (1 - LEXICAL_WEIGHT) * match.similarity();
            fits.merge(
                    question.entry(),
                    new ScoredEntry(question.entry(), score, match.similarity()),
                    ScoredEntry::orBetter);
        }
        return fits.values();
    }

    /** A packaged entry that says nothing of the very thing that is asked is worse than passing the question on. */
    private static boolean leavesOut(Faq.Entry entry, String words) {
        String all = entry.questions() + entry.answer();
        return !entry.own()
                && (CERTIFICATE.matcher(words).results().anyMatch(paper -> !all.contains(paper.group()))
                        || QuestionSubject.isLeftOut(words, all)
                        || (WEEKEND.occursIn(words) && !WEEKEND.occursIn(entry.answer())));
    }

    private static boolean isAboutAnotherParty(Faq.Entry entry, String words, List<TextPattern> asked) {
        if (asked.isEmpty()) {
            return false;
        }
        if (!entry.own()) {
            return TELEPHONE.occursIn(words)
                    && Collections.disjoint(
                            asked, partiesIn(entry.questions().get(0) + entry.answer() + entry.source()));
        }
        return !partiesIn(entry.questions().toString()).isEmpty()
                && Collections.disjoint(asked, partiesIn(entry.questions() + entry.answer()));
    }

    private static List<TextPattern> partiesIn(String text) {
        return PARTIES.stream().filter(party -> party.occursIn(text)).toList();
    }
}
