package org.bandeng.knowledge.document;

import static org.bandeng.knowledge.document.PromiseWords.HARMLESS;
import static org.bandeng.knowledge.document.PromiseWords.PROMISES;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.bandeng.nlu.PromiseClassifier;

/** Finds the clauses of a text that promise something or admit a fault, or might, and that no source says. Pure. */
final class PromiseGuard {

    /** Below one half, because a wrong objection only costs a wording. */
    private static final double TO_DOUBT = 0.3;

    /** A passage has lost its context, so it must be plainer. */
    private static final double TO_DOUBT_PASSAGE = 0.7;

    /** Below this, a promising word is taken to mean something else, as in 车挪开了就好. */
    private static final double TO_TRUST_WORDS = 0.15;

    /** About as long as most of the classifier's examples. */
    private static final int PASSAGE = 8;

    private PromiseGuard() {}

    /** Returns the clauses that have the words of a promise or an admission. */
    static List<String> unsupported(String text, List<String> sources) {
        List<Sentence> said = Sentence.in(sources);
        List<String> found = new ArrayList<>();
        for (Sentence sentence : Sentence.in(List.of(text))) {
            for (String clause : sentence.clauses()) {
                Sentence rest = new Sentence(HARMLESS.removeFrom(clause));
                if (PROMISES.occursIn(rest.text())
                        && highestProbability(clause) > TO_TRUST_WORDS
                        && said.stream().noneMatch(source -> source.promises(rest, sentence))) {
                    found.add(clause);
                }
            }
        }
        return found;
    }

    /** Returns the clauses that the classifier takes for a promise or an admission, whatever their words. */
    static List<String> doubtful(String text, List<String> sources) {
        List<Sentence> said = Sentence.in(sources);
        return Sentence.in(List.of(text)).stream()
                .flatMap(sentence -> sentence.clauses().stream())
                .filter(PromiseGuard::isDoubtful)
                .filter(clause -> said.stream().noneMatch(source -> source.resembles(new Sentence(clause))))
                .toList();
    }

    private static boolean isDoubtful(String clause) {
        return PromiseClassifier.probability(clause) > TO_DOUBT || highestProbability(clause) > TO_DOUBT_PASSAGE;
    }

    /** Tries each passage too, because the harmless words of a long clause would drown a promise. */
    private static double highestProbability(String clause) {
        return IntStream.rangeClosed(0, clause.length() - PASSAGE)
                .mapToDouble(start -> PromiseClassifier.probability(clause.substring(start, start + PASSAGE)))
                .reduce(PromiseClassifier.probability(clause), Math::max);
    }
}
