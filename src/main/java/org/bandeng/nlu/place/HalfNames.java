package org.bandeng.nlu.place;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.nlu.ChineseNumbers;

/**
 * Finds half an estate's name in a {@linkplain PlaceText normalized text}: 金水, 1期, 西小区, 永昌2期. Many halves are ordinary words
 * (阳光, 石油), so one counts only where a name would stand.
 */
final class HalfNames {

    /** The end that tells the parts of one development apart. */
    private static final Pattern PART = Pattern.compile("(?<=..)(?:[0-9]期|[a-z东西南北]区|[东西南北](?:小区|[苑院园]))$");

    private static final Pattern BEFORE_NAME = Pattern.compile("(?<=^|[^\\p{IsHan}0-9a-z]|[是在住们])");
    private static final Pattern ADDRESS =
            Pattern.compile("[的, ]?(?:[0-9a-z]{1,3}(?:号楼|[栋幢座#])|[0-9]{1,3}-[0-9]|[a-z][0-9]|小区|[这那]边)");

    /** All that stands around a name which is a whole answer: 我们是金水的. */
    private static final Pattern AROUND_ANSWER = Pattern.compile("[我们家就是在住不对的啊呀呢\\P{L}]*");

    private static final Pattern PREDICATE = Pattern.compile("[停没着起有]");
    private static final int SHORTEST = 2;

    private final Map<Character, Map<Half, List<Place>>> byFirstCharacter = new HashMap<>();

    private enum Kind {
        START,
        END,
        BOTH
    }

    private record Half(String text, Kind kind) {}

    HalfNames(PlaceDirectory directory) {
        if (directory.hasSeveralEstates()) {
            directory.estates().forEach(this::index);
        }
    }

    private void index(Place estate) {
        String name = ChineseNumbers.toDigits(estate.name());
        Matcher part = PART.matcher(name);
        int cut = part.find() ? part.start() : name.length();
        for (int end = SHORTEST; end < name.length(); end++) {
            // The 1 of 永昌花园1期 also begins 18号楼.
            if (Character.isIdeographic(name.charAt(end - 1))) {
                add(new Half(name.substring(0, end), Kind.START), estate);
            }
            if (end < cut && cut < name.length()) {
                add(new Half(name.substring(0, end) + name.substring(cut), Kind.BOTH), estate);
            }
        }
        if (cut < name.length()) {
            add(new Half(name.substring(cut), Kind.END), estate);
        }
    }

    private void add(Half half, Place estate) {
        byFirstCharacter
                .computeIfAbsent(half.text.charAt(0), any -> new LinkedHashMap<>())
                .computeIfAbsent(half, any -> new ArrayList<>())
                .add(estate);
    }

    /** @param others the whole names in the text, because a half may stand before a spot: 金水东门 */
    List<PlaceNames.NameMatch> findAll(String text, List<PlaceNames.NameMatch> others) {
        List<PlaceNames.NameMatch> found = new ArrayList<>();
        for (int at = 0; at < text.length() && !byFirstCharacter.isEmpty(); at++) {
            for (Map.Entry<Half, List<Place>> each :
                    byFirstCharacter.getOrDefault(text.charAt(at), Map.of()).entrySet()) {
                Half half = each.getKey();
                if (text.startsWith(half.text, at)) {
                    PlaceNames.NameMatch match =
                            new PlaceNames.NameMatch(each.getValue(), at, at + half.text.length(), true, false);
                    if (standsAsName(half, match, text, others)) {
                        found.add(match);
                    }
                }
            }
        }
        return found;
    }

    private static boolean standsAsName(
            Half half, PlaceNames.NameMatch match, String text, List<PlaceNames.NameMatch> others) {
        boolean begins = PlaceNames.startsAt(BEFORE_NAME, text, match.from());
        boolean leads = PlaceNames.startsAt(ADDRESS, text, match.to())
                || others.stream()
                        .anyMatch(other -> other.from() == match.to() + (text.startsWith("的", match.to()) ? 1 : 0))
                || AROUND_ANSWER
                        .matcher(text.substring(0, match.from()) + text.substring(match.to()))
                        .matches();
        return switch (half.kind) {
            case BOTH -> true;
            // A half of several estates can only lead to a question, so it needs less.
            case START ->
                leads || (begins && match.places().size() > 1 && PlaceNames.startsAt(PREDICATE, text, match.to()));
            // A garage has a B区 too.
            case END -> begins && (!half.text.matches(".区") || (leads && !Garages.isMentionedIn(text)));
        };
    }
}
