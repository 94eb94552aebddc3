package org.bandeng.knowledge.reader;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.bandeng.knowledge.reader.PdfPage.Glyph;

/** The characters of a PDF page that stand on one line, from left to right. */
record PdfLine(List<Glyph> glyphs) {

    /** A gap of this share of a character's size is a blank. */
    private static final double BLANK = 0.2;

    /** A gap of this many characters parts two cells. */
    private static final double GAP = 0.9;

    /** Sorts characters into lines, from top to bottom. */
    static List<PdfLine> of(List<Glyph> glyphs) {
        List<List<Glyph>> lines = new ArrayList<>();
        Glyph last = null;
        for (Glyph glyph : glyphs.stream()
                .filter(each -> !Lines.clean(each.text()).isEmpty())
                .sorted(Comparator.comparingDouble(Glyph::centreY))
                .toList()) {
            if (last == null || glyph.centreY() - last.centreY() > Math.max(glyph.size(), last.size()) * 0.4) {
                lines.add(new ArrayList<>());
            }
            lines.get(lines.size() - 1).add(glyph);
            last = glyph;
        }
        lines.forEach(line -> line.sort(Comparator.comparingDouble(Glyph::x)));
        return lines.stream().map(PdfLine::new).toList();
    }

    double left() {
        return glyphs.get(0).x();
    }

    double right() {
        Glyph last = glyphs.get(glyphs.size() - 1);
        return last.x() + last.width();
    }

    double y() {
        return glyphs.get(0).y();
    }

    double size() {
        return glyphs.stream().mapToDouble(Glyph::size).max().orElse(0);
    }

    /** Splits the line at its wide gaps. */
    List<PdfLine> cells() {
        List<PdfLine> cells = new ArrayList<>();
        int from = 0;
        for (int i = 1; i <= glyphs.size(); i++) {
            if (i == glyphs.size() || gapBefore(i) > GAP) {
                cells.add(new PdfLine(glyphs.subList(from, i)));
                from = i;
            }
        }
        return cells;
    }

    /** Typesetting puts a little room around a number, and between the characters of a justified line. That is no blank. */
    String text() {
        StringBuilder text = new StringBuilder(glyphs.get(0).text());
        for (int i = 1; i < glyphs.size(); i++) {
            Glyph before = glyphs.get(i - 1);
            Glyph glyph = glyphs.get(i);
            boolean latin = before.text().charAt(0) < 0x100 && glyph.text().charAt(0) < 0x100;
            boolean raised = glyph.size() < before.size() * 0.9 && glyph.y() < before.y() - before.size() / 5;
            text.append(gapBefore(i) > (latin ? BLANK : GAP) ? " " : "")
                    .append(raised ? Lines.superscript(glyph.text()) : glyph.text());
        }
        return text.toString();
    }

    private double gapBefore(int at) {
        Glyph before = glyphs.get(at - 1);
        return (glyphs.get(at).x() - before.x() - before.width())
                / Math.max(before.size(), glyphs.get(at).size());
    }
}
