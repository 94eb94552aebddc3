package org.bandeng.knowledge.reader;

import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.pdfbox.contentstream.PDFStreamEngine;
import org.apache.pdfbox.contentstream.operator.DrawObject;
import org.apache.pdfbox.contentstream.operator.Operator;
import org.apache.pdfbox.contentstream.operator.state.Concatenate;
import org.apache.pdfbox.contentstream.operator.state.Restore;
import org.apache.pdfbox.contentstream.operator.state.Save;
import org.apache.pdfbox.contentstream.operator.state.SetMatrix;
import org.apache.pdfbox.contentstream.operator.text.BeginText;
import org.apache.pdfbox.contentstream.operator.text.EndText;
import org.apache.pdfbox.contentstream.operator.text.MoveText;
import org.apache.pdfbox.contentstream.operator.text.MoveTextSetLeading;
import org.apache.pdfbox.contentstream.operator.text.NextLine;
import org.apache.pdfbox.contentstream.operator.text.SetCharSpacing;
import org.apache.pdfbox.contentstream.operator.text.SetFontAndSize;
import org.apache.pdfbox.contentstream.operator.text.SetTextHorizontalScaling;
import org.apache.pdfbox.contentstream.operator.text.SetTextLeading;
import org.apache.pdfbox.contentstream.operator.text.SetTextRenderingMode;
import org.apache.pdfbox.contentstream.operator.text.SetTextRise;
import org.apache.pdfbox.contentstream.operator.text.SetWordSpacing;
import org.apache.pdfbox.contentstream.operator.text.ShowText;
import org.apache.pdfbox.contentstream.operator.text.ShowTextAdjusted;
import org.apache.pdfbox.contentstream.operator.text.ShowTextLine;
import org.apache.pdfbox.contentstream.operator.text.ShowTextLineAndSpace;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.cos.COSNumber;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.pdmodel.font.PDType3Font;
import org.apache.pdfbox.pdmodel.graphics.state.RenderingMode;
import org.apache.pdfbox.util.Matrix;
import org.apache.pdfbox.util.Vector;

/** Collects the characters and the straight lines of a PDF page. Lengths are in points, and y grows downwards. */
final class PdfPage extends PDFStreamEngine {

    /** Stands for a character whose font does not say what it is. */
    static final String UNKNOWN = "□";

    /** A filled rectangle that is thinner than this is a line. */
    private static final double THIN = 3;

    /**
     * A character.
     *
     * @param y its baseline
     */
    record Glyph(String text, double x, double y, double width, double size) {
        double centreX() {
            return x + width / 2;
        }

        double centreY() {
            return y - size / 3;
        }
    }

    private final List<Glyph> glyphs = new ArrayList<>();
    private final List<Rectangle2D> rules = new ArrayList<>();
    private final Set<String> drawn = new HashSet<>();
    private final List<Rectangle2D> path = new ArrayList<>();
    private final Matrix upright;
    private Point2D pen = new Point2D.Double();
    private double pictureArea;

    PdfPage(PDPage page) throws IOException {
        upright = Matrix.getRotateInstance(Math.toRadians(-page.getRotation()), 0, 0);
        List.of(
                        new BeginText(this),
                        new EndText(this),
                        new Concatenate(this),
                        new DrawObject(this),
                        new Save(this),
                        new Restore(this),
                        new SetMatrix(this),
                        new MoveText(this),
                        new MoveTextSetLeading(this),
                        new NextLine(this),
                        new SetCharSpacing(this),
                        new SetFontAndSize(this),
                        new SetTextHorizontalScaling(this),
                        new SetTextLeading(this),
                        new SetTextRenderingMode(this),
                        new SetTextRise(this),
                        new SetWordSpacing(this),
                        new ShowText(this),
                        new ShowTextAdjusted(this),
                        new ShowTextLine(this),
                        new ShowTextLineAndSpace(this))
                .forEach(this::addOperator);
        processPage(page);
        pictureArea /= page.getCropBox().getWidth() * page.getCropBox().getHeight();
    }

    /** Returns the characters that are not struck out. */
    List<Glyph> glyphs() {
        return glyphs.stream()
                .filter(glyph -> rules.stream()
                        .noneMatch(rule -> rule.getHeight() < THIN
                                && rule.getMinX() < glyph.centreX()
                                && rule.getMaxX() > glyph.centreX()
                                && Math.abs(rule.getCenterY() - glyph.centreY()) < glyph.size / 6))
                .toList();
    }

    List<Rectangle2D> rules() {
        return rules;
    }

    /** A scanner's app may add a line with its name. */
    boolean isScan() {
        return pictureArea > 0.5 && glyphs.size() < 30;
    }

    @Override
    protected void showGlyph(Matrix rendering, PDFont font, int code, Vector displacement) {
        Matrix at = rendering.multiply(upright);
        // Recognized text behind a scan is invisible and may have wrong digits. Slanted text is a watermark.
        if (getGraphicsState().getTextState().getRenderingMode() == RenderingMode.NEITHER
                || Math.abs(at.getShearY()) > Math.abs(at.getScaleX()) / 10) {
            return;
        }
        String text = font.toUnicode(code);
        double width = Math.abs(displacement.getX() * at.getScaleX());
        double size = Math.abs(at.getScaleY());
        Glyph glyph = new Glyph(
                text == null || text.matches("[\\p{Co}\\x00\\ufffd]") ? UNKNOWN : text,
                at.getTranslateX(),
                -at.getTranslateY(),
                width,
                font instanceof PDType3Font ? Math.max(size, width) : size);
        if (!isDrawn(glyph)) {
            glyphs.add(glyph);
        }
    }

    /** Some programs make text bold by drawing it several times. */
    private boolean isDrawn(Glyph glyph) {
        for (int x = -1; x <= 1; x++) {
            for (int y = -1; y <= 1; y++) {
                if (drawn.contains(key(glyph, x, y))) {
                    return true;
                }
            }
        }
        drawn.add(key(glyph, 0, 0));
        return false;
    }

    private static String key(Glyph glyph, int x, int y) {
        return glyph.text + " " + (Math.round(glyph.x) + x) + " " + (Math.round(glyph.y) + y);
    }

    /** The operators of paths are in ISO 32000-1, 8.5. The library's own ones would load the classes for rendering. */
    @Override
    protected void processOperator(Operator operator, List<COSBase> operands) throws IOException {
        float[] n = new float[4];
        for (int i = 0; i < Math.min(n.length, operands.size()); i++) {
            n[i] = operands.get(i) instanceof COSNumber number ? number.floatValue() : 0;
        }
        switch (operator.getName()) {
            case "m" -> pen = point(n[0], n[1]);
            case "l" -> {
                path.add(box(pen, point(n[0], n[1])));
                pen = point(n[0], n[1]);
            }
            case "re" -> path.add(box(point(n[0], n[1]), point(n[0] + n[2], n[1] + n[3])));
            case "S", "s", "B", "B*", "b", "b*" -> paint(true);
            case "f", "F", "f*" -> paint(false);
            case "n" -> path.clear();
            default -> {
                countPicture(operator.getName(), operands);
                super.processOperator(operator, operands);
            }
        }
    }

    private void countPicture(String operator, List<COSBase> operands) {
        boolean named = operator.equals("Do")
                && !operands.isEmpty()
                && operands.get(0) instanceof COSName name
                && getResources().isImageXObject(name);
        if (named || operator.equals("BI")) {
            Rectangle2D picture = box(point(0, 0), point(1, 1));
            pictureArea += picture.getWidth() * picture.getHeight();
        }
    }

    private void paint(boolean stroked) {
        for (Rectangle2D box : path) {
            if (Math.min(box.getWidth(), box.getHeight()) < THIN) {
                rules.add(box);
            } else if (stroked) {
                rules.add(new Rectangle2D.Double(box.getX(), box.getMinY(), box.getWidth(), 0));
                rules.add(new Rectangle2D.Double(box.getX(), box.getMaxY(), box.getWidth(), 0));
                rules.add(new Rectangle2D.Double(box.getMinX(), box.getY(), 0, box.getHeight()));
                rules.add(new Rectangle2D.Double(box.getMaxX(), box.getY(), 0, box.getHeight()));
            }
        }
        path.clear();
    }

    private Point2D point(float x, float y) {
        Point2D onPage = getGraphicsState()
                .getCurrentTransformationMatrix()
                .multiply(upright)
                .transformPoint(x, y);
        return new Point2D.Double(onPage.getX(), -onPage.getY());
    }

    private static Rectangle2D box(Point2D corner, Point2D opposite) {
        Rectangle2D box = new Rectangle2D.Double();
        box.setFrameFromDiagonal(corner, opposite);
        return box;
    }
}
