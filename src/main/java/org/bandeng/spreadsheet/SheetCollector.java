package org.bandeng.spreadsheet;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.bandeng.spreadsheet.UnreadableSpreadsheetException.Reason;

/**
 * Collects the cells of a file, sheet by sheet, and stops at the limits. A small file can describe a huge table: it may be
 * compressed, use one text in many cells, or merge a million cells. Rows and columns count from 0.
 */
final class SheetCollector {

    private static final int MAX_SHEETS = 500;

    /** As many as an .xls workbook has. */
    private static final int MAX_COLUMNS = 256;

    /** As many as an .xlsx workbook has. */
    private static final int MAX_HIDDEN_ROW = 1 << 20;

    private static final int ROW_BYTES = 200;
    private static final int SPAN_BYTES = 200;

    private final MemoryBudget budget;
    private final List<Sheet> sheets = new ArrayList<>();

    /** All rows are packed except the open one. */
    private final Map<Integer, List<String>> rows = new TreeMap<>();

    private final BitSet hiddenRows = new BitSet();
    private final Set<Integer> hiddenColumns = new HashSet<>();
    private final Map<Integer, Map<Integer, Integer>> spans = new HashMap<>();
    private List<String> openCells = new ArrayList<>();
    private int openRow;
    private int earlierRows;
    private int filledCells;

    SheetCollector(MemoryBudget budget) {
        this.budget = budget;
    }

    MemoryBudget budget() {
        return budget;
    }

    void put(int row, int column, String written) {
        budget.take((long) Character.BYTES * written.length());
        String text = CellText.clean(written);
        if (!text.isEmpty()) {
            if (column >= MAX_COLUMNS) {
                throw new UnreadableSpreadsheetException(Reason.TOO_MUCH_CONTENT);
            }
            Spreadsheets.checkCellCount(++filledCells);
            open(row, column + 1).set(column, text);
            if (earlierRows + rows.size() > Spreadsheets.MAX_ROWS) {
                throw new UnreadableSpreadsheetException(Reason.TOO_MANY_ROWS, Spreadsheets.MAX_ROWS);
            }
        }
    }

    /** Records how many cells a row of delimited text has, including empty ones at its end. */
    void endRow(int row, int width) {
        if (rows.containsKey(row)) {
            open(row, Math.min(width, MAX_COLUMNS));
        }
    }

    void hide(int row) {
        if (row >= 0 && row < MAX_HIDDEN_ROW) {
            hiddenRows.set(row);
        }
    }

    void hideColumns(int first, int last) {
        for (int column = Math.max(0, first); column <= Math.min(last, MAX_COLUMNS - 1); column++) {
            hiddenColumns.add(column);
        }
    }

    /** Repeats a merged cell in its rows. It is not repeated sideways, where its text would mean something else. */
    void merge(int firstRow, int lastRow, int firstColumn, int lastColumn) {
        List<String> first = rows.getOrDefault(firstRow, List.of());
        if (firstColumn >= first.size() || first.get(firstColumn).isEmpty()) {
            return;
        }
        for (int row = firstRow; row <= lastRow; row++) {
            put(row, firstColumn, first.get(firstColumn));
            if (lastColumn > firstColumn) {
                budget.take(SPAN_BYTES);
                spans.computeIfAbsent(row, key -> new HashMap<>()).put(firstColumn, lastColumn);
            }
        }
    }

    void endSheet(String name, boolean hidden, boolean delimited) {
        if (sheets.size() == MAX_SHEETS) {
            throw new UnreadableSpreadsheetException(Reason.TOO_MUCH_CONTENT);
        }
        List<Sheet.Row> done = new ArrayList<>();
        rows.forEach((row, cells) -> done.add(
                new Sheet.Row(row + 1, cells, row >= 0 && hiddenRows.get(row), spans.getOrDefault(row, Map.of()))));
        sheets.add(new Sheet(CellText.clean(name), hidden, delimited, done, hiddenColumns));
        earlierRows += rows.size();
        rows.clear();
        openCells = new ArrayList<>();
        hiddenRows.clear();
        hiddenColumns.clear();
        spans.clear();
    }

    List<Sheet> toList() {
        return List.copyOf(sheets);
    }

    /** Returns the cells of a row for changing them, with at least this many. */
    private List<String> open(int row, int width) {
        if (row != openRow || openCells.isEmpty()) {
            rows.computeIfPresent(openRow, (key, cells) -> PackedCells.copyOf(cells));
            budget.take(rows.containsKey(row) ? 0 : ROW_BYTES);
            openRow = row;
            openCells = new ArrayList<>(rows.getOrDefault(row, List.of()));
            rows.put(row, openCells);
        }
        while (openCells.size() < width) {
            budget.take(Integer.BYTES);
            openCells.add("");
        }
        return openCells;
    }
}
