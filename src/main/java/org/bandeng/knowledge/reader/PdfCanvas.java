package org.bandeng.knowledge.reader;

import java.awt.Shape;
import java.awt.geom.AffineTransform;
import java.awt.geom.GeneralPath;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import org.apache.pdfbox.contentstream.operator.Operator;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.pdmodel.font.PDType3Font;
import org.apache.pdfbox.pdmodel.graphics.blend.BlendMode;
import org.apache.pdfbox.pdmodel.graphics.form.PDFormXObject;
import org.apache.pdfbox.pdmodel.graphics.form.PDTransparencyGroup;
import org.apache.pdfbox.pdmodel.graphics.image.PDImage;
import org.apache.pdfbox.pdmodel.graphics.state.PDGraphicsState;
import org.apache.pdfbox.pdmodel.graphics.state.PDTextState;
import org.apache.pdfbox.pdmodel.graphics.state.RenderingMode;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotation;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotationLink;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotationPopup;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotationStrikeout;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotationWidget;
import org.apache.pdfbox.util.Matrix;
import org.apache.pdfbox.util.Vector;
import org.bandeng.knowledge.reader.PdfPaints.Colour;
import org.bandeng.knowledge.reader.PdfPaints.Paint;
import org.jspecify.annotations.Nullable;

/** Records what a PDF page and its annotations paint, in order and in the page's own coordinates. */
final class PdfCanvas extends PdfPathEngine {

    /** A map may have more than the heap holds. */
    private static final int MAX_MARKS = 30_000;

    private static final Rectangle2D UNIT = new Rectangle2D.Double(0, 0, 1, 1);
    private static final Paint UNKNOWN = point -> Colour.UNKNOWN;

    private final PdfLayers layers;
    private final PdfPaints paints;
    private final List<PdfCharacter> characters = new ArrayList<>();
    private final List<PdfCharacter> annotationCharacters = new ArrayList<>();
    private final List<PdfField> fields = new ArrayList<>();
    private final List<PdfMark> marks = new ArrayList<>();
    private final List<Rectangle2D> rules = new ArrayList<>();

    /** Whether each open sequence of marked content is shown. */
    private final Deque<Boolean> shown = new ArrayDeque<>();

    private boolean textClips;
    private double groupAlpha = 1;
    private BlendMode groupBlend = BlendMode.NORMAL;
    private @Nullable PDAnnotation annotation;
    private double pictureArea;
    private boolean complete = true;

    PdfCanvas(PDPage page, PdfLayers layers, PdfPaints paints) throws IOException {
        super(page);
        this.layers = layers;
        this.paints = paints;
        processPage(page);
        shown.clear();
        try {
            List<PDAnnotation> annotations = new ArrayList<>(page.getAnnotations());
            annotations.sort(Comparator.comparing(PdfCanvas::isRedaction));
            for (PDAnnotation each : annotations) {
                showAnnotation(each);
            }
        } catch (IOException | RuntimeException damaged) {
            complete = false;
        }
    }

    List<PdfCharacter> characters() {
        return characters;
    }

    List<PdfField> fields() {
        return fields;
    }

    List<PdfMark> marks() {
        return marks;
    }

    List<Rectangle2D> rules() {
        return rules;
    }

    boolean isMostlyPictures() {
        return pictureArea
                > getPage().getCropBox().getWidth() * getPage().getCropBox().getHeight() / 2;
    }

    /** Whether all that the page paints was recorded. */
    boolean isComplete() {
        return complete;
    }

    @Override
    protected void showGlyph(Matrix rendering, PDFont font, int code, Vector displacement) {
        if (shown.contains(false)) {
            return;
        }
        float advance = displacement.getX() == 0 ? 0.01f : displacement.getX();
        float height = 1;
        if (font instanceof PDType3Font) {
            // Its size says little, and it may be drawn upside down under a matrix that turns it back.
            height = Math.max(1, advance)
                    * (float) Math.signum(rendering.createAffineTransform().getDeterminant());
        }
        Matrix box = Matrix.getScaleInstance(advance, height).multiply(rendering);
        List<PdfMark> inks = inks(box.createAffineTransform().createTransformedShape(UNIT));
        String text = getGraphicsState().getTextState().getFont() == null ? Signs.UNKNOWN : PdfFonts.decode(font, code);
        double size = Math.min(
                Math.hypot(rendering.getShearX(), rendering.getScaleY()),
                2 * Math.hypot(rendering.getScaleX(), rendering.getShearY()));
        (annotation == null ? characters : annotationCharacters)
                .add(new PdfCharacter(
                        text, box, size * Math.abs(height) * getPage().getUserUnit(), inks, marks.size()));
        if (isBlock(text)) {
            marks.addAll(inks);
        }
    }

    /** Black squares that are typed over text are a box too. */
    private static boolean isBlock(String text) {
        return text.length() == 1 && "█▇▉■".contains(text);
    }

    private List<PdfMark> inks(Shape box) {
        RenderingMode mode = getGraphicsState().getTextState().getRenderingMode();
        List<PdfMark> inks = new ArrayList<>();
        if (mode.isFill()) {
            inks.add(mark(box, colour(false), false));
        }
        if (mode.isStroke()) {
            inks.add(mark(box, colour(true), true));
        }
        if (mode.isClip()) {
            inks.add(mark(box, UNKNOWN, false));
            textClips = true;
        }
        return inks;
    }

    /** What is painted through the outlines of text covers nothing. */
    @Override
    public void endText() {
        if (textClips) {
            getGraphicsState().intersectClippingPath(new GeneralPath(UNIT));
        }
        textClips = false;
    }

    @Override
    void paint(Shape area, boolean stroked) {
        add(mark(area, colour(stroked), stroked));
    }

    /** The edges of a box on top of text make no cell. */
    @Override
    void addRules(List<Rectangle2D> lines, Shape filled) {
        if (lines.isEmpty() || shown.contains(false)) {
            return;
        }
        Rectangle2D bounds = filled.getBounds2D();
        boolean onText = Math.min(bounds.getWidth(), bounds.getHeight()) >= 2 * THIN
                && characters.stream()
                        .map(PdfCharacter::centre)
                        .anyMatch(at -> bounds.contains(at) && filled.contains(at));
        if (!onText && (annotation == null || annotation instanceof PDAnnotationStrikeout)) {
            rules.addAll(lines);
        }
    }

    @Override
    public void drawImage(PDImage picture) {
        if (isShown(picture.getCOSObject())) {
            AffineTransform toPage =
                    getGraphicsState().getCurrentTransformationMatrix().createAffineTransform();
            pictureArea += annotation == null ? Math.abs(toPage.getDeterminant()) : 0;
            add(mark(toPage.createTransformedShape(UNIT), paints.of(picture, toPage, colour(false)), false));
        }
    }

    @Override
    public void shadingFill(COSName name) throws IOException {
        Paint paint =
                PdfPaints.of(getResources().getShading(name), getGraphicsState().getCurrentTransformationMatrix());
        List<Path2D> clips = getGraphicsState().getCurrentClippingPaths();
        add(mark(clips.get(clips.size() - 1), paint, false));
    }

    @Override
    public void showForm(PDFormXObject form) throws IOException {
        if (isShown(form.getCOSObject())) {
            super.showForm(form);
        }
    }

    /** The library resets the transparency within a group, so each of its marks takes over the group's. */
    @Override
    public void showTransparencyGroup(PDTransparencyGroup group) throws IOException {
        if (!isShown(group.getCOSObject())) {
            return;
        }
        double outerAlpha = groupAlpha;
        BlendMode outerBlend = groupBlend;
        groupAlpha = alpha(false);
        groupBlend = blend();
        try {
            super.showTransparencyGroup(group);
        } finally {
            groupAlpha = outerAlpha;
            groupBlend = outerBlend;
        }
    }

    @Override
    public void showAnnotation(PDAnnotation next) throws IOException {
        if (next.isHidden() || next.isNoView() || next.getRectangle() == null || !isShown(next.getCOSObject())) {
            return;
        }
        annotation = next;
        // The page's content may end with its matrix, clip or transparency still in force.
        restoreGraphicsStack(
                new ArrayDeque<>(List.of(new PDGraphicsState(getPage().getCropBox()))));
        Shape area = next.getRectangle().toGeneralPath();
        annotationCharacters.clear();
        draw(next, area);
        PdfFieldValue value = PdfFieldValue.of(next.getCOSObject());
        if (value.kind() != PdfFieldValue.Kind.NONE && !area.getBounds2D().isEmpty()) {
            fields.add(new PdfField(value, area, List.copyOf(annotationCharacters), marks.size()));
        }
    }

    private static boolean isRedaction(PDAnnotation next) {
        return "Redact".equals(next.getSubtype());
    }

    private void draw(PDAnnotation next, Shape area) throws IOException {
        if (isRedaction(next)) {
            // Its author has marked the text for removal, and has not applied the mark.
            paint(area, false);
        } else if (next.getNormalAppearanceStream() != null) {
            super.showAnnotation(next);
        } else if (!(next instanceof PDAnnotationLink || next instanceof PDAnnotationPopup)) {
            // Only its box is drawn, because the library's font has no Chinese characters.
            String words = next.getContents();
            next.setContents("");
            next.constructAppearances();
            next.setContents(words);
            if (next.getNormalAppearanceStream() == null && !isTransparentField(next)) {
                add(mark(area, UNKNOWN, false));
            }
            super.showAnnotation(next);
        }
    }

    private static boolean isTransparentField(PDAnnotation next) {
        return next instanceof PDAnnotationWidget field
                && (field.getAppearanceCharacteristics() == null
                        || field.getAppearanceCharacteristics().getBackground() == null);
    }

    /** The library skips a sequence whose properties are missing, but not its end. So the sequences are counted here. */
    @Override
    protected void processOperator(Operator operator, List<COSBase> operands) throws IOException {
        switch (operator.getName()) {
            case "BMC", "BDC" -> shown.push(layers.shows(layerIn(operands)));
            case "EMC" -> shown.pollFirst();
            case "Tf" -> chooseFont(operator, operands);
            default -> super.processOperator(operator, operands);
        }
    }

    /** Without a font, the library places the signs with one of its own, and they are recorded as unknown. */
    private void chooseFont(Operator operator, List<COSBase> operands) {
        try {
            super.processOperator(operator, operands);
        } catch (IOException | RuntimeException unsupported) {
            getGraphicsState().getTextState().setFont(null);
        }
    }

    @Override
    protected void showText(byte[] codes) throws IOException {
        try {
            super.showText(codes);
        } catch (IOException | RuntimeException unsupported) {
            PDTextState state = getGraphicsState().getTextState();
            PDFont font = state.getFont();
            state.setFont(null);
            super.showText(codes);
            state.setFont(font);
        }
    }

    private @Nullable COSBase layerIn(List<COSBase> operands) {
        if (operands.size() < 2 || !COSName.OC.equals(operands.get(0))) {
            return null;
        }
        COSDictionary named = getResources().getCOSObject().getCOSDictionary(COSName.PROPERTIES);
        return named != null && operands.get(1) instanceof COSName name
                ? named.getDictionaryObject(name)
                : operands.get(1);
    }

    @Override
    protected void operatorException(Operator operator, List<COSBase> operands, IOException failure)
            throws IOException {
        if (operator.getName().startsWith("T")) {
            super.operatorException(operator, operands, failure);
        } else {
            // One Q too many is common and harmless.
            complete &= operator.getName().equals("Q");
        }
    }

    private boolean isShown(COSDictionary object) {
        return !shown.contains(false) && layers.shows(object.getDictionaryObject(COSName.OC));
    }

    private void add(PdfMark mark) {
        if (marks.size() >= MAX_MARKS) {
            complete = false;
        } else if (!shown.contains(false)) {
            marks.add(mark);
        }
    }

    private PdfMark mark(Shape area, Paint paint, boolean stroked) {
        List<Path2D> clips = List.copyOf(getGraphicsState().getCurrentClippingPaths());
        return new PdfMark(area, area.getBounds2D(), clips, paint, alpha(stroked), blend());
    }

    private Paint colour(boolean stroked) {
        PDGraphicsState state = getGraphicsState();
        return PdfPaints.of(stroked ? state.getStrokingColor() : state.getNonStrokingColor(), getInitialMatrix());
    }

    private double alpha(boolean stroked) {
        PDGraphicsState state = getGraphicsState();
        double own = stroked ? state.getAlphaConstant() : state.getNonStrokeAlphaConstant();
        return state.getSoftMask() == null ? groupAlpha * own : Double.NaN;
    }

    private BlendMode blend() {
        BlendMode own = getGraphicsState().getBlendMode();
        return BlendMode.NORMAL.equals(own) ? groupBlend : own;
    }
}
