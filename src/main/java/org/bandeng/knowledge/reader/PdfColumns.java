package org.bandeng.knowledge.reader;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.bandeng.nlu.passage.LineShapes;

/** A PDF's table without lines between its columns. A cell belongs to the name of the header that it stands below. */
final class PdfColumns {

    private final List<PdfLine> header;
    private final List<PdfLine> lines = new ArrayList<>();

    PdfColumns(PdfLine header) {
        this.header = header.cells();
    }

    static boolean isHeader(PdfLine line) {
        return TableRows.hasUsualNames(line.cells().stream().map(PdfLine::text).toList());
    }

    /** Adds a line; false if it is text below the table. */
    boolean add(PdfLine line) {
        boolean fits = line.cells().stream()
                        .allMatch(cell -> header.stream()
                                        .filter(name -> distance(cell, name) < 0)
                                        .count()
                                < 2)
                && !(line.cells().size() == 1 && column(line) == 0 && !LineShapes.isWords(line.text()));
        if (fits) {
            lines.add(line);
        }
        return fits;
    }

    /** Returns the rows that were added since the last call. */
    List<List<String>> takeRows() {
        List<List<String>> rows = new ArrayList<>();
        int from = 0;
        int named = -1;
        for (int i = 0; i < lines.size(); i++) {
            if (column(lines.get(i).cells().get(0)) == 0) {
                if (named >= 0) {
                    int start = startOfRow(named, i);
                    rows.add(row(lines.subList(from, start)));
                    from = start;
                }
                named = i;
            }
        }
        rows.add(row(lines.subList(from, lines.size())));
        lines.clear();
        return rows;
    }

    /** A cell of several lines may begin above its row's name. The widest gap between two names parts their rows. */
    private int startOfRow(int above, int below) {
        int start = below;
        for (int i = below - 1; i > above; i--) {
            start = gapAbove(i) > gapAbove(start) + 0.5 ? i : start;
        }
        return start;
    }

    private double gapAbove(int line) {
        return lines.get(line).y() - lines.get(line - 1).y();
    }

    private List<String> row(List<PdfLine> parts) {
        List<String> row = new ArrayList<>(Collections.nCopies(header.size(), ""));
        parts.stream()
                .flatMap(line -> line.cells().stream())
                .forEach(cell -> row.set(column(cell), Lines.clean(row.get(column(cell)) + " " + cell.text())));
        return row;
    }

    private int column(PdfLine cell) {
        return IntStream.range(0, header.size())
                .boxed()
                .min(Comparator.comparingDouble(i -> distance(cell, header.get(i))))
                .orElseThrow();
    }

    /** Is negative if they overlap. */
    private static double distance(PdfLine cell, PdfLine name) {
        return Math.max(cell.left(), name.left()) - Math.min(cell.right(), name.right());
    }
}
