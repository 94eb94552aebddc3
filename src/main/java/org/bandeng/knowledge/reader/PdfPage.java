package org.bandeng.knowledge.reader;

import java.awt.geom.AffineTransform;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pdfbox.util.Matrix;
import org.bandeng.knowledge.reader.DocumentText.Warning;

/** The characters and the straight lines that a PDF page shows. Lengths are in points, and y grows downwards. */
final class PdfPage {

    /** A page number, or the letters at the sides of a round seal, may lie across the text. */
    private static final int MAX_STRAY_CHARACTERS = 3;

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
    private final List<Rectangle2D> rules;
    private final Set<String> drawn = new HashSet<>();
    private final List<Glyph> hidden = new ArrayList<>();
    private final List<Glyph> doubtful = new ArrayList<>();
    private final StringBuilder turned = new StringBuilder();
    private final List<String> doubtfulValues = new ArrayList<>();
    private final PdfCanvas canvas;
    private final boolean lacksText;

    PdfPage(PdfCanvas canvas, int rotation) {
        this.canvas = canvas;
        // A wide table is often turned on its page.
        Matrix upright = IntStream.range(0, 4)
                .mapToObj(turns -> new Matrix(AffineTransform.getQuadrantRotateInstance(turns - rotation / 90))
                        .multiply(Matrix.getScaleInstance(1, -1)))
                .max(Comparator.comparingLong(turn -> canvas.characters().stream()
                        .filter(each -> isLevel(each.box().multiply(turn)))
                        .count()))
                .orElseThrow();
        rules = canvas.rules().stream()
                .map(rule -> upright.createAffineTransform()
                        .createTransformedShape(rule)
                        .getBounds2D())
                .toList();
        canvas.characters().forEach(each -> add(each, each.box().multiply(upright)));
        lacksText = showsNoText();
        List<Glyph> printed = List.copyOf(glyphs);
        canvas.fields().forEach(field -> fillIn(field, upright, printed));
        glyphs.addAll(gaps());
    }

    /** Returns the characters that are not struck out. */
    List<Glyph> glyphs() {
        return glyphs.stream()
                .filter(glyph -> rules.stream()
                        .noneMatch(rule -> rule.getHeight() < PdfPathEngine.THIN
                                && rule.getMinX() < glyph.centreX()
                                && rule.getMaxX() > glyph.centreX()
                                && Math.abs(rule.getCenterY() - glyph.centreY()) < glyph.size / 6))
                .toList();
    }

    List<Rectangle2D> rules() {
        return rules;
    }

    /** A scanner's app may add a line with its name. Recognized text behind a scan is hidden, and may have wrong digits. */
    private boolean isScan() {
        return canvas.isMostlyPictures() && drawn.size() < 30;
    }

    /** Whether it shows something, but no text beside its number: a scan, a drawing, or letters that were turned into curves. */
    boolean lacksText() {
        return lacksText;
    }

    private boolean showsNoText() {
        return isScan()
                || (glyphs.stream().noneMatch(glyph -> glyph.text.matches("[\\p{L}" + Signs.UNKNOWN + "&&[^第共页]].*"))
                        && canvas.marks().stream().anyMatch(mark -> !mark.isBlank()));
    }

    List<Warning> warnings(int number) {
        List<Warning> warnings = new ArrayList<>();
        if (!lacksText() && (!canvas.isComplete() || (canvas.isMostlyPictures() && !hidden.isEmpty()))) {
            warnings.add(new Warning("page", number, ""));
        }
        String words = PdfLine.of(doubtful).stream().map(PdfLine::text).collect(Collectors.joining(" "));
        if (words.codePoints().anyMatch(Character::isLetterOrDigit)) {
            warnings.add(new Warning("page-words", number, words));
        }
        if (turned.codePoints().filter(Character::isLetterOrDigit).count() > MAX_STRAY_CHARACTERS) {
            warnings.add(new Warning("page-turned", number, turned.toString()));
        }
        String filled = String.join(" ", doubtfulValues);
        if (!filled.isBlank()) {
            warnings.add(new Warning("page-filled", number, filled));
        }
        String signs =
                Signs.placesIn(PdfLine.of(glyphs()).stream().map(PdfLine::text).collect(Collectors.joining("\n")));
        if (!signs.isEmpty()) {
            warnings.add(new Warning("page-signs", number, signs));
        }
        return warnings;
    }

    /** Slanted text is a watermark. */
    private static boolean isLevel(Matrix box) {
        return Math.abs(box.getShearY()) <= box.getScaleX() / 10;
    }

    private static boolean isTurned(Matrix box) {
        return IntStream.range(1, 4)
                .anyMatch(turns -> isLevel(box.multiply(new Matrix(AffineTransform.getQuadrantRotateInstance(turns)))));
    }

    private void add(PdfCharacter character, Matrix box) {
        if (!isLevel(box)) {
            if (isTurned(box) && character.legibilityAmong(canvas.marks()) == Legibility.LEGIBLE) {
                turned.append(character.text());
            }
            return;
        }
        Glyph glyph = new Glyph(
                character.text(), box.getTranslateX(), box.getTranslateY(), box.getScaleX(), Math.abs(box.getScaleY()));
        Legibility legibility = character.legibilityAmong(canvas.marks());
        if (legibility == Legibility.HIDDEN) {
            if (character.leavesGap() && !glyph.text.isBlank()) {
                hidden.add(glyph);
            }
        } else if (!isDrawn(glyph)) {
            glyphs.add(glyph);
            if (legibility == Legibility.DOUBTFUL) {
                doubtful.add(glyph);
            }
        }
    }

    /** Puts a value in the place of the printed blank. One that does not fit there is named for checking. */
    private void fillIn(PdfField field, Matrix upright, List<Glyph> printed) {
        Rectangle2D room = field.bounds(upright);
        List<PdfCharacter> characters = field.characters(upright);
        int first = glyphs.size();
        characters.forEach(each -> add(each, each.box().multiply(upright)));
        List<Glyph> value = glyphs.subList(first, glyphs.size());
        boolean fits = value.size() == characters.size() && alignWithLabel(value, room, printed);
        doubtfulValues.add(
                fits || field.value().text().isEmpty()
                        ? field.doubt()
                        : field.value().text());
        if (!value.isEmpty()) {
            glyphs.subList(0, first)
                    .removeIf(
                            glyph -> isBlankToFill(glyph) && room.intersects(glyph.x, glyph.centreY(), glyph.width, 1));
        }
    }

    /** A field is drawn by hand, and seldom on its label's baseline. Returns false if value and printed text may get mixed. */
    private static boolean alignWithLabel(List<Glyph> value, Rectangle2D room, List<Glyph> printed) {
        List<Glyph> beside = printed.stream()
                .filter(glyph -> !isBlankToFill(glyph) && glyph.y > room.getMinY() && glyph.centreY() < room.getMaxY())
                .toList();
        if (PdfLine.of(value).size() != 1) {
            return beside.isEmpty();
        }
        Glyph start = value.get(0);
        beside.stream()
                .min(Comparator.comparingDouble(label -> Math.abs(label.centreY() - start.centreY())))
                .ifPresent(label ->
                        value.replaceAll(each -> new Glyph(each.text, each.x, label.y, each.width, each.size)));
        return beside.stream().noneMatch(glyph -> room.contains(glyph.centreX(), glyph.centreY()));
    }

    private static boolean isBlankToFill(Glyph glyph) {
        return glyph.text.isBlank() || "_＿□☐".contains(glyph.text);
    }

    /** Hidden words leave no gap if a correction is written on top of them. */
    private List<Glyph> gaps() {
        return PdfLine.of(hidden).stream()
                .flatMap(line -> line.cells().stream())
                .filter(words -> glyphs.stream()
                        .noneMatch(other -> other.centreX() > words.left()
                                && other.centreX() < words.right()
                                && Math.abs(other.y - words.y()) < words.size() * 0.7
                                && !other.text.isBlank()))
                .flatMap(words -> words.glyphs().stream())
                .map(glyph -> new Glyph(Lines.GAP, glyph.x, glyph.y, glyph.width, glyph.size))
                .toList();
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
}
