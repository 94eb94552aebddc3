package org.bandeng.spreadsheet;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * One sheet of a workbook, or the whole of a text file.
 *
 * @param name empty for a text file
 * @param delimited whether separators divide the cells, so that a stray or missing one moves the rest of its row
 * @param rows the rows that have any text
 */
public record Sheet(String name, boolean hidden, boolean delimited, List<Row> rows, Set<Integer> hiddenColumns) {

    private static final Pattern SAMPLE = Pattern.compile("示例|样例|范例|样表|作废");

    public Sheet {
        rows = List.copyOf(rows);
        hiddenColumns = Set.copyOf(hiddenColumns);
    }

    public Sheet(String name, boolean hidden, boolean delimited, List<Row> rows) {
        this(name, hidden, delimited, rows, Set.of());
    }

    /** Whether its name calls it an example or void. */
    public boolean isSample() {
        return SAMPLE.matcher(name).find();
    }

    /**
     * A row with any text. A cell that is merged over several rows stands in each of them, in its first column.
     *
     * @param number the number that a spreadsheet program shows, from 1
     * @param cells the texts, without invisible characters and surrounding spaces
     * @param spans the last column of each cell with text that is merged over several columns, by its first column
     */
    public record Row(int number, List<String> cells, boolean hidden, Map<Integer, Integer> spans) {

        public Row {
            cells = PackedCells.copyOf(cells);
            spans = Map.copyOf(spans);
        }

        /** Whether a cell with text is merged over several columns. */
        public boolean wide() {
            return !spans.isEmpty();
        }

        /** Returns the text in a column, counted from 0; empty beyond the end of the row. */
        public String cell(int column) {
            return column < cells.size() ? cells.get(column) : "";
        }

        public String cell(Table.Column column) {
            return cell(column.index());
        }

        /** Returns the row with the cells of the row above in place of 同上. */
        public Row withDittosFrom(Row above) {
            if (cells.stream().noneMatch(CellText::isDitto)) {
                return this;
            }
            return new Row(
                    number,
                    IntStream.range(0, cells.size())
                            .mapToObj(column -> (CellText.isDitto(cell(column)) ? above : this).cell(column))
                            .toList(),
                    hidden,
                    spans);
        }

        /** Returns the cells that are not empty. */
        public List<String> texts() {
            return cells.stream().filter(cell -> !cell.isEmpty()).toList();
        }
    }
}
