package org.bandeng.directory;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.spreadsheet.Numbering;

/** Expands lists and ranges of numbers: 1、3-5. */
public final class NumberList {

    /** No compound has more buildings. */
    private static final int MAX_RANGE = 200;

    private static final Pattern SEPARATOR = Pattern.compile("[、,，;；/和及\\n]|(?<=[0-9楼栋幢座元#]) (?=[0-9])");
    private static final Pattern TO = Pattern.compile("[-－—–~～至到]{1,2}");

    private NumberList() {}

    /** Returns the numbers in a cell such as 1、2号楼 or 1至4单元; empty if it holds anything else. */
    public static List<String> of(String cell, Numbering numbering) {
        List<String> numbers = new ArrayList<>();
        for (String part : SEPARATOR.split(cell, -1)) {
            List<String> ends = Stream.of(TO.split(part, -1))
                    .map(end -> numbering.numberOf(end).orElse(""))
                    .toList();
            List<String> range = ends.size() > 2 ? List.of() : range(ends.get(0), ends.get(ends.size() - 1));
            if (range.isEmpty() && !part.isBlank()) {
                return List.of();
            }
            numbers.addAll(range);
        }
        return List.copyOf(numbers);
    }

    /** Returns the numbers or letters from one to the other; empty if they make no range. */
    private static List<String> range(String first, String last) {
        if (first.equals(last)) {
            return first.isEmpty() ? List.of() : List.of(first);
        }
        if (first.matches("[A-Z]") && last.matches("[A-Z]")) {
            return IntStream.rangeClosed(first.charAt(0), last.charAt(0))
                    .mapToObj(Character::toString)
                    .toList();
        }
        String letter = first.replaceAll("[0-9]", "");
        if (!first.matches("[A-Z]?[0-9]+") || !last.matches(letter + "[0-9]+")) {
            return List.of();
        }
        int from = Integer.parseInt(first.substring(letter.length()));
        int to = Integer.parseInt(last.substring(letter.length()));
        return to - from >= MAX_RANGE
                ? List.of()
                : IntStream.rangeClosed(from, to)
                        .mapToObj(each -> letter + each)
                        .toList();
    }
}
