package org.bandeng.knowledge.reader;

import java.awt.Shape;
import java.awt.geom.AffineTransform;
import java.awt.geom.Rectangle2D;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.pdfbox.pdmodel.graphics.blend.BlendMode;
import org.apache.pdfbox.util.Matrix;
import org.bandeng.knowledge.reader.PdfFieldValue.Kind;
import org.bandeng.knowledge.reader.PdfPaints.Colour;

/**
 * Something that was filled in on a PDF page. The file has both a value and a drawing of it, which may be missing or outdated.
 *
 * @param drawn the characters of the drawing
 * @param marksBelow how many marks were painted up to its end
 */
record PdfField(PdfFieldValue value, Shape area, List<PdfCharacter> drawn, int marksBelow) {

    private static final double POINTS = 10;

    /**
     * Returns the characters that belong in the page's text.
     *
     * @param upright turns and mirrors the page so that its text is level; it is its own inverse
     */
    List<PdfCharacter> characters(Matrix upright) {
        if (value.kind() == Kind.STAMP) {
            return List.of();
        }
        if (value.text().isEmpty()) {
            return value.kind() == Kind.GRAPHIC ? List.of() : drawn;
        }
        boolean readable = value.kind() != Kind.GRAPHIC
                && !drawnText().isBlank()
                && !drawnText().contains(Signs.UNKNOWN);
        return readable ? drawn : List.of(storedValue(upright));
    }

    Rectangle2D bounds(Matrix upright) {
        return upright.createAffineTransform().createTransformedShape(area).getBounds2D();
    }

    /** Returns the words that staff must check; empty if there is no doubt. */
    String doubt() {
        boolean agrees = drawnText().replace(" ", "").equals(value.text().replace(" ", ""));
        if (value.kind() == Kind.TEXT && agrees) {
            return "";
        }
        return value.text().isEmpty() ? drawnText() : value.text();
    }

    private String drawnText() {
        return Lines.clean(drawn.stream().map(PdfCharacter::text).collect(Collectors.joining()));
    }

    /** The whole value is one wide character, so it needs no font and no line breaks. */
    private PdfCharacter storedValue(Matrix upright) {
        Rectangle2D room = bounds(upright);
        Matrix box = new Matrix(new AffineTransform(
                        room.getWidth(), 0, 0, -POINTS, room.getX(), room.getCenterY() + POINTS / 3))
                .multiply(upright);
        PdfMark ink =
                new PdfMark(area, area.getBounds2D(), List.of(), Colour.of(Legibility.BLACK), 1, BlendMode.NORMAL);
        return new PdfCharacter(value.text(), box, POINTS, List.of(ink), marksBelow);
    }
}
