package org.bandeng.spreadsheet;

import java.util.List;
import java.util.function.Predicate;
import org.apache.poi.ss.util.CellReference;

/**
 * A header in a sheet, with the rows below it.
 *
 * @param headerRow the number of the header's last row
 * @param columns the columns that have a header or any value
 * @param rows the rows of data
 * @param skipped the rows above and among the data that are none; a caller tells the user about them
 */
public record Table(Sheet sheet, int headerRow, List<Column> columns, List<Sheet.Row> rows, List<Skipped> skipped) {

    public Table {
        columns = List.copyOf(columns);
        rows = List.copyOf(rows);
        skipped = List.copyOf(skipped);
    }

    /**
     * A column of a table.
     *
     * @param index counted from 0
     * @param header the file's own words; empty if it has none
     * @param group the text above the header in a header of two rows: 网格员 above 姓名 and 电话; else empty
     */
    public record Column(int index, String header, String group) {

        /** Returns the header, or else the column's letter. */
        public String name() {
            return header.isEmpty() ? CellReference.convertNumToColString(index) : header;
        }
    }

    /** A row that holds no data. */
    public record Skipped(Sheet.Row row, Reason reason) {}

    /** Why a row is not data. */
    public enum Reason {
        /** It stands above the header. */
        TITLE,
        /** It repeats the header, as on each printed page. */
        HEADER,
        /** It is one cell merged across the table, such as the name of the compound of the next rows. */
        HEADING,
        TOTAL,
        /** A remark, a signature or an example. */
        NOTE
    }

    /**
     * Finds the tables in a sheet; usually there is one. If no header is known, the first of the fullest rows is taken for it.
     *
     * @param isHeader whether a text names a column that the caller knows
     * @return empty only for an empty sheet
     */
    public static List<Table> findAll(Sheet sheet, Predicate<String> isHeader) {
        return new TableFinder(sheet, isHeader).find();
    }

    /** Whether any row has a value in a column. */
    public boolean hasValues(Column column) {
        return rows.stream().anyMatch(row -> !row.cell(column).isEmpty());
    }

    /** Returns how many cells the header's row has. In delimited text, a value beyond them shows a stray separator. */
    public int width() {
        return sheet.rows().stream()
                .filter(row -> row.number() == headerRow)
                .findFirst()
                .map(row -> row.cells().size())
                .orElse(0);
    }
}
