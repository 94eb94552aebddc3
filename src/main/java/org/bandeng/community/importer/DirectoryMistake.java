package org.bandeng.community.importer;

import java.util.List;
import org.bandeng.data.Coded;

/**
 * An error in a directory file, with its location.
 *
 * @param file the file name
 * @param row 1 is the header; 0 means the whole file
 * @param column the column name; empty means the whole row
 * @param found the arguments of the kind's message, in order
 */
public record DirectoryMistake(String file, long row, String column, Kind kind, List<String> found) {

    public DirectoryMistake {
        found = List.copyOf(found);
    }

    /** The error types, each with a message that helps to fix it. */
    public enum Kind implements Coded {
        MISSING("there is no such file, or it may not be read"),
        TOO_LARGE("a file has more than 200 kB; part it"),
        WORKBOOK("this workbook is too large once it is unpacked; save the sheet as CSV"),
        ENCODING("this file is neither UTF-8 nor GBK; save it as \"CSV UTF-8\""),
        UNREADABLE(
                "this is no CSV that can be read (a quote that does not end, a column without a name or twice?): %s"),
        COLUMNS("the columns %s are missing; the first row must be \"%s\""),
        CELLS("has %s columns instead of %s"),
        NO_COMPOUND("is empty; every place is in a compound"),
        NO_BUILDING("\"%s\" needs a building"),
        PLACE_TWICE("\"%s\" stands here twice; keep one"),
        POSITION("\"%s\" is none; write longitude and latitude in degrees: 113.0100 28.2000"),
        GRID("\"%s\" is none; write branch, grid and micro-grid: 梦园支部/第一网格/3号微网格"),
        NAME("must have 1 to %s characters"),
        NO_ROLE("is empty; write what they are there: 红管家"),
        SCOPE("there is no place and no grid \"%s\"; write its full name as in the file of places: 幸福里3号楼2单元"),
        DUTY("\"%s\" are no hours; write mon-fri 8:00-12:00 14:00-18:00; sat 9:00-12:00"),
        RANK("\"%s\" is none; 1 is asked first, 2 stands in"),
        CODE("\"%s\" is %s further up"),
        POST_TWICE("%s is %s of this already; keep one row");

        private final String says;

        Kind(String says) {
            this.says = says;
        }
    }

    /** Creates an error that concerns a whole file. */
    public static DirectoryMistake of(String file, Kind kind, String... found) {
        return new DirectoryMistake(file, 0, "", kind, List.of(found));
    }

    /** Formats the error as one line for the console. */
    @Override
    public String toString() {
        String where = (file.isEmpty() ? "" : file + ": ")
                + (row == 0 ? "" : "row " + row + ": ")
                + (column.isEmpty() ? "" : "column " + column + ": ");
        return where + kind.says.formatted(found.toArray());
    }
}
