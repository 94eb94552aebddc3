package org.bandeng.knowledge.reader;

import java.util.ArrayList;
import java.util.List;
import org.apache.commons.lang3.math.NumberUtils;
import org.bandeng.knowledge.reader.DocumentText.Warning;
import org.jsoup.nodes.Element;

/** Estimates which paragraphs of a cell are cut off by a row of exact height. Lengths are in points. */
final class WordCellOverflow {

    private static final double TWIPS_PER_POINT = 20;
    /** Single spacing of a Chinese font, as a multiple of its size. */
    private static final double LINE_HEIGHT = 1.3;
    /** So much of the last line can be cut off without hiding its letters. */
    private static final double SLACK = 0.4;

    private WordCellOverflow() {}

    static List<Warning> warnings(Element cell, WordFormatting formatting) {
        Element row = cell.parent();
        Element height = row == null ? null : WordFile.property(row, "w:trheight");
        if (height == null || !height.attr("w:hRule").equals("exact") || WordFile.property(cell, "w:vmerge") != null) {
            return List.of();
        }
        List<Warning> warnings = new ArrayList<>();
        double room = NumberUtils.toDouble(height.attr("w:val")) / TWIPS_PER_POINT;
        double width = widthOf(cell);
        for (Element paragraph : cell.children()) {
            if (paragraph.nameIs("w:p")) {
                Element run = paragraph.selectFirst("w|r");
                double size = formatting.pointsOf(run == null ? paragraph : run);
                String text = String.join("", paragraph.select("w|t").eachText());
                double length =
                        text.chars().mapToDouble(each -> each < 0x80 ? 0.5 : 1).sum() * size;
                int breaks = paragraph.select("w|br, w|cr").size();
                room -= Math.max(breaks + 1, Math.ceil(length / width)) * size * LINE_HEIGHT;
                if (room < -SLACK * size && !text.isBlank()) {
                    warnings.add(Warning.about(text));
                }
            }
        }
        return List.copyOf(warnings);
    }

    /** Text in a cell without a fixed width is taken not to wrap. */
    private static double widthOf(Element cell) {
        Element width = WordFile.property(cell, "w:tcw");
        double twips =
                width != null && width.attr("w:type").equals("dxa") ? NumberUtils.toDouble(width.attr("w:w")) : 0;
        return twips > 0 ? twips / TWIPS_PER_POINT : Double.POSITIVE_INFINITY;
    }
}
