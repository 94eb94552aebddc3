package org.bandeng.interpreter.english;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.chinese.EnglishText;
import org.bandeng.chinese.FuzzyPinyin;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.dialog.NotificationTexts;

/** Translates addresses, so that the Chinese reader finds them and the resident can check them. */
public record EnglishPlaces(NotificationTexts texts, PlaceDirectory directory) {

    private static final List<String> CARDINALS =
            List.of("one two three four five six seven eight nine ten eleven twelve".split(" "));
    private static final List<String> ORDINALS =
            List.of("first second third fourth fifth sixth seventh eighth ninth tenth eleventh twelfth".split(" "));
    private static final Pattern WORD = Pattern.compile("[a-z]+");

    private static final String NUMBER_SIGN = "[ .:#-]{0,3}(?:(?:no|number|nr)[ .]{0,2})?";
    private static final String NO_AMOUNT = "\\b(?! ?(?:days?|weeks?|hours?|times|minutes|months?|[ap]m)\\b)";
    private static final Pattern BUILDING = part(
            "b[uil]{2,4}di?ng|bldn?g?|block|blk|tower|(?<=behind |outside )number|(?<=u\\d, )b|house|b(?=\\d+[ ,/-]*u)",
            "[a-z]?\\d{1,3}|(?<= )[b-h]|(?<= )a(?= ?(?:[,.]|$|unit|is\\b))");
    private static final Pattern UNIT = part("unit|entrance|staircase|stairwell|(?<=\\d, )door|u(?=\\d)", "\\d{1,2}");
    private static final Pattern ROOM = part("room|rm|flat|apartment|apt|unit(?: ?\\d[ ,])?", "\\d{3,4}");
    private static final Pattern FLOOR = part("floor|level", "\\d{1,2}");
    private static final Pattern DASHED = Pattern.compile("(?<![\\d-])(\\d{1,2})[-/# ](\\d)[-/ ](\\d{1,2}[01]\\d)\\b");
    /** The Chinese order, also in pinyin: "3 building 2 unit", "8 dong 1 danyuan". */
    private static final Pattern NUMBERS_FIRST = Pattern.compile(
            "\\b(\\d{1,3}) ?(?:building|bldg|block|dong|hao ?lou|#)[ ,]{0,2}(\\d) ?(?:unit|dan ?yuan)\\b(?! ?\\d\\b)");

    private static final Pattern WITHOUT_BUILDING = Pattern.compile(
            "(?:^|(?<=[.?!] |\\bin |\\bat )|#|\\b(?:no|number)[ .]{0,2})(\\d{1,2})(?:,? (?:unit|entrance) |-)(\\d)"
                    + NO_AMOUNT);
    private static final Pattern WITHOUT_UNIT = Pattern.compile(
            "\\b(?:building|bldg|block|in|at|of|outside|the) (\\d{1,2})-(\\d)(?! ?(?:floor|oclock))" + NO_AMOUNT);
    private static final Pattern DENIED = Pattern.compile("\\bnot (?:in |at )?(?:building|block|unit|room|floor) \\d+");
    private static final Pattern OWN_ADDRESS = Pattern.compile(
            "\\b(?:(?:i|we) (?:live|stay|rent)|(?:im|i am) from)\\b(?:[ ,#]++(?:in|at|building|block|unit|room|flat|apartment|\\d+)\\b){1,9}");
    private static final Pattern OWN_FLOOR =
            Pattern.compile("\\b(?:i|we) (?:live|stay|rent) on (?:the )?(?:" + FLOOR + ")");
    private static final Pattern PHASE = Pattern.compile("\\bphase ?(\\d)\\b");
    private static final int SHORT_ANSWER = 3;
    private static final Pattern CHINESE = Pattern.compile("(?<![0-9])[0-9]*+\\p{IsHan}[0-9\\p{IsHan}]*+");

    /** Matches "building 3", and also "3rd building", "no. 3 building" and "3# building". */
    private static Pattern part(String names, String number) {
        return Pattern.compile(
                "\\b(?:%1$s)%3$s(%2$s)%4$s|\\b(%2$s)(?:st|nd|rd|th|#) ?(?:%1$s)\\b|\\b(?:no|number)[ .]{0,2}(%2$s) (?:%1$s)\\b"
                        .formatted(names, number, NUMBER_SIGN, NO_AMOUNT));
    }

    /** Returns the address in Chinese; empty if the text names none. Where the writer lives counts only if it names no other place. */
    String toChinese(String written) {
        String text = DENIED.matcher(withDigits(EnglishText.normalize(written))).replaceAll(",");
        text = DASHED.matcher(text)
                .replaceAll(" building $1 unit $2 room $3")
                .replaceAll("(?<=\\d)(?=u(?:nit)? ?\\d)", " ");
        for (Pattern door : List.of(NUMBERS_FIRST, WITHOUT_BUILDING, WITHOUT_UNIT)) {
            text = door.matcher(text).replaceAll(" building $1 unit $2");
        }
        String elsewhere = OWN_ADDRESS.matcher(text).replaceAll(",");
        String address =
                address(BUILDING.matcher(elsewhere).find() || spot(elsewhere).isPresent() ? elsewhere : text);
        return estate(text)
                + CHINESE.matcher(text).results().map(MatchResult::group).collect(Collectors.joining(" "))
                + address;
    }

    /** Returns whether the text says on which floor the writer lives. */
    static boolean namesOwnFloor(String written) {
        return OWN_FLOOR.matcher(withDigits(EnglishText.normalize(written))).find();
    }

    private String address(String text) {
        String door = find(BUILDING, text, "号楼") + find(UNIT, text, "单元");
        String room = find(ROOM, text, "室");
        return spot(text).filter(any -> door.isEmpty()).orElse(door + (room.isEmpty() ? find(FLOOR, text, "层") : room));
    }

    private static String find(Pattern part, String text, String chinese) {
        Matcher found = part.matcher(text);
        return found.find()
                ? IntStream.rangeClosed(1, found.groupCount())
                                .mapToObj(found::group)
                                .filter(Objects::nonNull)
                                .collect(Collectors.joining())
                        + chinese
                : "";
    }

    private Optional<String> spot(String text) {
        EnglishText words = EnglishText.of(text);
        return texts.rows("english-places").stream()
                .filter(words::hasAny)
                .map(names -> names.get(0))
                .findFirst();
    }

    /** Foreigners write an estate's name in pinyin, and often only its beginning. Names that are spelled alike all stay. */
    private String estate(String text) {
        List<String> words = EnglishText.of(text).words();
        String letters = String.join("", words);
        List<Place> estates = directory.ofKind(Place.Kind.COMPOUND);
        List<String> spelled = estates.stream()
                .filter(estate -> estates.size() > 1)
                .flatMap(estate -> Stream.concat(
                        estate.aliases().stream().filter(alias -> FuzzyPinyin.isSpelledIn(alias, letters)),
                        Stream.of(spelledStart(estate.name(), letters))
                                // Two syllables turn up by chance in a longer text.
                                .filter(start -> start.equals(estate.name())
                                        || start.length() > 2
                                        || words.size() <= SHORT_ANSWER)))
                .distinct()
                .toList();
        int longest = spelled.stream().mapToInt(String::length).max().orElse(0);
        Matcher phase = PHASE.matcher(text);
        return spelled.stream().filter(name -> name.length() == longest).collect(Collectors.joining(" "))
                + (estates.size() > 1 && phase.find() ? phase.group(1) + "期" : "");
    }

    private static String spelledStart(String name, String letters) {
        int end = 1;
        while (end < name.length() && FuzzyPinyin.isSpelledIn(name.substring(0, end + 1), letters)) {
            end++;
        }
        return end < 2 ? "" : name.substring(0, end);
    }

    private static String withDigits(String text) {
        return WORD.matcher(text).replaceAll(word -> {
            int cardinal = CARDINALS.indexOf(word.group()) + 1;
            int ordinal = ORDINALS.indexOf(word.group()) + 1;
            return cardinal > 0 ? String.valueOf(cardinal) : ordinal > 0 ? ordinal + "th" : word.group();
        });
    }

    /** Translates a ticket's place. Proper names stay as they are on the signs, and the only estate needs none. */
    public String toEnglish(String place) {
        List<Place> estates = directory.ofKind(Place.Kind.COMPOUND);
        String text = estates.size() == 1 ? place.replace(estates.get(0).name(), "") : place;
        for (List<String> names : texts.rows("english-places")) {
            text = text.replace(names.get(0), ", " + names.get(1) + ", ");
        }
        return text.replaceAll("(?<![A-Za-z0-9]|room )(\\d{3,4})室?$", ", room $1")
                .replaceAll("([A-Za-z0-9]+)(?:号楼|栋|幢|座)", ", building $1, ")
                .replaceAll("(\\d+)单元", ", unit $1, ")
                .replaceAll("负(\\d+)层", ", basement $1, ")
                .replaceAll("(\\d+)层", ", floor $1, ")
                .replaceAll("(?:, )+", ", ")
                .replaceAll("^, |, $", "");
    }
}
