package org.bandeng.studio;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bandeng.studio.Flowchart.Block;
import org.bandeng.studio.Flowchart.Box;
import org.bandeng.studio.Flowchart.BoxType;
import org.bandeng.studio.Flowchart.Fork;

/**
 * Draws a flowchart as SVG, with usage statistics beside each question. Colours are attributes, so the image needs no style
 * sheet and works under a strict content security policy.
 */
public final class Svg {

    private static final int BOX_WIDTH = 250;
    private static final int LINE_HEIGHT = 19;
    private static final int PADDING = 9;
    private static final int VERTICAL_GAP = 26;
    private static final int HORIZONTAL_GAP = 28;
    private static final int MARGIN = 16;

    /** The line length in a box, in half-width units. A Chinese character counts as two. */
    private static final int UNITS_PER_LINE = 32;

    private static final int FONT_SIZE = 14;

    /** The width reserved for statistics to the right of a box. */
    private static final int STATISTICS_WIDTH = 104;

    private final Map<Integer, QuestionStatistics> figures;
    private final StringBuilder svg = new StringBuilder();

    private Svg(Map<Integer, QuestionStatistics> figures) {
        this.figures = figures;
    }

    /**
     * The usage statistics of a question.
     *
     * @param waiting how many residents are at it now
     * @param asked how often it was asked
     * @param gaveUp how often residents gave up at it
     * @param person how often residents asked for staff at it, or they and the bot failed to understand each other
     */
    public record QuestionStatistics(int waiting, int asked, int gaveUp, int person) {}

    /**
     * Returns the flowchart as SVG.
     *
     * @param figures the statistics by step index; empty to show none
     */
    public static String of(Flowchart chart, Map<Integer, QuestionStatistics> figures) {
        return new Svg(figures).draw(chart);
    }

    /** A laid-out element. {@code axis} is the x offset at which the flow enters at the top and leaves at the bottom. */
    private sealed interface Part {
        int width();

        int height();

        int axis();
    }

    private record BoxLayout(Block block, List<String> lines, int width, int height, int axis) implements Part {}

    private record Column(List<Part> parts, int width, int height, int axis, boolean ends) implements Part {}

    private record Split(BoxLayout head, Column left, Column right, int width, int height, int axis) implements Part {}

    private String draw(Flowchart chart) {
        Column column = column(chart.blocks());
        int width = column.width() + 2 * MARGIN;
        int height = column.height() + 2 * MARGIN + 2 * (LINE_HEIGHT + 2 * PADDING) + VERTICAL_GAP;
        int x = MARGIN + column.axis();
        String title = chart.script().title();
        svg.append(
                "<svg xmlns=\"http://www.w3.org/2000/svg\" role=\"img\" viewBox=\"0 0 %d %d\" width=\"%d\" height=\"%d\""
                        .formatted(width, height, width, height));
        svg.append(
                " font-family=\"system-ui, sans-serif\" font-size=\"14\"><title>%s</title>".formatted(escaped(title)));
        pill(x, MARGIN, title);
        int y = MARGIN + LINE_HEIGHT + 2 * PADDING;
        arrowDown(x, y, y + VERTICAL_GAP);
        draw(column, MARGIN, y + VERTICAL_GAP);
        if (!column.ends()) {
            int end = y + VERTICAL_GAP + column.height();
            pill(x, end, "结束");
        }
        return svg.append("</svg>").toString();
    }

    // Layout.

    private Column column(List<Block> blocks) {
        List<Part> parts = new ArrayList<>();
        int left = 0;
        int right = 0;
        int height = 0;
        boolean ends = false;
        for (Block block : blocks) {
            Part part = block instanceof Fork fork ? split(fork) : layOutBox((Box) block);
            parts.add(part);
            left = Math.max(left, part.axis());
            right = Math.max(right, part.width() - part.axis());
            ends = part instanceof BoxLayout && ((Box) block).isLast()
                    || part instanceof Split split && endsBoth(split);
            height += part.height() + VERTICAL_GAP;
        }
        return new Column(parts, Math.max(left + right, 8), Math.max(height, VERTICAL_GAP), Math.max(left, 4), ends);
    }

    private static boolean endsBoth(Split split) {
        return split.left().ends() && split.right().ends();
    }

    private BoxLayout layOutBox(Box box) {
        List<String> lines = wrapped(box.text());
        int room = figures.containsKey(box.step()) ? STATISTICS_WIDTH : 0;
        return new BoxLayout(box, lines, BOX_WIDTH + room, lines.size() * LINE_HEIGHT + 2 * PADDING, BOX_WIDTH / 2);
    }

    private Split split(Fork fork) {
        List<String> lines = wrapped(fork.condition());
        BoxLayout head = new BoxLayout(fork, lines, BOX_WIDTH, lines.size() * LINE_HEIGHT + 2 * PADDING, BOX_WIDTH / 2);
        Column then = column(fork.then());
        Column otherwise = column(fork.otherwise());
        int axis = then.axis();
        int shift = then.width() + HORIZONTAL_GAP;
        int headLeft = Math.max(0, BOX_WIDTH / 2 - axis);
        int width = Math.max(headLeft + shift + otherwise.width(), headLeft + axis + BOX_WIDTH / 2);
        int height = head.height() + VERTICAL_GAP + Math.max(then.height(), otherwise.height());
        return new Split(head, then, otherwise, width, height, headLeft + axis);
    }

    private static List<String> wrapped(String text) {
        List<String> lines = new ArrayList<>();
        for (String line : text.strip().split("\n")) {
            StringBuilder current = new StringBuilder();
            int units = 0;
            for (int sign : line.codePoints().toArray()) {
                int wide = sign < 0x2E80 ? 1 : 2;
                if (units + wide > UNITS_PER_LINE) {
                    lines.add(current.toString());
                    current.setLength(0);
                    units = 0;
                }
                current.appendCodePoint(sign);
                units += wide;
            }
            lines.add(current.toString());
        }
        return lines.size() <= 9 ? lines : new ArrayList<>(lines.subList(0, 9));
    }

    // Drawing.

    private void draw(Part part, int x, int y) {
        if (part instanceof BoxLayout drawn) {
            box(drawn, x, y);
        } else if (part instanceof Split split) {
            split(split, x, y);
        } else if (part instanceof Column column) {
            int at = y;
            for (Part each : column.parts()) {
                draw(each, x + column.axis() - each.axis(), at);
                at += each.height();
                boolean last = each == column.parts().get(column.parts().size() - 1);
                if (!(last && column.ends())) {
                    arrowDown(x + column.axis(), at, at + VERTICAL_GAP);
                }
                at += VERTICAL_GAP;
            }
            if (column.parts().isEmpty()) {
                line(x + column.axis(), y, x + column.axis(), y + column.height());
            }
        }
    }

    private void split(Split split, int x, int y) {
        int axis = x + split.axis();
        box(split.head(), axis - BOX_WIDTH / 2, y);
        int leftAxis = axis;
        int rightX = axis - split.left().axis() + split.left().width() + HORIZONTAL_GAP;
        int rightAxis = rightX + split.right().axis();
        int below = y + split.head().height();
        int top = below + VERTICAL_GAP;
        arrowDown(leftAxis, below, top);
        label(leftAxis + 5, below + 15, "是");
        int middle = y + split.head().height() / 2;
        if (rightAxis > axis + BOX_WIDTH / 2) {
            line(axis + BOX_WIDTH / 2, middle, rightAxis, middle);
            arrowDown(rightAxis, middle, top);
            label(axis + BOX_WIDTH / 2 + 5, middle - 4, "不是");
        } else {
            line(leftAxis, below + 8, rightAxis, below + 8);
            arrowDown(rightAxis, below + 8, top);
            label(rightAxis + 5, below + 20, "不是");
        }
        draw(split.left(), leftAxis - split.left().axis(), top);
        draw(split.right(), rightX, top);
        int bottom = y + split.height();
        if (!split.left().ends()) {
            line(leftAxis, top + split.left().height(), leftAxis, bottom);
        }
        if (!split.right().ends()) {
            line(rightAxis, top + split.right().height(), rightAxis, bottom);
            line(rightAxis, bottom, axis, bottom);
        }
    }

    private void box(BoxLayout drawn, int x, int y) {
        boolean fork = drawn.block() instanceof Fork;
        BoxType look = drawn.block() instanceof Box box ? box.look() : BoxType.WAY;
        String fill = fork
                ? "#fff7e0"
                : switch (look) {
                    case SAY -> "#ffffff";
                    case ASK -> "#e7f1ff";
                    case ACTION -> "#e6f6ec";
                    case WAY -> "#f1f3f5";
                };
        svg.append("<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" rx=\"%d\" fill=\"%s\" stroke=\"#9aa5b1\"/>"
                .formatted(x, y, BOX_WIDTH, drawn.height(), fork ? 14 : 6, fill));
        for (int i = 0; i < drawn.lines().size(); i++) {
            text(
                    x + PADDING + 3,
                    y + PADDING + FONT_SIZE + i * LINE_HEIGHT,
                    drawn.lines().get(i),
                    "#1f2933",
                    "start");
        }
        QuestionStatistics figure = figures.get(drawn.block().step());
        if (figure != null && look == BoxType.ASK) {
            int at = x + BOX_WIDTH + 8;
            text(at, y + 15, "问过 " + figure.asked(), "#52606d", "start");
            text(at, y + 15 + LINE_HEIGHT, "正在答 " + figure.waiting(), "#1c5fb8", "start");
            text(
                    at,
                    y + 15 + 2 * LINE_HEIGHT,
                    "没答完 " + figure.gaveUp() + "　人工 " + figure.person(),
                    figure.gaveUp() + figure.person() > 0 ? "#b03a2e" : "#52606d",
                    "start");
        }
    }

    private void pill(int axis, int y, String words) {
        int width = Math.max(80, words.codePointCount(0, words.length()) * FONT_SIZE + 28);
        svg.append("<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" rx=\"%d\" fill=\"#343f4b\"/>"
                .formatted(axis - width / 2, y, width, LINE_HEIGHT + 2 * PADDING, (LINE_HEIGHT + 2 * PADDING) / 2));
        text(axis, y + PADDING + FONT_SIZE, words, "#ffffff", "middle");
    }

    private void text(int x, int y, String words, String colour, String anchor) {
        svg.append("<text x=\"%d\" y=\"%d\" fill=\"%s\" text-anchor=\"%s\">%s</text>"
                .formatted(x, y, colour, anchor, escaped(words)));
    }

    private void label(int x, int y, String words) {
        svg.append("<text x=\"%d\" y=\"%d\" fill=\"#52606d\" font-size=\"12\">%s</text>".formatted(x, y, words));
    }

    private void line(int x1, int y1, int x2, int y2) {
        svg.append("<path d=\"M%d %dL%d %d\" stroke=\"#7b8794\" fill=\"none\"/>".formatted(x1, y1, x2, y2));
    }

    private void arrowDown(int x, int from, int to) {
        line(x, from, x, to);
        svg.append("<path d=\"M%d %dl-4 -7h8z\" fill=\"#7b8794\"/>".formatted(x, to));
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
