package org.bandeng.nlu.place;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bandeng.chinese.TextPattern;

/** Reads lists of buildings or units: 3、4号楼, 7到9栋, 3号楼和4号楼. */
final class AddressList {

    static final String AND = "(?:[、/和跟与及或]|以及|还有|还是|或者)";

    private static final String KIND = "(号楼|栋|幢|座|单元)";
    private static final String ITEM = "(?:[0-9]{1,2}|[a-z])";

    private static final TextPattern SHORT_LIST =
            TextPattern.compile("(?<![0-9a-z-])(?:" + ITEM + "号? ?(?:" + AND + "|[,.]) ?){1,12}" + ITEM + KIND);
    private static final TextPattern RANGE = TextPattern.compile("(?<![0-9-])([0-9]{1,2})号?[-到至]([0-9]{1,2})" + KIND);
    private static final TextPattern ONE_ITEM = TextPattern.compile(ITEM);

    private static final Pattern SEPARATOR = Pattern.compile("[, ]*" + AND + "? ?");
    private static final Pattern BETWEEN = Pattern.compile("[^,。;! ]{0,3}(?:之间|中间|当中)");

    /** A longer range is more probably something else. */
    private static final int LONGEST_RANGE = 12;

    private AddressList() {}

    /** Writes out short lists and the first range: 3、4号楼 becomes 3号楼、4号楼. */
    static String writeOut(String text) {
        String plain = RANGE.matcher(text).replaceFirst(AddressList::writeOutRange);
        return SHORT_LIST
                .matcher(plain)
                .replaceAll(list -> ONE_ITEM.matcher(list.group())
                        .results()
                        .map(item -> item.group() + list.group(1))
                        .collect(Collectors.joining("、")));
    }

    private static String writeOutRange(MatchResult range) {
        int first = Integer.parseInt(range.group(1));
        int last = Integer.parseInt(range.group(2));
        if (last <= first || last - first >= LONGEST_RANGE) {
            return range.group();
        }
        return IntStream.rangeClosed(first, last)
                .mapToObj(number -> number + range.group(3))
                .collect(Collectors.joining("、"));
    }

    /**
     * If the first address begins a list, returns the message once for each member, without the others. Otherwise returns it as it is.
     * For a place between buildings, the first building is enough.
     */
    static List<String> textsPerMember(String text, List<Mention> mentions) {
        List<Mention> members = new ArrayList<>();
        for (Mention each : mentions) {
            if (each.isSpot() || !(members.isEmpty() || continues(members.get(members.size() - 1), each))) {
                break;
            }
            members.add(each);
        }
        if (members.size() < 2) {
            return List.of(text);
        }
        Mention last = members.get(members.size() - 1);
        return members.stream()
                .limit(last.precedes(BETWEEN) ? 1 : members.size())
                .map(member -> members.get(0).before() + member.text() + last.after())
                .toList();
    }

    private static boolean continues(Mention previous, Mention next) {
        String gap = previous.gapTo(next);
        boolean anotherBuilding = !next.parts().building().isEmpty() && gap.matches(AND);
        return (previous.differsFrom(next) || anotherBuilding)
                && SEPARATOR.matcher(gap).matches();
    }
}
