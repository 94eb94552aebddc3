package org.bandeng.nlu.question;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The words that set each FAQ entry apart. In meaning, 办护照要带什么材料 is very near to 办居住证要什么材料, but it has none of them. */
final class EntryTerms {

    /** A word that more entries have, such as 材料, is about none of them. */
    private static final int MOST_ENTRIES = 8;

    private final Map<String, Set<Faq.Entry>> entries = new HashMap<>();

    EntryTerms(List<Faq.Entry> all) {
        for (Faq.Entry entry : all) {
            Stream.concat(entry.questions().stream(), Stream.of(entry.answer()))
                    .flatMap(EntryTerms::termsOf)
                    .forEach(term -> entries.computeIfAbsent(term, first -> new HashSet<>())
                            .add(entry));
        }
    }

    /** Returns whether a question has a word of the entry's own. */
    boolean areShared(Faq.Entry entry, String question) {
        return termsOf(question)
                .map(term -> entries.getOrDefault(term, Set.of()))
                .anyMatch(having -> having.size() <= MOST_ENTRIES && having.contains(entry));
    }

    /** A character between two fillers is a word by itself. */
    private static Stream<String> termsOf(String text) {
        return QuestionSubject.phrasesOf(text)
                .flatMap(phrase -> IntStream.rangeClosed(phrase.length() == 1 ? 1 : 2, phrase.length())
                        .mapToObj(end -> phrase.substring(Math.max(0, end - 2), end)));
    }
}
