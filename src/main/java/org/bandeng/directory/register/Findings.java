package org.bandeng.directory.register;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.bandeng.chinese.Excerpt;
import org.bandeng.data.Coded;
import org.bandeng.spreadsheet.CellText;

/** Collects what the user must know about a file. Rows with the same finding are listed together, and long numbers are never quoted. */
public final class Findings {

    private static final int MAX_QUOTED_LENGTH = 40;
    private static final int MAX_LISTED_ROWS = 8;

    /** Eight digits or more, also in groups. An address such as 12-3-1001 has fewer. */
    private static final Pattern LONG_NUMBER = Pattern.compile("\\p{Nd}(?:[^\\p{L}\\p{Nd}]{0,8}+\\p{Nd}){7,}+[xXｘＸ]?");

    /** How much of a cell is searched. It is far more than is quoted, so no number is cut into a harmless length. */
    private static final int MAX_SEARCHED_LENGTH = 400;

    private final Map<Key, Set<Integer>> rows = new LinkedHashMap<>();

    /** The message {@code register.finding.KIND} explains each, given the quoted words. */
    public enum Kind implements Coded {
        NO_ROWS(true),
        STRAY_SEPARATOR(true),
        NO_COMPOUND(true),
        NO_BUILDING(true),
        NO_UNIT(true),
        NO_ROOM(true),
        UNCLEAR_ADDRESS(true),
        CONFLICTING_ADDRESS(true),
        DATE(true),
        RETIRED(true),
        COLUMN_TWICE(true),
        PARTS(true),
        UNCLEAR_KEY(true),
        NO_FLAT(false),
        MAYBE_NO_FLAT(false),
        PEOPLE_WITHOUT_ADDRESS(false),
        JOINED_BY_KEY(false),
        UNKNOWN_KEY(false),
        SAMPLE_SHEET(false),
        ASSUMED_COMPOUND(false),
        FLAT_AGAIN(false),
        GONE(false),
        SOMEBODY_GONE(false),
        MAYBE_GONE(false),
        MOVED_OUT(false),
        SOMEBODY_MOVED_OUT(false),
        MOVES_OUT_LATER(false),
        UNREADABLE_MOVE_OUT(false),
        HIDDEN_SHEET(false),
        OTHER_SHEET(false),
        OTHER_COLUMN(false),
        REMARK_COLUMN(false),
        OTHER_ROW(false),
        HIDDEN_ROW(false),
        AS_ABOVE(false),
        UNUSUAL_ROOM(false),
        NUMBER_IN_NAME(false),
        UNREADABLE_NAME(false),
        UNREADABLE_PHONE(false),
        SPOILED_PHONE(false),
        PHONES_IN_ORDER(false),
        PHONES_TO_FIRST(false),
        UNREADABLE_TAG(false),
        UNREADABLE_PLATE(false),
        BESIDE_PLATE(false),
        UNREADABLE_BAY(false),
        TAG_IN_SENTENCE(false);

        private final boolean mistake;

        Kind(boolean mistake) {
            this.mistake = mistake;
        }
    }

    private record Key(Kind kind, String sheet, String words) {}

    /** One kind of remark. It lists the first few of {@code count} rows, and none if it concerns the sheet. */
    public record Finding(Kind kind, String sheet, String words, List<Integer> rows, int count) {}

    /** @param row 0 if it concerns the sheet */
    void add(Kind kind, String sheet, int row, String words) {
        Set<Integer> known = rows.computeIfAbsent(new Key(kind, quote(sheet), quote(words)), key -> new TreeSet<>());
        if (row > 0) {
            known.add(row);
        }
    }

    static String quote(String words) {
        String start = Excerpt.start(words, MAX_SEARCHED_LENGTH);
        return Excerpt.start(CellText.oneLine(LONG_NUMBER.matcher(start).replaceAll("****")), MAX_QUOTED_LENGTH);
    }

    /** Returns what keeps the file from being imported. */
    public List<Finding> mistakes() {
        return list(true);
    }

    /** Returns what was left out or assumed. */
    public List<Finding> notes() {
        return list(false);
    }

    private List<Finding> list(boolean mistakes) {
        return rows.entrySet().stream()
                .filter(each -> each.getKey().kind.mistake == mistakes)
                .map(each -> new Finding(
                        each.getKey().kind,
                        each.getKey().sheet,
                        each.getKey().words,
                        each.getValue().stream().limit(MAX_LISTED_ROWS).toList(),
                        each.getValue().size()))
                .toList();
    }
}
