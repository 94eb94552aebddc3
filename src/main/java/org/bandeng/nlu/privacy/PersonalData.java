package org.bandeng.nlu.privacy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bandeng.chinese.Excerpt;
import org.bandeng.chinese.TextPattern;
import org.bandeng.nlu.PlainText;

/**
 * Finds personal data in text: phone numbers, ID numbers, licence plates and names. Text is masked before it is used for
 * training or shown to people who do not handle the ticket.
 */
public final class PersonalData {

    /** Only this many characters are searched. Masked text is cut off there. */
    private static final int MAX_LENGTH = 600;

    private static final TextPattern MOBILE = TextPattern.compile(
            "(?:(?<![0-9A-Za-z])|(?<=(?i:tel|vx|wx|phone)))(?:(?:\\(?\\+86\\)?|(?:00)?86)[-\\s]?)?1[-\\s.]?[3-9](?:[\\p{Pd}\\s.]{0,2}[0-9]){9}"
                    + "(?:(?![-.]?[0-9])|(?=[-.]1[3-9][0-9]{9}))");

    /** Dictation writes the pauses as punctuation. */
    private static final TextPattern DICTATED =
            TextPattern.compile("(?<![0-9])1[3-9][0-9](?:[，,、。 ]{1,2}[0-9]{4}){2}(?![0-9])");

    /** A mobile number in Chinese numerals. */
    private static final TextPattern SPOKEN =
            TextPattern.compile("(?<![零〇幺一二两三四五六七八九])[一幺]\\s?[三四五六七八九](?:\\s?[零〇幺一二两三四五六七八九]){9}(?![零〇幺一二两三四五六七八九])");

    /**
     * A landline number that has an area code, has eight digits or follows a cue word. Numbers starting with 400 or 95 belong
     * to companies.
     */
    private static final TextPattern LANDLINE =
            TextPattern.compile("(?<![0-9])\\(?0[1-9][0-9]{1,2}\\)?[-\\s]?[2-8][0-9]{2,3}\\s?[0-9]{4}(?![0-9])"
                    + "|(?<![0-9A-Za-z号.-])(?!20[0-3])[2-8][0-9]{7}(?![0-9元块])"
                    + "|(?<=(?:电话|座机|号码|固话|手机|打|致电|联系|联系方式)[是为:\\s,号]{0,3})[2-8][0-9]{2,3}[-\\s]?[0-9]{4}(?![0-9元块])");

    private static final Pattern IDENTITY = Pattern.compile(
            "(?<![0-9A-Za-z])[1-8](?:\\s?[0-9]){5}\\s?(?:1\\s?9|2\\s?0)(?:\\s?[0-9]){2}\\s?[01]\\s?[0-9]\\s?[0-3]\\s?[0-9](?:\\s?[0-9]){3}\\s?[0-9Xx](?![0-9])"
                    + "|(?<=身份证[号码是为:\\s]{0,4})[1-8][0-9]{14}(?![0-9])");

    public static final Pattern PLATE = Pattern.compile("[京津沪渝冀豫云辽黑湘皖鲁新苏浙赣鄂桂甘晋蒙陕吉闽贵粤青藏川宁琼][A-Za-z][·•.\\s-]?"
            + "(?:[A-Za-z0-9]{5,6}|[A-Za-z][·•.\\s-][A-Za-z0-9]{5}|[A-Za-z0-9]{4}[挂学警港澳])(?![A-Za-z0-9])");

    static final TextPattern ANY_PLATE = TextPattern.compile(PLATE.pattern());

    /** A room number: 501室, 3-2-501, 5楼501, 2门501, 1502家. */
    private static final TextPattern ROOM = TextPattern.compile(
            "(?<![0-9])(?:(?:[0-9]{1,3}[-#]){1,3}[0-9]{3,4}室?|(?<=[楼层]|[0-9一二三四五六七八九]门)[0-9]{3,4}(?![元块年米个人户])室?|[0-9]{3,4}(?:室|房间?|号房|(?=家)))(?![0-9])");

    /** Any number that may be a room, because no unit or year follows it: 2单元501, 302的. */
    private static final TextPattern POSSIBLE_ROOM = TextPattern.compile(
            "(?<![0-9.])(?:[0-9]{1,3}[-#]){0,3}[0-9]{3,4}(?![0-9%元块万年米平个人位名件票盏棵台辆份次张]|\\.[0-9])(?:室|号?房)?");

    private static final String REDACTED = "××";

    private static final Pattern CLAUSE = Pattern.compile("[^，。；！？,;!?\\s]+[，。；！？,;!?\\s]*");

    /** Words that introduce a name or number and carry no other information. */
    private static final TextPattern CUES =
            TextPattern.compile("我叫|我是|名叫|叫做?|姓名|本人|联系人|联系|我姓|免贵姓|业主|户主|电话|手机|号码?|身份证|座机|微信|打|找|请|的|是|为|先生|女士|阿姨|师傅");

    private static final int MIN_CONTENT_LENGTH = 2;

    private static final String NUMERALS = "0123456789零〇幺一二两三四五六七八九";
    private static final int SHORTEST_NUMBER = 7;

    private static final char FIRST_WIDE = 0x80;

    private PersonalData() {}

    /** The type of personal data. */
    public enum Kind {
        PHONE,
        IDENTITY,
        PLATE,
        NAME
    }

    /**
     * A piece of a text.
     *
     * @param from index of its first character
     * @param to index after its last one
     */
    public record Found(Kind kind, int from, int to) {
        boolean overlaps(Found other) {
            return from < other.to && other.from < to;
        }
    }

    /** Finds all personal data, in text order. */
    public static List<Found> find(String text) {
        String narrow = toHalfWidth(Excerpt.start(text, MAX_LENGTH));
        List<Found> found = new ArrayList<>();
        // Most messages have too few digits for any number, and counting is cheaper than searching.
        if (numeralsIn(narrow) >= SHORTEST_NUMBER) {
            add(Kind.IDENTITY, IDENTITY.matcher(narrow), found);
            add(Kind.PHONE, MOBILE.matcher(narrow), found);
            add(Kind.PHONE, DICTATED.matcher(narrow), found);
            add(Kind.PHONE, SPOKEN.matcher(narrow), found);
            add(Kind.PHONE, LANDLINE.matcher(narrow), found);
        }
        add(Kind.PLATE, ANY_PLATE.matcher(narrow), found);
        PersonNames.find(narrow).forEach(name -> add(name, found));
        found.sort(Comparator.comparingInt(Found::from));
        return List.copyOf(found);
    }

    private static int numeralsIn(String text) {
        int count = 0;
        for (int i = 0; i < text.length(); i++) {
            count += NUMERALS.indexOf(text.charAt(i)) >= 0 ? 1 : 0;
        }
        return count;
    }

    private static void add(Kind kind, Matcher matcher, List<Found> found) {
        while (matcher.find()) {
            add(new Found(kind, matcher.start(), matcher.end()), found);
        }
    }

    private static void add(Found each, List<Found> found) {
        if (found.stream().noneMatch(each::overlaps)) {
            found.add(each);
        }
    }

    /** Converts to half-width one character at a time, so that indexes do not change. */
    static String toHalfWidth(String text) {
        StringBuilder narrow = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char sign = text.charAt(i);
            boolean plain = sign < FIRST_WIDE || Character.isIdeographic(sign);
            String each = plain ? "" : PlainText.toHalfWidth(String.valueOf(sign));
            narrow.append(each.length() == 1 ? each.charAt(0) : sign);
        }
        return narrow.toString();
    }

    /** Removes personal data and the clauses that contain nothing else. Returns the masked text if nothing would remain. */
    public static String remove(String text) {
        return remove(text, find(text));
    }

    public static String remove(String text, List<Found> found) {
        String rest = CLAUSE.matcher(text)
                .region(0, Math.min(text.length(), MAX_LENGTH))
                .results()
                .map(clause -> withoutPeople(clause, found))
                .collect(Collectors.joining())
                .strip();
        return rest.isEmpty() ? mask(text).strip() : rest;
    }

    private static String withoutPeople(MatchResult clause, List<Found> found) {
        List<Found> inside = found.stream()
                .filter(each -> each.from() < clause.end() && each.to() > clause.start())
                .toList();
        if (inside.isEmpty()) {
            return clause.group();
        }
        StringBuilder rest = new StringBuilder(clause.group());
        for (int i = inside.size() - 1; i >= 0; i--) {
            // A number with blanks spans several clauses.
            rest.delete(
                    Math.max(0, inside.get(i).from() - clause.start()),
                    inside.get(i).to() - clause.start());
        }
        boolean telling =
                PlainText.withoutAddress(CUES.replaceAll(rest.toString(), "")).length() >= MIN_CONTENT_LENGTH;
        return telling ? rest.toString() : "";
    }

    /** Removes personal data and building and room numbers, so that the text may leave the system. */
    public static String anonymize(String text) {
        return PlainText.withoutAddress(ROOM.replaceAll(toHalfWidth(remove(text)), ""));
    }

    /** Returns whether a text may name a flat. */
    public static boolean namesRoom(String text) {
        return POSSIBLE_ROOM.occursIn(toHalfWidth(text));
    }

    /** Replaces personal data and whatever may be a room with ××. Unlike {@link #mask}, it keeps no part of them. */
    public static String redact(String text) {
        StringBuilder redacted =
                new StringBuilder(text.length() <= MAX_LENGTH ? text : Excerpt.start(text, MAX_LENGTH) + "…");
        List<Found> found = find(text);
        for (int i = found.size() - 1; i >= 0; i--) {
            redacted.replace(found.get(i).from(), found.get(i).to(), REDACTED);
        }
        List<MatchResult> rooms = POSSIBLE_ROOM
                .matcher(toHalfWidth(redacted.toString()))
                .results()
                .toList();
        for (int i = rooms.size() - 1; i >= 0; i--) {
            redacted.replace(rooms.get(i).start(), rooms.get(i).end(), REDACTED);
        }
        return redacted.toString();
    }

    /** Replaces most characters of each item with asterisks: 138****5678, 王**. */
    public static String mask(String text) {
        StringBuilder masked =
                new StringBuilder(text.length() <= MAX_LENGTH ? text : Excerpt.start(text, MAX_LENGTH) + "…");
        for (Found each : find(text)) {
            int length = each.to() - each.from();
            int shown = each.kind() == Kind.NAME
                    ? Character.charCount(text.codePointAt(each.from()))
                    : Math.min(3, length - 1);
            int last = each.kind() == Kind.PHONE && length >= 11 ? 4 : each.kind() == Kind.IDENTITY ? 2 : 0;
            for (int i = each.from() + shown; i < each.to() - last; i++) {
                masked.setCharAt(i, '*');
            }
        }
        return masked.toString();
    }
}
