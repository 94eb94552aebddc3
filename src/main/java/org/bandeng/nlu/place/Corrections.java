package org.bandeng.nlu.place;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.chinese.Denials;
import org.bandeng.chinese.TextPattern;

/** Removes what a resident takes back or denies: 3号楼，不对，5号楼; 不是3号楼是5号楼. */
final class Corrections {

    private static final TextPattern TAKEN_BACK =
            TextPattern.compile(".*(?:不对|[说写打弄记搞发填]错了?+|口误|我[说报写]的是(?=[0-9])|[哦啊噢呃]不是?+(?=[, ]|[0-9])"
                    + "|(?<=[, ])不是?(?=[, ])|错了(?=[, ]*(?:应该)?是)|(?<=[楼栋幢座元0-9])[改换][成为到](?=[0-9]))[,。 ]*(?=.)");

    private static final TextPattern BUILDING = TextPattern.compile("[0-9a-z]\\s*(?:号楼|栋|幢|座|#)|[0-9]-[0-9]");
    private static final Pattern UNIT = Pattern.compile("[0-9]{1,2}\\s*单元");
    private static final TextPattern UNIT_AND_ROOM = TextPattern.compile(UNIT + "(?:[0-9]{3,4}室?)?");
    private static final TextPattern ROOM = TextPattern.compile("(?<![0-9])[0-9]{3,4}(?![0-9])室?");
    private static final TextPattern NEW_ROOM = TextPattern.compile("[, ]*(?:应该|而)?是?([0-9]{3,4})(?![0-9])");

    private Corrections() {}

    /** Removes retracted and denied parts. */
    static String apply(String text) {
        Matcher back = TAKEN_BACK.matcher(text);
        return withoutDenied(
                back.lookingAt() ? complete(text.substring(back.end()), withoutDenied(back.group())) : text);
    }

    /** Removes only denied parts. */
    static String withoutDenied(String text) {
        Matcher denied = Denials.PATTERN.matcher(text);
        if (!denied.find()) {
            return text;
        }
        String before = text.substring(0, denied.start());
        String wrong = denied.group(1);
        String after = Denials.PATTERN.replaceAll(text.substring(denied.end()), "");
        boolean partly = !BUILDING.occursIn(before) && (UNIT.matcher(wrong).find() || ROOM.occursIn(wrong));
        return before + (partly ? complete(after, wrong) : after);
    }

    /** A correction of only the unit or the room keeps the rest of the wrong address. */
    private static String complete(String correction, String wrong) {
        if (BUILDING.occursIn(correction)) {
            return correction;
        }
        if (UNIT.matcher(correction).find()) {
            return UNIT_AND_ROOM.replaceAll(wrong, "") + correction;
        }
        Matcher room = NEW_ROOM.matcher(correction);
        if (room.lookingAt() && ROOM.occursIn(wrong)) {
            return ROOM.matcher(wrong).replaceFirst(room.group(1)) + correction.substring(room.end());
        }
        return correction;
    }
}
