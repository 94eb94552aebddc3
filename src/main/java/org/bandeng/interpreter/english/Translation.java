package org.bandeng.interpreter.english;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.Template;

/**
 * Translates the bot's finished lines into English. A line is recognized by the wording that it was made from, so an office's edited script
 * gets no translation that says something else.
 */
public final class Translation {

    private static final LoadingCache<NotificationTexts, Translation> OF_TEXTS =
            Caffeine.newBuilder().weakKeys().build(Translation::new);
    private static final Pattern HAN = Pattern.compile("\\p{IsHan}");
    private static final Pattern AFTER_SENTENCE = Pattern.compile("(?<=[。？！：])(?!$)");
    /** Only these values may hold whole sentences. Any other must not swallow the next one. */
    private static final Set<String> SENTENCES =
            Set.of("text", "note", "line", "words", "answer", "ticket.line", "ticket.cost", "ticket.be_at_home");

    private static final String GAP = "\0";

    /** Longer lines quote a document or a resident, and would be slow to match. */
    private static final int LONGEST_LINE = 400;

    private final List<Entry> entries;
    private final List<List<String>> terms;

    /** @param weight the number of fixed characters; the entry with more of them is the more exact one */
    private record Entry(Pattern chinese, List<String> blanks, Template english, long weight) {}

    private Translation(NotificationTexts texts) {
        Map<String, Template> wording = new TreeMap<>(texts.wording());
        Stream<Entry> ofScripts = Stream.ofNullable(wording.get(NotificationTexts.ENGLISH_LINES))
                .flatMap(table -> table.text().lines())
                .map(row -> row.split(" => ", 2))
                .filter(row -> row.length == 2)
                .map(row -> entry(row[0], row[1]));
        Stream<Entry> ofNotices = wording.entrySet().stream()
                .filter(notice -> !notice.getKey().endsWith("-words"))
                .flatMap(notice -> Stream.ofNullable(wording.get("english-" + notice.getKey()))
                        .flatMap(twin -> entries(notice.getValue(), twin)));
        entries = Stream.concat(ofScripts, ofNotices)
                .filter(entry -> entry.weight > 0)
                .sorted(Comparator.comparingLong(Entry::weight).reversed())
                .toList();
        terms = texts.rows("english-terms");
    }

    public static Translation of(NotificationTexts texts) {
        return OF_TEXTS.get(texts);
    }

    private static Stream<Entry> entries(Template chinese, Template english) {
        List<String> from = chinese.text().lines().toList();
        List<String> to = english.text().lines().toList();
        return IntStream.range(0, from.size() == to.size() ? from.size() : 0)
                .mapToObj(i -> entry(from.get(i), to.get(i)));
    }

    private static Entry entry(String chinese, String english) {
        List<String> blanks = new ArrayList<>();
        String marked = new Template(chinese.strip()).fill(blank -> {
            blanks.add(blank);
            return GAP;
        });
        String[] fixed = marked.split(GAP, -1);
        String regex = IntStream.range(0, fixed.length)
                .mapToObj(i -> Pattern.quote(fixed[i])
                        + (i == blanks.size() ? "" : SENTENCES.contains(blanks.get(i)) ? "(.*?)" : "([^。]*?)"))
                .collect(Collectors.joining());
        return new Entry(
                Pattern.compile(regex),
                blanks,
                new Template(english.strip()),
                blanks.isEmpty()
                        ? marked.length()
                        : HAN.matcher(marked).results().count());
    }

    /**
     * Returns the line in English; empty if it has no translation.
     *
     * @param places translates a value that is in no table
     */
    public Optional<String> of(String line, UnaryOperator<String> places) {
        if (line.length() > LONGEST_LINE) {
            return Optional.empty();
        }
        String[] halves = AFTER_SENTENCE.split(line, 2);
        return whole(line, places)
                .or(() -> halves.length < 2
                        ? Optional.empty()
                        : whole(halves[0], places)
                                .flatMap(first -> of(halves[1], places).map(rest -> first + " " + rest)));
    }

    private Optional<String> whole(String line, UnaryOperator<String> places) {
        for (Entry entry : entries) {
            Matcher found = entry.chinese.matcher(line);
            if (found.matches()) {
                return Optional.of(entry.english.fill(blank -> entry.blanks.contains(blank)
                        ? value(
                                found.group(entry.blanks.indexOf(blank) + 1),
                                SENTENCES.contains(blank) ? UnaryOperator.identity() : places)
                        : ""));
            }
        }
        return Optional.empty();
    }

    /** A value is a text of the bot, a list of such, a time or a place. The resident's own words stay as they are. */
    private String value(String text, UnaryOperator<String> places) {
        if (!HAN.matcher(text).find()) {
            return text.replace("，", ", ");
        }
        return of(text, places)
                .or(() -> byTerms(text))
                .orElseGet(() -> Stream.of(text.split("[，、]", -1))
                        .map(item -> whole(item, places).orElseGet(() -> places.apply(item)))
                        .filter(item -> !item.isEmpty())
                        .collect(Collectors.joining(", ")));
    }

    private Optional<String> byTerms(String text) {
        String translated = text;
        for (List<String> term : terms) {
            translated = translated.replace(term.get(0), " " + term.get(1) + " ");
        }
        return Optional.of(translated
                        .replaceAll(" +", " ")
                        .replaceAll(" ([,;])", "$1")
                        .strip())
                .filter(all -> !HAN.matcher(all).find());
    }
}
