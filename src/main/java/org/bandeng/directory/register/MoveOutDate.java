package org.bandeng.directory.register;

import java.text.Normalizer;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.spreadsheet.CellText;

/** Reads the cells under 迁出时间. The year must come first, because 01/02/2024 can be two days. */
final class MoveOutDate {

    private static final Pattern WRITTEN =
            Pattern.compile("(\\d{4})(?:[-/.年](?:(\\d\\d?)(?:[-/.月](?:(\\d\\d?)[日号]?)?)?)?)?");
    private static final Pattern COMPACT = Pattern.compile("^(\\d{4})(\\d\\d)(\\d\\d|)$");
    private static final Pattern TIME = Pattern.compile("[ T]\\d\\d?:\\d\\d.*");

    /** Programs write 1900-01-01 or 1970-01-01 for "no date". */
    private static final int LAST_PLACEHOLDER_YEAR = 1970;

    private MoveOutDate() {}

    /** Returns the day, or the last day of a month or year that stands alone; empty if the cell is no date. */
    static Optional<LocalDate> parse(String cell) {
        String day = CellText.fold(
                TIME.matcher(Normalizer.normalize(cell, Normalizer.Form.NFKC)).replaceFirst(""));
        Matcher date = WRITTEN.matcher(COMPACT.matcher(day).replaceFirst("$1-$2-$3"));
        if (!date.matches() || Integer.parseInt(date.group(1)) <= LAST_PLACEHOLDER_YEAR) {
            return Optional.empty();
        }
        try {
            YearMonth month = YearMonth.of(
                    Integer.parseInt(date.group(1)), date.group(2) == null ? 12 : Integer.parseInt(date.group(2)));
            return Optional.of(
                    date.group(3) == null ? month.atEndOfMonth() : month.atDay(Integer.parseInt(date.group(3))));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }
}
