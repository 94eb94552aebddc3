package org.bandeng.directory.importer;

import java.util.List;
import org.bandeng.data.Coded;
import org.bandeng.spreadsheet.UnreadableSpreadsheetException;

/**
 * An error in a directory file, or a doubt about it, with its location.
 *
 * @param file the name of the file, and of the sheet if it has several
 * @param row as a spreadsheet program counts; 0 means the whole file
 * @param column the file's own header; empty means the whole row
 * @param found the arguments of the kind's message, in order
 */
public record DirectoryMistake(String file, long row, String column, Kind kind, List<String> found) {

    public DirectoryMistake {
        found = List.copyOf(found);
    }

    /** The types. Each has a message {@code directory.mistake.CODE} that helps to fix it. */
    public enum Kind implements Coded {
        MISSING,
        /** Its arguments are the reason and the detail of an {@link UnreadableSpreadsheetException}. */
        UNREADABLE,
        EMPTY,
        NO_TABLE,
        COLUMN_TWICE,
        CELLS,
        TOO_LONG,
        TOO_MANY,
        SPOILED,
        DATE,
        NO_COMPOUND,
        NO_NAME_OF_PLACE,
        NO_NUMBER,
        NO_BUILDING,
        ADDRESS,
        UNIT_COUNT,
        PLACE_TWICE,
        CONFLICT,
        POSITION,
        GRID,
        NAME,
        NO_ROLE,
        SCOPE,
        DUTY,
        RANK,
        CODE,
        NAMESAKES,
        POST_TWICE,
        RETIRED,
        PARTS,
        // The following are asked in the preview.
        HIDDEN_SHEET,
        SAMPLE_SHEET,
        HIDDEN_ROWS,
        BLANK,
        BLANK_SCOPE,
        NO_SCOPE,
        NOT_A_PLACE,
        WHICH_COMPOUND,
        WHICH_AREA,
        WHICH_ROLE,
        WHICH_PERSON,
        SAME_PERSON,
        SAME_GRID,
        FORMER_STAFF,
        OMITTED_ROLE,
        UNKNOWN_ROLE,
        DASH,
        GONE,
        DATED_ROTA,
        AREA_COLUMN,
        PLACE_COLUMN,
        UNIT_OR_COUNT,
        LIST
    }

    /** Creates an error that concerns a whole file. */
    public static DirectoryMistake of(String file, Kind kind, String... found) {
        return new DirectoryMistake(file, 0, "", kind, List.of(found));
    }

    /** Creates the error for a file that is no spreadsheet, or too large. */
    public static DirectoryMistake of(String file, UnreadableSpreadsheetException problem) {
        return of(file, Kind.UNREADABLE, problem.reason().code(), problem.detail());
    }

    /** Returns the message, which concerns one row or the whole file. */
    public DirectoryMessage message() {
        String rows = row == 0 ? "" : String.valueOf(row);
        return kind == Kind.UNREADABLE
                ? new DirectoryMessage(file, rows, column, "spreadsheet." + found.get(0), found.subList(1, 2))
                : new DirectoryMessage(file, rows, column, "directory.mistake." + kind.code(), found);
    }

    @Override
    public String toString() {
        return message().toString();
    }
}
