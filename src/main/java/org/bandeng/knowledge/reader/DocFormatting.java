package org.bandeng.knowledge.reader;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.poi.hwpf.HWPFDocument;
import org.apache.poi.hwpf.model.CHPX;
import org.apache.poi.hwpf.model.Colorref;
import org.apache.poi.hwpf.model.ComplexFileTable;
import org.apache.poi.hwpf.model.FileInformationBlock;
import org.apache.poi.hwpf.model.PAPBinTable;
import org.apache.poi.hwpf.model.PAPX;
import org.apache.poi.hwpf.model.StyleSheet;
import org.apache.poi.hwpf.model.TextPieceTable;
import org.apache.poi.hwpf.sprm.SprmBuffer;
import org.apache.poi.hwpf.sprm.SprmIterator;
import org.apache.poi.hwpf.sprm.SprmOperation;
import org.apache.poi.hwpf.usermodel.CharacterProperties;
import org.apache.poi.hwpf.usermodel.CharacterRun;
import org.apache.poi.hwpf.usermodel.Paragraph;
import org.apache.poi.util.LittleEndian;
import org.jsoup.nodes.Element;

/** Writes the formatting of a .doc file that can hide text as the properties of .docx (MS-DOC, 2.6 and 2.9.247). */
final class DocFormatting {

    private static final short RUN_SHADING = (short) 0xca71;
    private static final short OLD_RUN_SHADING = 0x4866;
    private static final short PARAGRAPH_SHADING = (short) 0xc64d;
    private static final short OLD_PARAGRAPH_SHADING = 0x442d;

    /** A paragraph's modifiers follow the number of its style. */
    private static final int STYLE_BYTES = 2;

    private static final int SHADING_BYTES = 10;
    private static final int OLD_SHADING_BYTES = 2;

    /** Solid, and the patterns from 75 to 90 %. */
    private static final Set<Integer> DENSE_PATTERNS = Set.of(1, 11, 12, 13);

    private static final List<String> HIGHLIGHTS = List.of(("none black blue cyan green magenta red yellow white"
                    + " darkBlue darkCyan darkGreen darkMagenta darkRed darkYellow darkGray lightGray")
            .split(" ", -1));

    private final StyleSheet styles;
    private final NavigableMap<Integer, CHPX> runs = new TreeMap<>();
    private final NavigableMap<Integer, PAPX> paragraphs = new TreeMap<>();
    private final NavigableMap<Integer, PAPX> storedParagraphs = new TreeMap<>();

    DocFormatting(HWPFDocument word) throws IOException {
        styles = word.getStyleSheet();
        word.getCharacterTable().getTextRuns().forEach(run -> runs.put(run.getStart(), run));
        word.getParagraphTable().getParagraphs().forEach(each -> paragraphs.put(each.getStart(), each));
        FileInformationBlock header = word.getFileInformationBlock();
        TextPieceTable pieces = new ComplexFileTable(word.getMainStream(), word.getTableStream(), header.getFcClx(), 0)
                .getTextPieceTable();
        new PAPBinTable(
                        word.getMainStream(),
                        word.getTableStream(),
                        word.getDataStream(),
                        header.getFcPlcfbtePapx(),
                        header.getLcbPlcfbtePapx(),
                        pieces)
                .getParagraphs()
                .forEach(each -> storedParagraphs.put(each.getStart(), each));
    }

    static Element set(Element properties, String name, Object value) {
        return properties.appendElement(name).attr("w:val", value.toString());
    }

    /** The library splits a paragraph at a page break, and may leave its parts without their style. The file still has it. */
    SprmBuffer modifiersOf(Paragraph paragraph) {
        return Stream.of(paragraph.text().endsWith("\f") ? storedParagraphs : paragraphs, storedParagraphs)
                .flatMap(all -> Stream.ofNullable(all.floorEntry(paragraph.getEndOffset() - 1)))
                .flatMap(found -> Stream.ofNullable(found.getValue().getSprmBuf()))
                .findFirst()
                .orElseGet(() -> new SprmBuffer(STYLE_BYTES));
    }

    short styleOf(Paragraph paragraph) {
        return LittleEndian.getShort(Arrays.copyOf(modifiersOf(paragraph).toByteArray(), STYLE_BYTES));
    }

    void describe(Paragraph paragraph, Element properties) {
        Stream.concat(
                        Stream.of(modifiersOf(paragraph).toByteArray()),
                        Stream.ofNullable(styles.getPAPX(styleOf(paragraph))))
                .flatMap(modifiers ->
                        shadings(modifiers, STYLE_BYTES, PARAGRAPH_SHADING, OLD_PARAGRAPH_SHADING).stream())
                .findFirst()
                .ifPresent(properties::appendChild);
    }

    void describe(CharacterRun run, Paragraph paragraph, Element properties) {
        CHPX modifiers =
                Objects.requireNonNull(runs.floorEntry(run.getStartOffset())).getValue();
        CharacterProperties all = modifiers.getCharacterProperties(styles, styleOf(paragraph));
        set(properties, "w:vanish", all.isFVanish() || all.isFRMarkDel());
        set(properties, "w:strike", all.isFStrike() || all.isFDStrike());
        set(properties, "w:sz", all.getHps());
        set(
                properties,
                "w:color",
                all.getCv().isEmpty()
                        ? paletteColour(all.getIco())
                        : colour(all.getCv().getValue()));
        if (all.getIcoHighlight() > 0 && all.getIcoHighlight() < HIGHLIGHTS.size()) {
            set(properties, "w:highlight", HIGHLIGHTS.get(all.getIcoHighlight()));
        }
        if (all.getIss() == 1) {
            set(properties, "w:vertAlign", "superscript");
        }
        shadings(modifiers.getGrpprl(), 0, RUN_SHADING, OLD_RUN_SHADING).forEach(properties::appendChild);
    }

    /**
     * Reads the shading of a run or a paragraph, or those of a row's cells. The library skips some, and takes the automatic colour
     * for black.
     *
     * @param old the modifier of Word 97, which counts only without the other
     */
    static List<Element> shadings(byte[] modifiers, int from, short modifier, short old) {
        List<Element> found = List.of();
        for (SprmIterator all = new SprmIterator(modifiers, from); all.hasNext(); ) {
            SprmOperation next = all.next();
            byte[] bytes = next.toByteArray();
            short code = LittleEndian.getShort(bytes, 0);
            if (code == modifier || (code == old && found.isEmpty())) {
                int size = code == old ? OLD_SHADING_BYTES : SHADING_BYTES;
                // The code is followed by a length, unless the size is fixed.
                found = IntStream.iterate(bytes.length == 4 ? 2 : 3, at -> at + size <= bytes.length, at -> at + size)
                        .mapToObj(
                                at -> code == old ? oldShading(LittleEndian.getUShort(bytes, at)) : shading(bytes, at))
                        .toList();
            }
        }
        return found;
    }

    private static Element shading(byte[] bytes, int at) {
        return shading(
                colour(LittleEndian.getInt(bytes, at)),
                colour(LittleEndian.getInt(bytes, at + 4)),
                LittleEndian.getUShort(bytes, at + 8));
    }

    private static Element oldShading(int bits) {
        return shading(paletteColour(bits & 0x1f), paletteColour((bits >> 5) & 0x1f), bits >> 10);
    }

    private static Element shading(String colour, String fill, int pattern) {
        return new Element("w:shd")
                .attr("w:val", DENSE_PATTERNS.contains(pattern) ? "solid" : "clear")
                .attr("w:color", colour)
                .attr("w:fill", fill);
    }

    private static String paletteColour(int index) {
        return index < 1 || index >= HIGHLIGHTS.size()
                ? "auto"
                : colour(Colorref.valueOfIco(index).getValue());
    }

    /** Red is the lowest byte, and the highest one is set for the automatic colour. */
    private static String colour(int stored) {
        return stored >>> 24 == 0 ? "%06x".formatted(Integer.reverseBytes(stored) >>> 8) : "auto";
    }
}
