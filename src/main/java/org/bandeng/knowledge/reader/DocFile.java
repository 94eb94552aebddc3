package org.bandeng.knowledge.reader;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;
import org.apache.poi.hwpf.HWPFDocument;
import org.apache.poi.hwpf.model.FibBase;
import org.apache.poi.hwpf.usermodel.CharacterRun;
import org.apache.poi.hwpf.usermodel.Paragraph;
import org.apache.poi.hwpf.usermodel.Range;
import org.apache.poi.poifs.filesystem.POIFSFileSystem;
import org.bandeng.data.ValidationException;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;

/**
 * Reads a .doc file of Word 97 to 2003 or WPS (MS-DOC). It is rewritten in the markup of .docx, so that the same rules find its
 * hidden text, numbers and tables. It sets no limit to its memory, so the server calls {@link ReaderProcess}.
 */
final class DocFile {

    /** A flat drawing, such as the red line below a letterhead, covers nothing. In twips. */
    private static final int THICK = 80;

    /** The styles 1 to 9 are the headings in every language. */
    private static final int LAST_HEADING = 9;

    private static final int WORD_95 = 105;

    private static final char FIELD_START = 0x13;
    private static final char FIELD_RESULT = 0x14;
    private static final char FIELD_END = 0x15;
    private static final String CELL_END = "\u0007";

    /** Each control character stands alone. */
    private static final Pattern PIECE = Pattern.compile("[\\x00-\\x1f]|[^\\x00-\\x1f]+");

    private final HWPFDocument word;
    private final DocFormatting formatting;
    private final DocNumbering numbering;
    private final Element body = Jsoup.parse("", "", Parser.xmlParser()).appendElement("w:body");
    private final Deque<DocTable> tables = new ArrayDeque<>();

    /** For each open field, whether its result has begun. What stands before is an instruction, such as a link's address. */
    private final Deque<Boolean> fields = new ArrayDeque<>();

    private DocFile(HWPFDocument word) throws IOException {
        this.word = word;
        this.formatting = new DocFormatting(word);
        this.numbering = new DocNumbering(word.getListTables());
    }

    static DocumentText of(byte[] bytes) {
        try (POIFSFileSystem container = new POIFSFileSystem(new ByteArrayInputStream(bytes))) {
            DocumentReader.require(!container.getRoot().hasEntry("EncryptedPackage"), "document-password");
            DocumentReader.require(container.getRoot().hasEntry("WordDocument"), "document-format");
            requireReadable(container);
            return withOrWithoutFormatting(new HWPFDocument(container));
        } catch (ValidationException refused) {
            throw refused;
        } catch (IOException | RuntimeException broken) {
            throw new ValidationException("document-damaged", "file");
        }
    }

    /** The library may take a locked file or one of Word 95 for a damaged one (MS-DOC, 2.5.2). */
    private static void requireReadable(POIFSFileSystem container) throws IOException {
        try (InputStream in = container.createDocumentInputStream("WordDocument")) {
            FibBase header = new FibBase(in.readNBytes(FibBase.getSize()), 0);
            DocumentReader.require(!header.isFEncrypted(), "document-password");
            DocumentReader.require(header.getNFib() > WORD_95, "document-old-word");
        }
    }

    private static DocumentText withOrWithoutFormatting(HWPFDocument word) {
        try {
            return new DocFile(word).read();
        } catch (ValidationException refused) {
            throw refused;
        } catch (IOException | RuntimeException unreadableFormatting) {
            return DocPlainText.of(word);
        }
    }

    private DocumentText read() {
        add(word.getRange());
        add(word.getMainTextboxRange());
        boolean shapes = word.getOfficeDrawingsMain().getOfficeDrawings().stream()
                .anyMatch(shape -> shape.getRectangleBottom() - shape.getRectangleTop() > THICK
                        && shape.getRectangleRight() - shape.getRectangleLeft() > THICK);
        if (shapes) {
            body.appendElement("wp:anchor");
        }
        return WordFile.convert(new WordFormatting(body.shallowClone()), new WordNumbering(numbering.markup()), body)
                .text();
    }

    private void add(Range range) {
        int count = range.getEndOffset() > range.getStartOffset() ? range.numParagraphs() : 0;
        for (int i = 0; i < count; i++) {
            Paragraph paragraph = range.getParagraph(i);
            nest(paragraph.isInTable() ? Math.max(1, paragraph.getTableLevel()) : 0);
            DocTable table = tables.peek();
            if (table == null) {
                add(paragraph, body);
            } else if (paragraph.isTableRowEnd()) {
                table.endRow(formatting.modifiersOf(paragraph));
            } else {
                add(paragraph, table.cell());
                if (paragraph.text().endsWith(CELL_END) || paragraph.isEmbeddedCellMark()) {
                    table.endCell();
                }
            }
        }
        nest(0);
        fields.clear();
    }

    private void nest(int depth) {
        while (tables.size() > depth) {
            tables.pop().end();
        }
        while (tables.size() < depth) {
            tables.push(new DocTable(tables.isEmpty() ? body : tables.element().cell()));
        }
    }

    private void add(Paragraph paragraph, Element parent) {
        Element markup = parent.appendElement("w:p");
        Element properties = markup.appendElement("w:pPr");
        int style = formatting.styleOf(paragraph);
        if (style >= 1 && style <= LAST_HEADING) {
            DocFormatting.set(properties, "w:pStyle", "heading" + style);
        }
        numbering.describe(paragraph, properties);
        formatting.describe(paragraph, properties);
        for (int i = 0; i < paragraph.numCharacterRuns(); i++) {
            CharacterRun run = paragraph.getCharacterRun(i);
            Element written = markup.appendElement("w:r");
            formatting.describe(run, paragraph, written.appendElement("w:rPr"));
            PIECE.matcher(run.text()).results().forEach(piece -> add(piece.group(), run, written));
        }
    }

    private void add(String piece, CharacterRun run, Element written) {
        char first = piece.charAt(0);
        if (first == FIELD_START) {
            fields.push(false);
        } else if (first == FIELD_RESULT || first == FIELD_END) {
            if (fields.poll() != null && first == FIELD_RESULT) {
                fields.push(true);
            }
        } else if (!fields.contains(false)) {
            addShown(piece, run, written);
        } else if (piece.contains("FORMDROPDOWN") || piece.contains("FORMCHECKBOX")) {
            written.appendElement("w:ddList");
        }
    }

    private static void addShown(String piece, CharacterRun run, Element written) {
        switch (piece) {
            case "\t" -> written.appendElement("w:tab");
            case "\u000b", "\f", "\u000e" -> written.appendElement("w:br");
            case "\u001e" -> written.appendElement("w:noBreakHyphen");
            // The library fills up a sector with zeros if a download has lost its end.
            case "\0" -> written.appendElement("w:t").appendText(Signs.UNKNOWN);
            case "\u0002" -> written.appendElement("w:footnoteReference");
            default -> {
                if (run.isSymbol()) {
                    written.appendElement("w:sym").attr("w:char", Integer.toHexString(run.getSymbolCharacter()));
                } else if (piece.charAt(0) >= ' ') {
                    // Several symbols in a row are stored as brackets.
                    written.appendElement("w:t")
                            .appendText(run.isSpecialCharacter() ? piece.replace("(", Signs.UNKNOWN) : piece);
                }
            }
        }
    }
}
