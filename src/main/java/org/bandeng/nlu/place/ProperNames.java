package org.bandeng.nlu.place;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.chinese.TextPattern;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;

/**
 * The directory's names of estates, streets and buildings, as a text spells them. Spots are left out, because their names say
 * what the thing is: 充电棚.
 */
final class ProperNames {

    /** These endings are ordinary words, and 幸福里社区电话多少 needs its 社区. */
    private static final Pattern ENDING = Pattern.compile("(?<=..)(?:[0-9一二三四五六七八九十]期|小区|社区)$");

    private static final Pattern NUMBERED = Pattern.compile("(?:[0-9A-Za-z]+|[一二三四五六七八九十]+[号栋幢座期]).*");

    /** What stands before these words is a name, so a short form or a misspelling counts there. */
    private static final TextPattern AFTER_NAME = TextPattern.compile("小区|[0-9A-Za-z一二三四五六七八九十]{1,3}(?:号楼|[栋幢座期#])");

    /** A shorter alias is often a word too: 阳光, 花园. */
    private static final int SHORTEST_ALIAS = 3;

    /** @param ending must follow the text, unless an address does */
    private record Name(String text, String ending, boolean distinctive) {}

    private record Span(int from, int to) {}

    private final List<Name> all;
    private final Map<Character, List<Name>> byFirstCharacter;

    ProperNames(PlaceDirectory directory) {
        Set<Name> names = directory.places().stream()
                .filter(place -> place.kind() == Place.Kind.COMPOUND || place.kind() == Place.Kind.BUILDING)
                .flatMap(place -> namesOf(place, directory.former().names().getOrDefault(place.id(), List.of())))
                .filter(name ->
                        name.text.length() > 1 && !NUMBERED.matcher(name.text).matches())
                .collect(Collectors.toSet());
        all = names.stream()
                .sorted(Comparator.comparingInt((Name name) -> -name.text.length())
                        .thenComparing(Name::text))
                .toList();
        byFirstCharacter = all.stream().collect(Collectors.groupingBy(name -> name.text.charAt(0)));
    }

    private static Stream<Name> namesOf(Place place, List<String> former) {
        return Stream.concat(
                Stream.of(name(place.name(), true)),
                Stream.concat(place.aliases().stream(), former.stream()).map(alias -> name(alias, false)));
    }

    private static Name name(String written, boolean official) {
        String text = ENDING.matcher(written).replaceFirst("");
        boolean distinctive = text.length() >= SHORTEST_ALIAS;
        return new Name(text, distinctive ? "" : written.substring(text.length()), distinctive || official);
    }

    /** Returns the text with each name replaced. */
    String replace(String text, UnaryOperator<String> replacement) {
        List<Span> spans = find(text);
        if (spans.isEmpty()) {
            return text;
        }
        StringBuilder replaced = new StringBuilder();
        int done = 0;
        for (Span span : spans) {
            if (span.from >= done) {
                replaced.append(text, done, span.from).append(replacement.apply(text.substring(span.from, span.to)));
                done = span.to;
            }
        }
        return replaced.append(text, done, text.length()).toString();
    }

    private List<Span> find(String text) {
        List<Span> spans = new ArrayList<>();
        for (int at = 0; at < text.length(); at++) {
            for (Name name : byFirstCharacter.getOrDefault(text.charAt(at), List.of())) {
                int to = at + name.text.length();
                if (name.distinctive && text.startsWith(name.text, at) && text.startsWith(name.ending, to)) {
                    spans.add(new Span(at, to));
                }
            }
        }
        if (AFTER_NAME.occursIn(text)) {
            AFTER_NAME
                    .matcher(text)
                    .results()
                    .mapToInt(MatchResult::start)
                    .forEach(to -> all.stream()
                            .filter(name -> endsAt(text, to, name.text))
                            .findFirst()
                            .ifPresent(name -> spans.add(new Span(to - name.text.length(), to))));
        }
        spans.sort(Comparator.comparingInt(Span::from).thenComparingInt(span -> -span.to));
        return spans;
    }

    private static boolean endsAt(String text, int to, String name) {
        int from = to - name.length();
        return name.length() < SHORTEST_ALIAS
                ? text.startsWith(name, from)
                : from >= 0 && PlaceNames.matchesAt(text, from, name);
    }
}
