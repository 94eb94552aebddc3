package org.bandeng.nlu.privacy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.bandeng.chinese.Radicals;
import org.bandeng.chinese.TraditionalCharacters;

/** Finds what could identify a person or a home: {@link PersonalData}, addresses, accounts and long numbers. */
public final class IdentifyingText {

    private static final String NUMERAL = "(?:[0-9]{1,4}|[一二两三四五六七八九十壹贰叁肆伍陆柒捌玖拾⑩-⑳]{1,3}|[A-Za-z][0-9]{0,2})";
    private static final String SPOKEN_ROOM = "[一二两三四五六七八九十幺壹贰叁肆伍陆柒捌玖拾]{1,3}[零〇○][一二三四五六七八九幺壹贰叁肆伍陆柒捌玖]";
    private static final String ROOM = "(?:[0-9]{3,4}(?![0-9元块年米个人户])|" + SPOKEN_ROOM + ")(?:室|号?房间?)?";

    /** 一栋楼 and 一座桥 count things. */
    private static final String HOUSE = "(?![一两][栋幢]楼|[一两]座)" + NUMERAL + " ?(?:号楼|号院|号门|[栋幢座弄#]楼?|单元|(?<=[0-9])门)";

    private static final Pattern ADDRESS =
            Pattern.compile("(?:(?<=[路街巷道村])[0-9]{1,4}号(?![楼院门])|" + HOUSE + ")(?:[ 的-]?" + HOUSE
                    + "){0,4}(?: ?" + NUMERAL + "[楼层])?(?:[ 的-]?" + ROOM + ")?"
                    + "|(?<![0-9-])(?:[0-9]{1,3}[-#]){1,3}[0-9]{3,4}(?![0-9])室?"
                    + "|(?<![0-9])" + NUMERAL + "[楼层门]" + ROOM
                    + "|(?<![0-9])[0-9]{3,4}(?:室|号?房|(?=家))|" + SPOKEN_ROOM);

    /** Links, e-mail addresses and WeChat ids. */
    private static final Pattern ACCOUNT = Pattern.compile(
            "(?i)(?:https?://|www\\.)[!-~]++|[a-z0-9._+-]{1,64}+@[a-z0-9.-]++|(?<![a-z0-9])[a-z][a-z_-]{0,20}+[0-9][a-z0-9_-]{3,}+"
                    + "|(?:(?<![a-z0-9_])(?=[a-z-]{1,20}+[0-9_])|(?<=微信[号是: ]{0,3}))[a-z][a-z0-9_-]{5,}+");

    /** A bare 501 may be a flat. The emergency numbers, five-digit hotlines and amounts say what a message means. */
    private static final Pattern NUMBER = Pattern.compile("[0-9](?:[ -]?[0-9]){7,30}|[0-9]{6,}"
            + "|(?<![0-9.:])(?!1(?:10|19|20|22)(?![0-9]))[0-9]{3,4}(?![0-9元块年米个人户多斤度平次%]|天(?!天)| 元(?!旦))");

    private IdentifyingText() {}

    /**
     * A piece of a text.
     *
     * @param kind {@code name}, {@code phone}, {@code identity}, {@code plate}, {@code account}, {@code address} or {@code number}
     */
    public record Span(String kind, int from, int to) {}

    /** Returns the pieces in text order. Names are found only in the first 600 characters. */
    public static List<Span> find(String text) {
        String plain = inUsualSpelling(text);
        List<Span> spans = new ArrayList<>();
        PersonalData.find(plain)
                .forEach(found ->
                        spans.add(new Span(found.kind().name().toLowerCase(Locale.ROOT), found.from(), found.to())));
        StringBuilder rest = new StringBuilder(plain);
        spans.forEach(span -> blank(rest, span));
        add("account", ACCOUNT, rest, spans);
        add("address", ADDRESS, rest, spans);
        add("number", NUMBER, rest, spans);
        spans.sort(Comparator.comparingInt(Span::from));
        return List.copyOf(spans);
    }

    /** Keeps every character's position, so that the spans fit the text as it was written. */
    private static String inUsualSpelling(String text) {
        StringBuilder plain = new StringBuilder(text.length());
        text.chars()
                .forEach(sign -> plain.append(
                        Radicals.normalize(Character.toString(sign)).charAt(0)));
        return TraditionalCharacters.simplify(PersonalData.toHalfWidth(plain.toString()));
    }

    private static void add(String kind, Pattern pattern, StringBuilder rest, List<Span> spans) {
        pattern.matcher(rest.toString())
                .results()
                .map(match -> new Span(kind, match.start(), match.end()))
                .forEach(span -> {
                    spans.add(span);
                    blank(rest, span);
                });
    }

    /** What was found cannot be part of a later match. */
    private static void blank(StringBuilder text, Span span) {
        text.replace(span.from(), span.to(), "\0".repeat(span.to() - span.from()));
    }
}
