package org.bandeng.knowledge.reader;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.encryption.InvalidPasswordException;
import org.apache.pdfbox.pdmodel.font.FontMappers;
import org.apache.pdfbox.pdmodel.interactive.form.PDAcroForm;
import org.bandeng.data.ValidationException;
import org.bandeng.knowledge.reader.DocumentText.Warning;
import org.bandeng.nlu.passage.LineShapes;
import org.jspecify.annotations.Nullable;

/** Reads the paragraphs and tables of a PDF file. It sets no limit to its memory, so the server calls {@link ReaderProcess}. */
final class PdfFile {

    private static final int MAX_PAGES = 100;

    /** Beyond this share of unknown signs, typing the text is less work than repairing it. */
    private static final double MAX_UNKNOWN = 0.5;

    private static final Pattern PAGE_NUMBER =
            Pattern.compile("[-—–第 ]*+[0-9]{1,3}+[-—–页 ]*+(?:[，,/共 ]++[0-9]{1,3}+[ 页]*+)?");

    private final Lines lines = new Lines();
    private final StringBuilder paragraph = new StringBuilder();
    private final Set<String> margins = new HashSet<>();
    private TableRows table = new TableRows(lines);
    private @Nullable PdfColumns columns;
    private int ruledColumns;

    private PdfFile() {}

    static DocumentText of(byte[] bytes) {
        try {
            FontMappers.set(new PdfFonts());
            try (PDDocument document = Loader.loadPDF(bytes)) {
                DocumentReader.require(document.getCurrentAccessPermission().canExtractContent(), "document-password");
                DocumentReader.require(document.getNumberOfPages() <= MAX_PAGES, "document-too-long");
                return new PdfFile().read(document);
            }
        } catch (ValidationException refused) {
            throw refused;
        } catch (InvalidPasswordException locked) {
            throw new ValidationException("document-password", "file");
        } catch (IOException | RuntimeException broken) {
            throw new ValidationException("document-damaged", "file");
        }
    }

    private DocumentText read(PDDocument document) throws IOException {
        boolean hasText = false;
        PdfLayers layers = new PdfLayers(document.getDocumentCatalog().getOCProperties());
        PdfPaints paints = new PdfPaints();
        List<Warning> warnings = new ArrayList<>();
        List<Integer> withoutText = new ArrayList<>();
        int number = 0;
        for (PDPage each : document.getPages()) {
            PdfPage page = new PdfPage(new PdfCanvas(each, layers, paints), each.getRotation());
            warnings.addAll(page.warnings(++number));
            if (page.lacksText()) {
                withoutText.add(number);
            }
            PdfGrid grid = new PdfGrid(page);
            hasText |= !page.lacksText()
                    && (!grid.loose().isEmpty() || !grid.tables().isEmpty());
            read(grid);
        }
        DocumentReader.require(hasText, "document-scan");
        endParagraph();
        endTable();
        String text = lines.text();
        long unknown =
                text.chars().filter(each -> each == Signs.UNKNOWN.charAt(0)).count();
        DocumentReader.require(unknown <= MAX_UNKNOWN * text.length(), "document-scan");
        warnings.addAll(0, missing(withoutText));
        // Without the null, the library would redraw the fields.
        PDAcroForm form = document.getDocumentCatalog().getAcroForm(null);
        if (form != null && form.hasXFA()) {
            warnings.add(Warning.FORM);
        }
        return new DocumentText(Signs.shown(text), warnings);
    }

    /** A single scanned page may hold the price that counts. Pages that follow each other share a warning. */
    private static List<Warning> missing(List<Integer> pages) {
        List<Warning> warnings = new ArrayList<>();
        for (int page : pages) {
            int first = pages.contains(page - 1)
                    ? warnings.remove(warnings.size() - 1).page()
                    : page;
            warnings.add(new Warning("no-text", first, first == page ? String.valueOf(page) : first + "–" + page));
        }
        return warnings;
    }

    private void read(PdfGrid page) {
        Deque<PdfGrid.Table> tables = new ArrayDeque<>(page.tables());
        List<PdfLine> text = withoutMargins(PdfLine.of(page.loose()));
        double right = text.stream().mapToDouble(PdfLine::right).max().orElse(0);
        double left = text.stream().mapToDouble(PdfLine::left).min().orElse(0);
        for (PdfLine line : text) {
            while (!tables.isEmpty() && tables.element().top() < line.y()) {
                add(tables.remove());
            }
            // The longest line of a short notice need not reach the margin.
            boolean full = line.right() > right - 1.5 * line.size() && right - left > 20 * line.size();
            add(line, full && line.cells().size() == 1);
        }
        tables.forEach(this::add);
        flushColumns();
    }

    /** Drops page numbers, and the first and last lines that an earlier page had at the same height. */
    private List<PdfLine> withoutMargins(List<PdfLine> page) {
        List<PdfLine> kept = new ArrayList<>();
        for (int i = 0; i < page.size(); i++) {
            PdfLine line = page.get(i);
            String text = line.text().replaceFirst("[0-9]+/[0-9]+$", "");
            boolean outer = i == 0 || i == page.size() - 1;
            if (!outer || (!PAGE_NUMBER.matcher(line.text()).matches() && margins.add(Math.round(line.y()) + text))) {
                kept.add(line);
            }
        }
        return kept;
    }

    /** A table goes on after a page break, with the same header. */
    private void add(PdfGrid.Table ruled) {
        endParagraph();
        int width = ruled.rows().get(0).size();
        if (width != ruledColumns) {
            endTable();
        }
        ruledColumns = width;
        ruled.rows().forEach(row -> table.add(row, false));
    }

    private void add(PdfLine line, boolean full) {
        if (PdfColumns.isHeader(line)) {
            endParagraph();
            endTable();
            columns = new PdfColumns(line);
            table.add(line.cells().stream().map(PdfLine::text).toList(), true);
        } else if (columns == null || !columns.add(line)) {
            endTable();
            String text = line.text();
            boolean digits = paragraph.toString().matches(".*[0-9]") && text.matches("[0-9].*");
            if (digits ? !LineShapes.continuesNumber(paragraph.toString(), text) : LineShapes.startsBlock(text)) {
                endParagraph();
            }
            paragraph.append(text);
            if (!full
                    || text.matches(".*[。！？；]")
                    || (paragraph.length() == text.length() && LineShapes.isTopic(text))) {
                endParagraph();
            }
        }
    }

    private void endParagraph() {
        lines.add(paragraph.toString());
        paragraph.setLength(0);
    }

    private void flushColumns() {
        if (columns != null) {
            columns.takeRows().forEach(row -> table.add(row, false));
        }
    }

    private void endTable() {
        flushColumns();
        table.end();
        table = new TableRows(lines);
        columns = null;
        ruledColumns = 0;
    }
}
