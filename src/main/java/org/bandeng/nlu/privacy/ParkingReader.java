package org.bandeng.nlu.privacy;

import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.bandeng.chinese.Excerpt;
import org.bandeng.chinese.TextPattern;
import org.bandeng.community.ParkingDetails;
import org.bandeng.nlu.ChineseNumbers;

/** Finds number plates, parking bays and charger numbers in a resident's words. */
public final class ParkingReader {

    private static final int MAX_LENGTH = 600;

    /** With one of these after it, a number counts or names something else. */
    private static final String NO_UNIT = "(?![0-9A-Z.]|号?[楼栋幢院门]|单元|[层室元块个天月年日次回米点度分辆台排]|小时)";

    private static final String IS = "[是为在:\\s]{0,3}";
    private static final String SOCKET = "(?:充电)?(桩|插口|插座|插孔|端口|枪|柜)";

    /** 3号桩, 12号插口, A03充电桩. */
    private static final TextPattern CHARGER_FIRST =
            TextPattern.compile("(?<![0-9A-Z])([A-Z]?[0-9]{1,4}[号#]|[A-Z][0-9]{1,4})的?(?:那个)?(?:" + SOCKET + "|充电(口))");

    /** 桩号是12, 充电桩编号 A03, 充电桩3号. */
    private static final TextPattern CHARGER_LAST = TextPattern.compile(
            "(?:桩|插口|插座)的?(?:编?号码?" + IS + "([A-Z]{0,3}[0-9]{1,12}号?)|" + IS + "([0-9]{1,3}号))(?!号|车位|口)" + NO_UNIT);

    /** 5号口 is a socket only where something is charged. Elsewhere it is an exit. */
    private static final TextPattern OUTLET = TextPattern.compile("(?<![0-9A-Z])[0-9]{1,3}号口");

    /** B区23号, 128号车位, 车位号128, 地库B12. A letter with digits needs its context, because E300 is a car too. */
    private static final TextPattern BAY = TextPattern.compile("(?<![0-9A-Z])([A-Z] ?区的? ?[0-9]{1,4}号?)(?!号)" + NO_UNIT
            + "|(?<![0-9A-Z-])([A-Z][0-9]?-?[0-9]{2,4}号?|[0-9]{1,4}号)的?(?:停?车位|充电位)"
            + "|(?:车位编?号?|地库|车库|[0-9]层|^)" + IS + "([A-Z][0-9]?-?[0-9]{2,4}号?)(?!号)" + NO_UNIT
            + "|车位(?:编?号" + IS + "|是| )?([0-9]{2,4}号?|[0-9]号)(?!号)" + NO_UNIT);

    /** An answer that is only a number: 5号, 是12, A03. */
    private static final TextPattern NUMBER =
            TextPattern.compile("(?:好像|应该|就)?是?(?:编号)?\\s?([A-Z]?[0-9]{1,3})(号?)(?:那个|的)?[。!~\\s]*");

    private static final TextPattern OWN_PLATE = TextPattern.compile("(?:我|本人|自己)家?的?车(?:牌号?码?)?" + IS + "$");
    private static final TextPattern FURTHER = TextPattern.compile("也|还有|另|又");
    private static final TextPattern OTHER_CAR = TextPattern.compile("[占堵挡]");
    private static final TextPattern CHARGER_NAMED = TextPattern.compile("桩|插[口座孔头]|充电[口枪柜]|充不|没充");

    /** The characters of words that only introduce a number or describe a car. */
    private static final String FILLERS = "车牌照号码位是的那个辆台这就在我家对方他它色黑白红蓝灰银绿黄棕汽轿桩编地下库哦啊呀哈嗯";

    private ParkingReader() {}

    /** Reads a report. */
    public static ParkingDetails read(String report) {
        return read(report, report);
    }

    /**
     * Reads a message about a report. Where another car is in the way, the resident's own plate is not the one to look for.
     *
     * @param report the words with which the problem was reported
     */
    public static ParkingDetails read(String message, String report) {
        String text = narrow(message);
        String rest = withoutPlates(text);
        if (!PersonalData.ANY_PLATE.occursIn(text)
                && Stream.of(CHARGER_FIRST, CHARGER_LAST, OUTLET, BAY).noneMatch(number -> number.occursIn(rest))) {
            return ParkingDetails.NONE;
        }
        boolean otherCar = OTHER_CAR.occursIn(report);
        String plates = ParkingDetails.join(PersonalData.ANY_PLATE
                .matcher(text)
                .results()
                .filter(plate ->
                        plate.group().chars().filter(Character::isDigit).count() > 1)
                .filter(plate -> !otherCar
                        || !OWN_PLATE.matcher(text).region(0, plate.start()).find())
                .map(plate -> plate.group().replaceAll("[·•.\\s-]", "")));
        boolean charging = (report + message).contains("充");
        ParkingDetails chargers = new ParkingDetails("", "", values(CHARGER_FIRST, rest))
                .plus(new ParkingDetails("", "", values(CHARGER_LAST, rest)))
                .plus(new ParkingDetails("", "", charging ? values(OUTLET, rest) : ""));
        return new ParkingDetails(plates, values(BAY, withoutChargers(rest)), "").plus(chargers);
    }

    /** Reads a message that is only a number as the charger or bay that the report speaks of without naming it. */
    public static ParkingDetails readNumber(String message, String report) {
        Matcher number = NUMBER.matcher(ChineseNumbers.toDigits(narrow(message)).toUpperCase(Locale.ROOT));
        if (!number.matches()) {
            return ParkingDetails.NONE;
        }
        String value = number.group(1) + (Character.isDigit(number.group(1).charAt(0)) ? "号" : number.group(2));
        ParkingDetails known = read(report);
        if (report.contains("车位") && OTHER_CAR.occursIn(report)) {
            return new ParkingDetails("", known.bay().isEmpty() ? value : "", "");
        }
        boolean lacksCharger = report.contains("充")
                && CHARGER_NAMED.occursIn(report)
                && known.charger().isEmpty();
        return new ParkingDetails("", "", lacksCharger ? value : "");
    }

    /** Returns whether the message's numbers come on top of those that are known: 4号桩也坏了. */
    public static boolean namesFurther(String message) {
        return FURTHER.occursIn(message);
    }

    /** Returns what a message says besides its numbers and the words that introduce them. */
    public static String rest(String message) {
        String rest = OUTLET.matcher(withoutChargers(withoutPlates(narrow(message))))
                .replaceAll(" ")
                .replace("充电", "");
        return BAY.matcher(rest)
                .replaceAll("")
                .codePoints()
                .filter(sign -> Character.isLetterOrDigit(sign) && FILLERS.indexOf(sign) < 0)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private static String narrow(String text) {
        return PersonalData.toHalfWidth(Excerpt.start(text.strip(), MAX_LENGTH)).toUpperCase(Locale.ROOT);
    }

    private static String withoutPlates(String text) {
        return ChineseNumbers.toDigits(PersonalData.ANY_PLATE.matcher(text).replaceAll(" "))
                .toUpperCase(Locale.ROOT);
    }

    private static String withoutChargers(String text) {
        return CHARGER_LAST.matcher(CHARGER_FIRST.matcher(text).replaceAll(" ")).replaceAll(" ");
    }

    private static String values(TextPattern pattern, String text) {
        return ParkingDetails.join(pattern.matcher(text).results().map(ParkingReader::value));
    }

    /** The groups that took part make the value. */
    private static String value(MatchResult found) {
        StringBuilder value = new StringBuilder(found.groupCount() == 0 ? found.group() : "");
        for (int group = 1; group <= found.groupCount(); group++) {
            value.append(found.group(group) == null ? "" : found.group(group));
        }
        return value.toString().replaceAll("[ 的]", "").replace('#', '号');
    }
}
