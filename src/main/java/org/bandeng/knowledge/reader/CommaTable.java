package org.bandeng.knowledge.reader;

import java.util.ArrayList;
import java.util.List;
import org.bandeng.nlu.passage.Columns;
import org.bandeng.nlu.passage.LineShapes;

/** Reads a table whose cells are parted by commas or semicolons. Only the usual names of columns tell it from prose. */
final class CommaTable {

    private final List<String> text;
    private final String separators;
    private final List<String> header;

    /** Takes the lines from the one that may be a header. */
    CommaTable(List<String> text) {
        this.text = text;
        this.separators = text.get(0).matches(".*[;；].*") ? ";；" : ",，";
        this.header = cells(text.get(0), TableRows.MAX_COLUMNS);
    }

    /** Returns the number of lines that it has read; 0 if no such table begins here. */
    int readInto(Lines lines) {
        if (!header.stream().allMatch(name -> name.matches("[^：:。、|]{1,16}"))
                || !(Columns.namesRow(header.get(0)) || Columns.isSerial(header.get(0)))
                || !TableRows.hasUsualNames(header)
                || !goesOn(1)) {
            return 0;
        }
        TableRows table = new TableRows(lines);
        table.add(header, true);
        int at = 1;
        while (goesOn(at)) {
            add(text.get(at++), table);
        }
        table.end();
        return at;
    }

    private boolean goesOn(int at) {
        return isRow(at) || (isRow(at + 1) && LineShapes.isWords(text.get(at)));
    }

    private boolean isRow(int at) {
        if (at >= text.size()) {
            return false;
        }
        List<String> cells = cells(text.get(at), header.size());
        return cells.size() > 1
                && !cells.get(0).matches(".*[：:。].*|(?:以上|上述).*")
                && !TableRows.hasUsualNames(cells)
                && (!text.get(at).contains("。") || PlainTextFile.fits(cells, header));
    }

    /** The comma of 1,200 may have moved the cells, so such a row must fit its columns exactly. */
    private void add(String line, TableRows table) {
        List<String> cells = cells(line, header.size());
        boolean remark = Columns.isRemark(header.get(header.size() - 1));
        boolean moved = line.matches("[^\"]*[0-9][,，][0-9]{3}.*")
                && (cells(line, TableRows.MAX_COLUMNS).size() != header.size()
                        || (remark && cells.get(cells.size() - 1).matches("[0-9]{3}.*")));
        if (!moved && (cells.size() == 1 || cells.size() == header.size() || PlainTextFile.fits(cells, header))) {
            table.add(cells, false);
        } else {
            table.addUnlabelled(cells);
        }
    }

    /** The last cell takes the rest of the line. */
    private List<String> cells(String line, int most) {
        List<String> cells = new ArrayList<>();
        boolean enclosed = false;
        int from = 0;
        for (int i = 0; i < line.length() && cells.size() < most - 1; i++) {
            enclosed ^= "\"()（）".indexOf(line.charAt(i)) >= 0;
            if (!enclosed && separators.indexOf(line.charAt(i)) >= 0) {
                cells.add(line.substring(from, i));
                from = i + 1;
            }
        }
        cells.add(line.substring(from));
        return cells.stream().map(cell -> Lines.clean(cell.replace("\"", ""))).toList();
    }
}
