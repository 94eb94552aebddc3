package org.bandeng.ticket.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.chinese.CharacterVariants;
import org.bandeng.chinese.FlatPattern;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.data.SqlParameters;
import org.bandeng.ticket.Ticket;

/** What a search text finds: the tickets with all its words in their text, gist or result, and those of the people whom it names. Pure. */
record TextSearch(List<Word> words, List<ResidentId> reporters, List<StaffId> assignees) {

    /** @param renamed the places that have the word only in a former name */
    record Word(String text, Set<PlaceId> renamed) {

        String tsquery() {
            return SearchTerms.tsquery(
                    FlatPattern.of(text).map(FlatPattern::room).orElse(text));
        }

        String regex() {
            return FlatPattern.of(text)
                            .map(flat -> flat.regex() + "|(?<![0-9])")
                            .orElse("")
                    + CharacterVariants.startOfNumber(text)
                    + CharacterVariants.regex(text);
        }
    }

    static List<Word> wordsOf(String text, PlaceDirectory directory) {
        return Stream.of(text.strip().split("\\s+"))
                .filter(word -> !word.isEmpty())
                .map(word -> new Word(word, formerlyNamed(word, directory)))
                .toList();
    }

    private static Set<PlaceId> formerlyNamed(String word, PlaceDirectory directory) {
        // 3号楼 does not find what was 13号楼.
        Predicate<String> hasWord = Pattern.compile("(?i)(?!(?<=[0-9])[0-9])" + CharacterVariants.regex(word))
                .asPredicate();
        return directory.idsOf(place ->
                directory.fullNamesOf(place).stream().skip(1).anyMatch(hasWord) && !hasWord.test(place.fullName()));
    }

    /** Returns a condition that indexes answer. It also admits tickets that have a word's character pairs in other words. */
    String candidates(SqlParameters values) {
        return IntStream.range(0, words.size())
                .mapToObj(i -> " union all " + resultsWith(i))
                .collect(Collectors.joining("", "id in (select id from ticket where " + condition(false, values), ")"));
    }

    private static String resultsWith(int word) {
        return "select ticket_id from ticket_event where type = 'resolve' and search_terms(note) @@ (select :terms"
                + word + "::tsquery)";
    }

    /** Returns the exact condition, whose regular expressions cost much more for each row. */
    String matches(SqlParameters values) {
        return condition(true, values);
    }

    /** The subquery and the arrays of numbers keep a generic plan from casting a text again for each row. */
    private String condition(boolean exact, SqlParameters values) {
        if (words.isEmpty()) {
            return "true";
        }
        List<String> all = new ArrayList<>();
        for (int i = 0; i < words.size(); i++) {
            Word word = words.get(i);
            String terms = " @@ (select :terms" + i + "::tsquery)";
            String inText = "(search" + terms + " or gist <> '' and search_terms(gist)" + terms + ")";
            values.with("terms" + i, word.tsquery());
            if (exact) {
                inText += " and concat_ws(' ', number, place_text, summary, gist, plate, bay, charger) ~* :word" + i
                        + " or id in (" + resultsWith(i) + " and note ~* :word" + i + ")";
                values.with("word" + i, word.regex());
            }
            all.add("(" + inText
                    + or("place_id", "renamed" + i, word.renamed.stream().map(PlaceId::value), values) + ")");
        }
        return "(" + String.join(" and ", all)
                + or("resident_id", "reporters", reporters.stream().map(ResidentId::value), values)
                + or("assignee_id", "assignees", assignees.stream().map(StaffId::value), values) + ")";
    }

    private static String or(String column, String parameter, Stream<Long> ids, SqlParameters values) {
        Long[] all = ids.toArray(Long[]::new);
        if (all.length == 0) {
            return "";
        }
        values.with(parameter, all);
        return " or " + column + " = any(:" + parameter + ")";
    }

    /** Returns whether a ticket that has been masked still has all the words. */
    boolean isShownBy(Ticket seen) {
        String shown = String.join(
                        " ",
                        seen.number().toString(),
                        seen.placeText(),
                        seen.summary(),
                        seen.gist(),
                        seen.parking().describe((name, value) -> value))
                .toLowerCase(Locale.ROOT);
        PlaceId place = seen.place();
        return words.stream()
                .allMatch(word -> shown.contains(word.text.toLowerCase(Locale.ROOT))
                        || FlatPattern.of(word.text)
                                .filter(flat -> flat.isIn(shown))
                                .isPresent()
                        || (place != null && word.renamed.contains(place)));
    }
}
