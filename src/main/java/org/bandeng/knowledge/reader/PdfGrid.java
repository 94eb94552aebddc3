package org.bandeng.knowledge.reader;

import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.bandeng.knowledge.reader.PdfPage.Glyph;
import org.bandeng.nlu.passage.LineShapes;

/** Finds the ruled tables of a PDF page. A character's cell is bounded by the nearest line on each side. */
final class PdfGrid {

    /** Edges that lie closer than this many points are the same. */
    private static final double NEAR = 3;

    /** A table, with a cell that spans several rows or columns in each of them. */
    record Table(double top, List<List<String>> rows) {}

    private final Map<Rectangle2D, List<Glyph>> cells = new HashMap<>();
    private final List<Glyph> loose = new ArrayList<>();
    private final List<Table> tables = new ArrayList<>();
    private final List<Rectangle2D> rules;

    PdfGrid(PdfPage page) {
        rules = page.rules();
        for (Glyph glyph : page.glyphs()) {
            cellAround(glyph.centreX(), glyph.centreY())
                    .map(cell -> cells.computeIfAbsent(cell, key -> new ArrayList<>()))
                    .orElse(loose)
                    .add(glyph);
        }
        List<Rectangle2D> touching = new ArrayList<>();
        double bottom = Double.NEGATIVE_INFINITY;
        for (Rectangle2D cell : cells.keySet().stream()
                .sorted(Comparator.comparingDouble(Rectangle2D::getY))
                .toList()) {
            if (cell.getY() > bottom + NEAR) {
                addTable(touching);
                touching.clear();
            }
            touching.add(cell);
            bottom = Math.max(bottom, cell.getMaxY());
        }
        addTable(touching);
    }

    List<Table> tables() {
        return tables;
    }

    /** Returns the characters outside the tables. */
    List<Glyph> loose() {
        return loose;
    }

    /** Many tables have no outer line on the left and the right. */
    private Optional<Rectangle2D> cellAround(double x, double y) {
        double left = Double.NEGATIVE_INFINITY;
        double right = Double.POSITIVE_INFINITY;
        double top = Double.NEGATIVE_INFINITY;
        double bottom = Double.POSITIVE_INFINITY;
        for (Rectangle2D rule : rules) {
            if (rule.getHeight() > rule.getWidth() && rule.getMinY() <= y && y <= rule.getMaxY()) {
                left = rule.getCenterX() < x ? Math.max(left, rule.getCenterX()) : left;
                right = rule.getCenterX() >= x ? Math.min(right, rule.getCenterX()) : right;
            } else if (rule.getWidth() > rule.getHeight() && rule.getMinX() <= x && x <= rule.getMaxX()) {
                top = rule.getCenterY() < y ? Math.max(top, rule.getCenterY()) : top;
                bottom = rule.getCenterY() >= y ? Math.min(bottom, rule.getCenterY()) : bottom;
            }
        }
        if (Double.isInfinite(bottom - top) || (Double.isInfinite(left) && Double.isInfinite(right))) {
            return Optional.empty();
        }
        double from = Math.max(left, Short.MIN_VALUE);
        return Optional.of(new Rectangle2D.Double(from, top, Math.min(right, Short.MAX_VALUE) - from, bottom - top));
    }

    private void addTable(List<Rectangle2D> table) {
        if (edges(table, Rectangle2D::getX).size() < 2) {
            // A frame around text.
            table.forEach(cell -> loose.addAll(cells.getOrDefault(cell, List.of())));
            return;
        }
        List<Double> rows = edges(table, Rectangle2D::getY);
        // A column may be empty on this page, but it has its line.
        List<Rectangle2D> sides = new ArrayList<>(table);
        rules.stream()
                .filter(rule -> rule.getHeight() > Math.max(NEAR, rule.getWidth()))
                .filter(rule -> rule.getMaxY() > rows.get(0) + NEAR && rule.getY() < rows.get(rows.size() - 1) + NEAR)
                .forEach(sides::add);
        List<Double> columns = edges(sides, Rectangle2D::getX);
        tables.add(new Table(
                rows.get(0),
                rows.stream()
                        .map(y -> columns.stream()
                                .map(x -> textAt(table, x + NEAR, y + NEAR))
                                .toList())
                        .toList()));
    }

    private static List<Double> edges(List<Rectangle2D> table, ToDoubleFunction<Rectangle2D> edge) {
        List<Double> edges = new ArrayList<>();
        table.stream().mapToDouble(edge).sorted().forEach(each -> {
            if (edges.isEmpty() || each > edges.get(edges.size() - 1) + NEAR) {
                edges.add(each);
            }
        });
        return edges;
    }

    private String textAt(List<Rectangle2D> table, double x, double y) {
        return table.stream()
                .filter(cell -> cell.contains(x, y))
                .map(this::text)
                .collect(Collectors.joining(" "));
    }

    /** A line that fills its cell was wrapped, maybe within a number. Any other was ended by its author. */
    private String text(Rectangle2D cell) {
        StringBuilder text = new StringBuilder();
        for (PdfLine line : PdfLine.of(cells.getOrDefault(cell, List.of()))) {
            String words = line.text();
            boolean full = cell.getWidth() - (line.right() - line.left()) < 2 * line.size();
            boolean digits = text.toString().matches(".*[0-9]") && words.matches("[0-9].*");
            if (digits && !LineShapes.continuesNumber(text.toString(), words)) {
                text.append('，');
            }
            text.append(words).append(full && !words.matches("[0-9.]+|.*元") ? "" : " ");
        }
        return Lines.clean(text.toString());
    }
}
