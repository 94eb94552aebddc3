package org.bandeng.knowledge.document;

import static org.bandeng.knowledge.document.PromiseWords.CLAIMS;
import static org.bandeng.knowledge.document.PromiseWords.FILLERS;
import static org.bandeng.knowledge.document.PromiseWords.HARMLESS;
import static org.bandeng.knowledge.document.PromiseWords.MATTERS;
import static org.bandeng.knowledge.document.PromiseWords.PROMISES;

import java.text.Normalizer;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bandeng.chinese.TraditionalCharacters;
import org.jspecify.annotations.Nullable;

/** A sentence of a model's text or of a source, which can tell whether it says what a clause says. */
final class Sentence {

    private static final Pattern END = Pattern.compile("[。!\\n]|(?<=\\?)");
    private static final Pattern CLAUSE_END =
            Pattern.compile("[,;~—()]|\\.{2,}|(?<![0-9]):|(?<=\\p{IsHan}) (?=\\p{IsHan})");
    private static final Pattern DECORATION = Pattern.compile("[\\p{Cf}\\p{So}*_\"“”「」]");

    /** The share of a promise's characters that its source must have. The rest leaves room for plainer words. */
    private static final double SHARE_OF_PROMISE = 0.6;

    /** The same for a clause that only the classifier doubts. It is higher, because no promising word can be compared. */
    private static final double SHARE_OF_STATEMENT = 0.65;

    /** The share of a source's promising clause that the model must keep. */
    private static final double SHARE_KEPT = 0.5;

    private final String text;
    private @Nullable String content;

    Sentence(String normalized) {
        this.text = normalized;
    }

    static List<Sentence> in(List<String> texts) {
        return texts.stream()
                .map(text -> Normalizer.normalize(TraditionalCharacters.simplify(text), Normalizer.Form.NFKC))
                .flatMap(text -> END.splitAsStream(DECORATION.matcher(text).replaceAll("")))
                .map(text -> text.toLowerCase(Locale.ROOT))
                .map(Sentence::new)
                .toList();
    }

    String text() {
        return text;
    }

    List<String> clauses() {
        return CLAUSE_END
                .splitAsStream(text)
                .map(String::strip)
                .filter(clause -> clause.chars().anyMatch(Character::isLetter))
                .distinct()
                .toList();
    }

    boolean resembles(Sentence statement) {
        return shareOf(statement) >= SHARE_OF_STATEMENT && (statement.pairs().isEmpty() || hasMatterOf(statement));
    }

    /**
     * Returns whether this source makes a promise itself. It must be about the same matter, have the promising words and most
     * of the others, and make all claims in one clause, of which the model has kept half. So a deposit that is returned does not
     * license the return of a fee, nor a free repair of common parts any free repair.
     */
    boolean promises(Sentence promise, Sentence around) {
        return shareOf(promise) >= SHARE_OF_PROMISE
                && hasMatterOf(around)
                && PROMISES.matchesIn(promise.text).allMatch(words -> shareOf(new Sentence(words)) == 1)
                && MATTERS.linesIn(text).containsAll(MATTERS.linesIn(promise.text))
                && clauses().stream()
                        .anyMatch(clause -> around.shareOf(new Sentence(clause)) >= SHARE_KEPT
                                && makesClaims(clause, promise.text));
    }

    private double shareOf(Sentence other) {
        return other.content()
                .chars()
                .filter(Character::isLetter)
                .map(sign -> text.indexOf(sign) < 0 ? 0 : 1)
                .average()
                .orElse(1);
    }

    private boolean hasMatterOf(Sentence other) {
        Set<String> matter = pairs();
        return matter.isEmpty() || !Collections.disjoint(matter, other.pairs());
    }

    /** Most Chinese words have two characters. */
    private Set<String> pairs() {
        return IntStream.range(1, content().length())
                .mapToObj(last -> content().substring(last - 1, last + 1))
                .filter(pair -> pair.chars().allMatch(Character::isLetterOrDigit))
                .collect(Collectors.toSet());
    }

    /** Returns the text without the words that fit any matter. Most sources are dismissed before it is needed. */
    private String content() {
        if (content == null) {
            content = FILLERS.removeFrom(CLAIMS.removeFrom(text));
        }
        return content;
    }

    /** A clause with a time of its own does not lend its act to the time of another clause. */
    private boolean makesClaims(String clause, String promise) {
        String facts = new StatedFacts(clause).facts().isEmpty() ? text : clause;
        return CLAIMS.linesIn(HARMLESS.removeFrom(clause)).containsAll(CLAIMS.linesIn(promise))
                && FactGuard.unsupported(promise, List.of(facts)).isEmpty();
    }
}
