package org.bandeng.inbox;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.chinese.ChineseNumerals;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.jspecify.annotations.Nullable;

/**
 * A ticket's address before a correction, which the reporter's words still have. Pure.
 *
 * @param names what the place and those around it are called
 */
record FormerAddress(String text, List<String> names) {

    private static final Pattern NUMBER = Pattern.compile("[0-9]++|[一二三四五六七八九十]++(?=号楼|单元|[栋幢座])");

    /** A building or a unit, or 3-2-501. */
    private static final String DOOR =
            ChineseNumerals.NUMBER + "{1,3}(?:号楼|单元|[栋幢座#])|[0-9]{1,3}(?:-[0-9]{1,4}){1,2}(?![天个次点米])";

    private static final String FLOOR_AND_ROOM =
            "(?:" + ChineseNumerals.NUMBER + "{1,3}[层楼](?![道梯]))?(?:[0-9]{3,4}室?(?![0-9]))?";

    static FormerAddress of(String text, @Nullable PlaceId id, PlaceDirectory directory) {
        Stream<String> names = Optional.ofNullable(id).flatMap(directory::place).stream()
                .flatMap(place -> directory.selfAndAncestors(place).stream())
                .flatMap(place -> Stream.concat(Stream.of(place.name()), place.aliases().stream()))
                .filter(name -> name.length() > 1 && !name.matches(DOOR));
        return new FormerAddress(
                text,
                names.sorted(Comparator.comparingInt(String::length).reversed()).toList());
    }

    /** Returns the words with the present address in place of this one. Another address, such as the reporter's home, stays. */
    String replaceIn(String words, String present) {
        String named = Stream.concat(Stream.of(text), names.stream())
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        return Pattern.compile("(?:" + named + "|" + DOOR + "){1,5}" + FLOOR_AND_ROOM)
                .matcher(words)
                .replaceAll(found ->
                        Matcher.quoteReplacement(isOutdated(found.group(), present) ? present : found.group()));
    }

    private boolean isOutdated(String written, String present) {
        List<String> numbers = numbersIn(written);
        List<String> former = numbersIn(text);
        if (numbers.isEmpty()) {
            return !present.contains(written);
        }
        return !former.isEmpty() && (numbers.get(0).equals(former.get(0)) || text.endsWith(written));
    }

    private static List<String> numbersIn(String address) {
        return NUMBER.matcher(address)
                .results()
                .map(MatchResult::group)
                .map(number ->
                        Character.isDigit(number.charAt(0)) ? number : String.valueOf(ChineseNumerals.value(number)))
                .toList();
    }
}
