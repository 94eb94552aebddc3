package org.bandeng.nlu.place;

import java.util.List;
import java.util.regex.Pattern;
import org.bandeng.chinese.TextPattern;
import org.bandeng.community.Place;

/**
 * One address or spot in a {@linkplain PlaceText normalized text}, with the name of its compound.
 *
 * @param before the text before it
 * @param after the text after it
 * @param parts all empty for a spot
 */
record Mention(String before, String text, String after, PlaceParts parts) {

    private static final String COMPOUND = "\u0001";
    private static final String SPOT = "\u0002";

    private static final String BUILDING = "(?:[0-9]{1,3}|[a-z])(?:号楼|[栋幢#]楼?(?![上下道顶梯])|[栋幢#座])";
    private static final String UNIT = "[0-9]{1,2}单元";
    private static final String DASHED = "[0-9]{1,3}(?:-[0-9]{1,4}){1,2}(?![0-9])室?";
    private static final String DOOR = "(?:[0-9]{1,2}[楼层](?![0-9]单元))?(?: ?[0-9]{3,4}(?![0-9])室?)?";

    private static final TextPattern ADDRESS =
            TextPattern.compile("(?:" + COMPOUND + "++的?)?(?:" + SPOT + "++|(?<![0-9a-z-])(?:" + BUILDING + "(?: ?"
                    + DASHED + "|(?:[的 ]?" + UNIT + ")?" + DOOR + ")|" + UNIT + DOOR + "|" + DASHED + "))");

    /** Each mention is compared with every other, so a message that is full of addresses needs a bound. */
    private static final int MAX_MENTIONS = 12;

    /** Finds the mentions in text order. */
    static List<Mention> findAll(String text, PlaceNames names) {
        StringBuilder masked = new StringBuilder(text);
        for (PlaceNames.NameMatch name : names.findAll(text)) {
            String mask = name.places().get(0).kind() == Place.Kind.COMPOUND ? COMPOUND : SPOT;
            masked.replace(name.from(), name.to(), mask.repeat(name.length()));
        }
        return ADDRESS.matcher(masked.toString())
                .results()
                .limit(MAX_MENTIONS)
                .map(found -> new Mention(
                        text.substring(0, found.start()),
                        text.substring(found.start(), found.end()),
                        text.substring(found.end()),
                        PlaceParts.parse(found.group())))
                .toList();
    }

    /** Returns the message without this mention. A full stop keeps the words around it apart. */
    String textWithoutIt() {
        return before + "。" + after;
    }

    boolean isSpot() {
        return parts.lacksBuildingAndUnit();
    }

    /** Whether the two cannot be the same place. 3号楼 and 2单元 can. */
    boolean differsFrom(Mention other) {
        return isSpot() != other.isSpot()
                || differ(parts.building(), other.parts.building())
                || differ(parts.unit(), other.parts.unit());
    }

    private static boolean differ(String one, String other) {
        return !one.isEmpty() && !other.isEmpty() && !one.equals(other);
    }

    boolean isBefore(Mention other) {
        return before.length() < other.before.length();
    }

    /** Returns the text between this mention and a later one. */
    String gapTo(Mention later) {
        return later.before.substring(before.length() + text.length());
    }

    /** @param words a pattern that ends with {@code $} */
    boolean follows(Pattern words) {
        return words.matcher(before).find();
    }

    boolean precedes(Pattern words) {
        return words.matcher(after).lookingAt();
    }
}
