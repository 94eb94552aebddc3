package org.bandeng.knowledge.reader;

import java.util.List;
import java.util.stream.IntStream;
import org.bandeng.nlu.passage.Columns;
import org.bandeng.nlu.passage.LineShapes;

/**
 * Reads a price list that was copied with each cell on a line of its own. An empty cell leaves no trace there, so a row counts only
 * if its cells fit their columns and the next row begins right after it.
 */
final class StackedTable {

    private final List<String> text;
    private final List<String> header;
    private final int start;

    /** 1 if each row begins with its number, which the header need not name; else 0. */
    private final int serial;

    /** Takes the lines from the one that may begin a header. */
    StackedTable(List<String> text) {
        this.text = text;
        List<String> names = IntStream.range(0, TableRows.MAX_COLUMNS)
                .mapToObj(this::cell)
                .takeWhile(name -> name.matches("[^\\t| ，。：:,；;]{1,16}") && Columns.isName(name))
                .toList();
        this.start = names.size();
        this.header = names.stream().dropWhile(Columns::isSerial).toList();
        this.serial = number(isSubheading(start) ? start + 1 : start) == 1 ? 1 : 0;
    }

    /** Returns the number of lines that it has read; 0 if no such table begins here. */
    int readInto(Lines lines) {
        if (!hasHeader() || endOfRow(isSubheading(start) ? start + 1 : start) < 0) {
            return 0;
        }
        TableRows table = new TableRows(lines);
        table.add(header, true);
        int at = start;
        for (int end = add(at, table); end > at; end = add(at, table)) {
            at = end;
        }
        table.end();
        return at;
    }

    /** Without numbers, an item that has no price would pass for the next one's category. */
    private boolean hasHeader() {
        return header.stream().anyMatch(Columns::isPrice)
                && !Columns.isPrice(header.get(0))
                && (serial > 0 || header.stream().skip(1).noneMatch(Columns::namesRow));
    }

    private int add(int at, TableRows table) {
        if (isSubheading(at) && endOfRow(at + 1) > 0) {
            table.add(List.of(cell(at)), true);
            return at + 1;
        }
        int end = endOfRow(at);
        if (end > 0) {
            table.add(cells(at + serial, end), false);
            return end;
        }
        for (int next = at + 2; serial > 0 && next <= at + 2 * header.size(); next++) {
            if (number(at) > 0 && (number(next) == number(at) + 1 || isSubheading(next))) {
                table.addUnlabelled(cells(at + 1, next));
                return next;
            }
        }
        return at;
    }

    private int endOfRow(int at) {
        return fittingEnds(at)
                .filter(end -> isSubheading(end)
                        || cell(end).matches("|.*[：:。].*")
                        || (serial > 0
                                ? number(end) == number(at) + 1
                                : fittingEnds(end).findAny().isPresent()))
                .findFirst()
                .orElse(-1);
    }

    /** A row may lack its remark. */
    private IntStream fittingEnds(int at) {
        int full = at + serial + header.size();
        return IntStream.of(full, full - 1)
                .filter(end -> end <= text.size() && (serial == 0 || number(at) > 0))
                .filter(end -> !isSubheading(end - 1) && !cell(end - 1).matches("(?:备?注|说明)[：:].*"))
                .filter(end -> PlainTextFile.fits(cells(at + serial, end), header));
    }

    private boolean isSubheading(int at) {
        return cell(at).matches("[一二三四五六七八九十]+、.*|.+类") && LineShapes.isWords(cell(at));
    }

    private int number(int at) {
        return cell(at).matches("[0-9]{1,3}") ? Integer.parseInt(cell(at)) : -1;
    }

    private List<String> cells(int from, int to) {
        return IntStream.range(from, to).mapToObj(this::cell).toList();
    }

    private String cell(int at) {
        return at < text.size() ? Lines.clean(text.get(at)).replaceFirst(" ?\\|$", "") : "";
    }
}
