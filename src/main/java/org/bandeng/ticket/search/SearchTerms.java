package org.bandeng.ticket.search;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.chinese.CharacterVariants;

/** Builds the query for the tickets' index of characters and character pairs. */
final class SearchTerms {

    private SearchTerms() {}

    /** Returns a query that needs every pair of the word, each in simplified or traditional characters. */
    static String tsquery(String word) {
        return terms(word)
                .distinct()
                .map(variants -> variants.stream().map(SearchTerms::quote).collect(Collectors.joining(" | ", "(", ")")))
                .collect(Collectors.joining(" & "));
    }

    private static Stream<List<String>> terms(String word) {
        List<List<String>> characters = word.toLowerCase(Locale.ROOT)
                .codePoints()
                .mapToObj(CharacterVariants::of)
                .toList();
        return characters.size() == 1
                ? characters.stream()
                : IntStream.range(1, characters.size()).mapToObj(i -> pairs(characters.get(i - 1), characters.get(i)));
    }

    private static List<String> pairs(List<String> firsts, List<String> seconds) {
        return firsts.stream()
                .flatMap(first -> seconds.stream().map(first::concat))
                .toList();
    }

    private static String quote(String term) {
        return "'" + term.replace("\\", "\\\\").replace("'", "''") + "'";
    }
}
