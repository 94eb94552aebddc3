package org.bandeng.chinese;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A telephone number as people in mainland China write it. It is stored and shown as 09515550125转802.
 *
 * @param number digits without China's country code; a foreign number keeps its plus sign
 * @param extension the digits to dial once the call is answered; may be empty
 */
public record PhoneNumber(String number, String extension) {

    /** The most characters of a field, which may hold several numbers. */
    public static final int MAX_FIELD_LENGTH = 100;

    private static final String MOBILE = "1[3-9][0-9]{9}";
    private static final String LOCAL = "[2-9][0-9]{6,7}";
    private static final String WITH_AREA_CODE = "0(?:10|2[0-9]|[3-9][0-9]{2})" + LOCAL;
    private static final Pattern DOMESTIC =
            Pattern.compile(String.join("|", MOBILE, WITH_AREA_CODE, LOCAL, "400[0-9]{7}"));

    /** Seven digits are a local number, and fifteen the most that E.164 allows. */
    private static final Pattern ANY = Pattern.compile("\\+?[0-9]{7,15}");

    private static final String EXTENSION_SIGN = "(?:[转轉]?分[机機][号號]?|[转轉]接?|[内內][线線]|(?i:ext(?:ension)?\\.?|x)|#)";
    private static final Pattern EXTENSION =
            Pattern.compile("[\\s,;(-]*+" + EXTENSION_SIGN + "[\\s:=]*+([0-9]{1,6})(?![0-9])\\)?");

    /** Digits after a comma are an extension in a dial string. A second number has more of them. */
    private static final Pattern AFTER_PAUSE = Pattern.compile(",([0-9]{1,6})\\s*$");

    private static final Pattern AFTER_HYPHEN = Pattern.compile("-([0-9]{1,6})(?![0-9-])");
    /** A spreadsheet writes a number as 13955550112.0. */
    private static final Pattern ZERO_FRACTION = Pattern.compile("(?<=[0-9]{7})\\.0{1,6}(?![0-9.])");

    private static final Pattern EXTENSION_AND_MORE = Pattern.compile("([0-9]{1,6})\\s++(.+)");
    private static final Pattern SEPARATOR = Pattern.compile("[、,;/|\\n]|或者?|(?:手机|电话|座机|固话|(?i:tel)):?");
    private static final Pattern GROUP = Pattern.compile("[-.()\\s]*+(\\+?[0-9]++)[.()\\s]*+");
    private static final Pattern COUNTRY_CODE =
            Pattern.compile("^[(\\s]*(?:\\+|00)\\s?86|^86(?=[-\\s]?1[3-9](?:[-.\\s]?[0-9]){9})");

    private static final String SAME_ON_WECHAT = "微信同号|同微信号?";

    /** Words in brackets. With digits they may be an area code, an extension or another number. */
    private static final Pattern REMARK =
            Pattern.compile("[(（\\[【](?!分[机機]|[转轉]|[内內][线線])\\p{L}[\\p{L} ,，、/]{0,20}[)）\\]】]|" + SAME_ON_WECHAT);

    /** Reads a field that consists of telephone numbers and remarks on them. The list is empty if it holds anything else. */
    public static List<PhoneNumber> allIn(String field) {
        if (field.length() > MAX_FIELD_LENGTH) {
            return List.of();
        }
        String whole =
                ZERO_FRACTION.matcher(withoutRemarks(TypedNumber.narrow(field))).replaceAll("");
        String text = AFTER_PAUSE.matcher(whole).replaceFirst("#$1");
        List<PhoneNumber> numbers = new ArrayList<>();
        for (String part : SEPARATOR.split(EXTENSION.matcher(text).replaceAll("#$1、"), -1)) {
            List<PhoneNumber> read = read(part.strip());
            if (read.isEmpty() && !part.isBlank()) {
                return List.of();
            }
            numbers.addAll(read);
        }
        return numbers.stream().distinct().toList();
    }

    /** Replaces remarks such as （微信同号） by a space. */
    public static String withoutRemarks(String field) {
        return REMARK.matcher(field).replaceAll(" ");
    }

    /** Whether a field has a remark that a caller should know: 13955550211（女儿）. */
    public static boolean hasRemark(String field) {
        return REMARK.matcher(field.replaceAll(SAME_ON_WECHAT, "")).find();
    }

    /**
     * Whether a field has digits after a mobile number without calling them an extension. In 13955550112-2 they may be a count
     * or a room, and whoever reads a file cannot ask.
     */
    public static boolean hasStrayDigits(String field) {
        return allIn(field).stream().anyMatch(each -> !each.extension.isEmpty() && each.number.matches(MOBILE))
                && !EXTENSION.matcher(TypedNumber.narrow(field)).find();
    }

    /** Returns a field as it is stored and shown. A text that is no list of numbers, or has a remark, stays as it is. */
    public static String normalize(String field) {
        List<PhoneNumber> numbers = allIn(field);
        return numbers.isEmpty() || hasRemark(field) ? field.strip() : join(numbers);
    }

    /** Returns the link that dials the first number of a field, or a short number such as 96156. */
    public static String linkTo(String field) {
        return allIn(field).stream().findFirst().map(PhoneNumber::link).orElse("tel:" + field.strip());
    }

    public static String join(List<PhoneNumber> numbers) {
        return numbers.stream().map(PhoneNumber::toString).collect(Collectors.joining("、"));
    }

    /** Returns a number that was found in a sentence, with the extension that the rest of the sentence begins with. */
    public static String withExtension(String number, String rest) {
        String text = TypedNumber.narrow(rest);
        // What follows a mobile number and a hyphen is more often a room: 13800138001-501.
        List<Pattern> forms = normalize(number).matches(MOBILE) ? List.of(EXTENSION) : List.of(EXTENSION, AFTER_HYPHEN);
        return normalize(number
                + forms.stream()
                        .map(form -> form.matcher(text))
                        .filter(Matcher::lookingAt)
                        .findFirst()
                        .map(found -> "#" + found.group(1))
                        .orElse(""));
    }

    private static List<PhoneNumber> read(String part) {
        String[] halves = part.split("#", 2);
        String extension = halves.length > 1 ? halves[1] : "";
        if (!extension.matches("[0-9]{0,6}")) {
            return List.of();
        }
        return domestic(halves[0], extension)
                .or(() -> Optional.of(halves[0].replaceAll("[-.()\\s]", ""))
                        .filter(ANY.asMatchPredicate())
                        .map(whole -> List.of(new PhoneNumber(whole, extension))))
                .orElse(List.of());
    }

    /** Takes groups of digits until they are a whole number. What is left is its extension, or the next number. */
    private static Optional<List<PhoneNumber>> domestic(String text, String extension) {
        String national = COUNTRY_CODE.matcher(text).replaceFirst("");
        Matcher group = GROUP.matcher(national);
        StringBuilder digits = new StringBuilder();
        for (int groups = 1; group.lookingAt(); groups++) {
            digits.append(group.group(1));
            String number = national.equals(text) ? digits.toString() : withTrunkPrefix(digits.toString());
            String rest = national.substring(group.end());
            // The first groups of a foreign number or an ID number can look like a local one.
            boolean whole = !number.matches(LOCAL) || rest.isEmpty() || (groups == 1 && !rest.matches("[0-9]{1,6}"));
            if (whole && DOMESTIC.matcher(number).matches()) {
                return withRest(number, rest.replaceAll("^[-\\s]+|[)\\s]+$", ""), extension);
            }
            group.region(group.end(), national.length());
        }
        return Optional.empty();
    }

    /** After the country code, an area code loses its zero. */
    private static String withTrunkPrefix(String digits) {
        return digits.startsWith("0") || digits.matches(MOBILE + "|400[0-9]{7}") ? digits : "0" + digits;
    }

    private static Optional<List<PhoneNumber>> withRest(String number, String rest, String extension) {
        if (rest.isEmpty() || (extension.isEmpty() && rest.matches("[0-9]{1,6}"))) {
            return Optional.of(List.of(new PhoneNumber(number, rest + extension)));
        }
        Matcher between = EXTENSION_AND_MORE.matcher(rest);
        return domestic(rest, extension)
                .map(further -> concat(new PhoneNumber(number, ""), further))
                .or(() -> between.matches()
                        ? domestic(between.group(2), extension)
                                .map(further -> concat(new PhoneNumber(number, between.group(1)), further))
                        : Optional.empty());
    }

    private static List<PhoneNumber> concat(PhoneNumber first, List<PhoneNumber> further) {
        return Stream.concat(Stream.of(first), further.stream()).toList();
    }

    /** Returns whether it has the form of a mobile number, a fixed line or a 400 number of mainland China. */
    public boolean isDomestic() {
        return DOMESTIC.matcher(number).matches();
    }

    /** Returns all digits. They are the same for an extension that was written without any sign before it. */
    public String digits() {
        return number.replace("+", "") + extension;
    }

    /** Returns the address of a link that dials it. The comma makes a phone wait before it sends the extension. */
    public String link() {
        return "tel:" + number + (extension.isEmpty() ? "" : "," + extension);
    }

    /** Returns it without its extension and with at least four digits hidden: 138****5678. */
    public String masked() {
        String digits = number.replace("+", "");
        int shown = Math.min(7, Math.max(0, digits.length() - 4));
        int first = Math.min(3, shown);
        return digits.substring(0, first)
                + "*".repeat(digits.length() - shown)
                + digits.substring(digits.length() - (shown - first));
    }

    @Override
    public String toString() {
        return extension.isEmpty() ? number : number + "转" + extension;
    }
}
