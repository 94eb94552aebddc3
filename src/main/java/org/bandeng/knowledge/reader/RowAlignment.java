package org.bandeng.knowledge.reader;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.bandeng.nlu.passage.Columns;

/** Lines up the rows of a table in plain text, where a merged cell leaves no gap and the rest of its row moves left. */
final class RowAlignment {

    private static final Pattern PRICE = Pattern.compile("[¥￥]?[0-9][-0-9.,~～%]*|.{0,10}[0-9] ?元.*|免费|面议");
    private static final Pattern TIME = Pattern.compile(".{0,4}[0-9][:：][0-9]{2}.*");

    private final List<String> header;
    private final int serial;
    private List<String> above = List.of();
    private boolean headerFits = true;

    /**
     * A row with the cells that it shares with the row above.
     *
     * @param certain whether each cell stands below the name of its column
     */
    record Aligned(List<String> cells, boolean certain) {}

    RowAlignment(List<String> header) {
        this.header = trimmed(header);
        this.serial = !header.isEmpty() && Columns.isSerial(header.get(0)) ? 1 : 0;
    }

    /**
     * Lines up the next row.
     *
     * @param exact whether the row shows all its empty cells
     */
    Aligned align(List<String> written, boolean exact) {
        List<String> row = trimmed(written);
        if (header.isEmpty() || (exact && row.size() <= header.size() && !hasSumAsName(row))) {
            above = row;
            return new Aligned(written, headerFits);
        }
        if (lacksSerial(row)) {
            row.add(0, "");
        }
        int figure = firstFigure(row);
        int lost = figure < 0 || (headerFits && isPriceColumn(figure)) ? 0 : firstFigure(above) - figure;
        if (lost > 0) {
            if (!continuesAbove(row, lost)) {
                return new Aligned(row, false);
            }
            row.addAll(serial, above.subList(serial, serial + lost));
        }
        boolean fits = fits(row, exact);
        // A first row that is too wide shows that the header has lost cells.
        headerFits &= fits || !above.isEmpty() || row.size() <= header.size();
        above = row;
        return new Aligned(row, fits && headerFits);
    }

    /** Returns the header with the names of its second row, if they can stand below one column only; else no names. */
    List<String> withSubheader(List<String> second, List<String> firstRow) {
        int[] prices =
                IntStream.range(0, header.size()).filter(this::isPriceColumn).toArray();
        List<String> names = trimmed(second);
        if (prices.length != 1 || firstFigure(firstRow) != prices[0] || prices(firstRow) != names.size()) {
            return List.of();
        }
        List<String> whole = new ArrayList<>(header);
        String outer = whole.remove(prices[0]);
        whole.addAll(prices[0], names.stream().map(name -> outer + " " + name).toList());
        return List.copyOf(whole);
    }

    /** Returns whether a row without figures names columns, because the next has more prices than the header. */
    boolean isSubheader(List<String> row, List<String> next) {
        return prices(row) == 0
                && !trimmed(row).contains("")
                && trimmed(row).size() > 1
                && trimmed(row).size() <= prices(next);
    }

    void distrustHeader() {
        headerFits = false;
    }

    private boolean lacksSerial(List<String> row) {
        return serial > 0 && row.size() < header.size() && row.get(0).matches(".*[\\p{IsHan}&&[^一二三四五六七八九十]].*");
    }

    private boolean fits(List<String> row, boolean exact) {
        if (row.size() > header.size()) {
            // A remark may stand beside the table.
            return (exact || isPriceColumn(firstFigure(row))) && shape(row).indexOf('P', header.size()) < 0;
        }
        // One price for two columns may belong to either, or to both.
        return prices(row) == 0
                || row.lastIndexOf("") >= serial
                || IntStream.range(row.size(), header.size()).noneMatch(this::isPriceColumn);
    }

    private boolean continuesAbove(List<String> row, int lost) {
        int figure = firstFigure(row);
        boolean size = figure < header.size() && header.get(figure).matches(".*(?:规格|型号|数量|面积).*");
        return figure > serial
                && (!size || hasSumAsName(row))
                && shape(above).startsWith(shape(row).substring(serial, figure + 1), serial + lost);
    }

    private boolean hasSumAsName(List<String> row) {
        int figure = firstFigure(row);
        return prices(row) == 1
                && figure < header.size()
                && Columns.namesRow(header.get(figure))
                && row.get(figure).matches("[0-9].*元.*");
    }

    private boolean isPriceColumn(int column) {
        return column >= 0 && column < header.size() && Columns.isPrice(header.get(column));
    }

    private int firstFigure(List<String> row) {
        String shape = shape(row);
        return shape.indexOf(prices(row) > 0 ? 'P' : 'T', serial);
    }

    private long prices(List<String> row) {
        return shape(row).chars().skip(serial).filter(kind -> kind == 'P').count();
    }

    /** Returns a letter for each cell: price, time, unit or words. */
    private static String shape(List<String> row) {
        StringBuilder shape = new StringBuilder();
        for (String cell : row) {
            char words = cell.matches(".?|元/.*|小时|平方米") ? 'U' : 'W';
            shape.append(
                    PRICE.matcher(cell).matches() ? 'P' : TIME.matcher(cell).matches() ? 'T' : words);
        }
        return shape.toString();
    }

    private static List<String> trimmed(List<String> cells) {
        List<String> row = new ArrayList<>(cells);
        while (!row.isEmpty() && row.get(row.size() - 1).isEmpty()) {
            row.remove(row.size() - 1);
        }
        return row;
    }
}
