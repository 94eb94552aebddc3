package org.bandeng.knowledge.document;

import static org.bandeng.knowledge.document.PromiseWords.CLOSINGS;
import static org.bandeng.knowledge.document.PromiseWords.DOUBTS;
import static org.bandeng.knowledge.document.PromiseWords.HARMLESS;
import static org.bandeng.knowledge.document.PromiseWords.PARTIES;
import static org.bandeng.knowledge.document.PromiseWords.PLAIN;
import static org.bandeng.knowledge.document.PromiseWords.PROMISES;

import java.util.ArrayList;
import java.util.List;

/** Finds the clauses of a text that promise something or admit a fault, or might, and that no source says. Pure. */
final class PromiseGuard {

    private PromiseGuard() {}

    /** Returns the clauses that have the words of a promise or an admission. */
    static List<String> unsupported(String text, List<String> sources) {
        List<Sentence> said = Sentence.in(sources);
        List<String> found = new ArrayList<>();
        for (Sentence sentence : Sentence.in(List.of(text))) {
            for (String clause : sentence.clauses()) {
                Sentence rest = new Sentence(HARMLESS.removeFrom(clause));
                if (PROMISES.occursIn(rest.text())
                        && said.stream().noneMatch(source -> source.promises(rest, sentence))) {
                    found.add(clause);
                }
            }
        }
        return found;
    }

    /** Returns the clauses that are of no kind which is known to be harmless. */
    static List<String> doubtful(String text, List<String> sources) {
        List<Sentence> said = Sentence.in(sources);
        List<String> found = new ArrayList<>();
        boolean leadsUp = false;
        for (Sentence sentence : Sentence.in(List.of(text)).reversed()) {
            for (String clause : sentence.clauses().reversed()) {
                boolean delicate = DOUBTS.occursIn(HARMLESS.removeFrom(clause));
                boolean plain = !delicate && (HARMLESS.occursIn(clause) || PLAIN.occursIn(clause));
                boolean leadIn = !delicate && leadsUp && !PARTIES.occursIn(clause);
                if (!plain && !leadIn && !isRestated(new Sentence(clause), said) && !isRestated(sentence, said)) {
                    found.addFirst(clause);
                }
                leadsUp |= plain && !CLOSINGS.occursIn(clause);
            }
        }
        return found;
    }

    private static boolean isRestated(Sentence written, List<Sentence> sources) {
        return sources.stream().anyMatch(source -> source.resembles(written));
    }
}
