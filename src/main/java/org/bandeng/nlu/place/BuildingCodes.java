package org.bandeng.nlu.place;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.nlu.ChineseNumbers;

/** Looks up the buildings whose number is more than a number: A3, 3-2, 甲1号. The directory says which there are. */
final class BuildingCodes {

    private static final String WORD = "号楼|[栋幢座#]楼?";
    private static final Pattern NAME =
            Pattern.compile("([^0-9].*[0-9]|[0-9]+-[0-9]+|[0-9]+[a-z])(?:" + WORD + "|[号楼])?");

    private final Map<String, String> numbers = new HashMap<>();
    private final Pattern written;

    /**
     * A text in which the codes are replaced by plain numbers.
     *
     * @param marked whether the code stands as a building does. Inside a sentence, a bare A4 may be a car or a sheet of paper
     * @param numeric whether the code may also be a building with its unit, or a range: 3-2
     */
    record Numbered(String text, boolean marked, boolean numeric) {}

    /** @param standIn returns the number under which the buildings of one code are found from then on */
    BuildingCodes(PlaceDirectory directory, Function<List<Place>, String> standIn) {
        Map<String, List<Place>> byCode = new LinkedHashMap<>();
        for (Place building : directory.ofKind(Place.Kind.BUILDING)) {
            codeOf(ChineseNumbers.toDigits(building.name()))
                    .ifPresent(code -> byCode.computeIfAbsent(code, any -> new ArrayList<>())
                            .add(building));
        }
        byCode.forEach((code, buildings) -> numbers.put(code, standIn.apply(buildings)));
        String codes = byCode.keySet().stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        written = Pattern.compile(
                "(?<![0-9a-z-])(" + codes + ")(?:(" + WORD + "|[号楼 ]?(?=[0-9]单元))|[号楼]|(?![0-9a-z]|单元))");
    }

    /** Returns a building's name without its word, if that is a code. */
    static Optional<String> codeOf(String name) {
        return Optional.of(NAME.matcher(name)).filter(Matcher::matches).map(found -> found.group(1));
    }

    /** Returns empty if the words have no code. */
    Optional<Numbered> numberIn(String words) {
        if (numbers.isEmpty()) {
            return Optional.empty();
        }
        String text = ChineseNumbers.toDigits(words).replaceAll("[—–]+", "-");
        return written.matcher(text)
                .results()
                .findFirst()
                .filter(first -> hasWord(first) || isAlone(first, text))
                .map(first -> new Numbered(
                        written.matcher(text)
                                .replaceAll(code -> code.start() == first.start()
                                                || code.group(2) != null
                                                || (!isNumeric(code)
                                                        && code.group(1).equals(first.group(1)))
                                        ? numbers.get(code.group(1)) + "号楼"
                                        : Matcher.quoteReplacement(code.group())),
                        hasWord(first) || (!isNumeric(first) && opensClause(first, text)),
                        isNumeric(first)));
    }

    private static boolean isNumeric(MatchResult code) {
        return Character.isDigit(code.group().charAt(0));
    }

    private static boolean hasWord(MatchResult code) {
        return code.group(2) != null
                || (!isNumeric(code) && code.group().endsWith("楼") && !PlaceParts.isOnlyFloor(code.group(1)));
    }

    private static boolean opensClause(MatchResult code, String text) {
        return (code.start() == 0 || !Character.isLetter(text.charAt(code.start() - 1)))
                && !PlaceParts.isOnlyFloor(code.group(1));
    }

    /** After another address, 2-3 is floors, and in a garage B2 is a level or a bay. */
    private static boolean isAlone(MatchResult code, String text) {
        return !Garages.isMentionedIn(text)
                && PlaceParts.parse(text.substring(0, code.start())).lacksBuildingAndUnit();
    }
}
