package org.bandeng.spreadsheet;

import com.fasterxml.aalto.UncheckedStreamException;
import com.fasterxml.aalto.stax.InputFactoryImpl;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.io.input.ProxyInputStream;
import org.apache.poi.ss.util.CellRangeAddress;
import org.bandeng.spreadsheet.UnreadableSpreadsheetException.Reason;

/**
 * A first pass over all parts of an .xlsx workbook. It counts what the library will keep in memory, because the library has no
 * limits. It also collects the merged cells and hidden columns, which the library does not report.
 */
final class XlsxScan {

    static final String RELATIONSHIPS = "xl/_rels/workbook.xml.rels";

    /** Bounds the time. The declared sizes may be wrong, so the unpacked bytes are counted. */
    static final long MAX_UNPACKED_BYTES = 120_000_000;

    /** The library holds a whole row, shared string or other piece of XML. A row of 16,384 coloured cells takes a fifth of this. */
    private static final long MAX_PIECE_BYTES = 2_000_000;

    private static final int MAX_DEPTH = 100;

    /** The last column is XFD. The library makes a list as long as a cell's reference says. */
    private static final int MAX_COLUMN_LETTERS = 3;

    private static final int STRING_BYTES = 50;

    /** A style, a format, a merged range or another entry of the library's lists. */
    private static final int ENTRY_BYTES = 100;

    private final MemoryBudget budget;
    private final Map<String, String> targets = new HashMap<>();
    private final Map<String, List<CellRangeAddress>> merged = new HashMap<>();
    private final Map<String, List<CellRangeAddress>> hiddenColumns = new HashMap<>();
    private long unpacked;
    private long limit;
    private int depth;
    private int values;

    /** The depth of the open row or shared string; 0 outside them. */
    private int pieceDepth;

    private boolean keepsText;

    XlsxScan(ZipFile zip, MemoryBudget budget) throws IOException {
        this.budget = budget;
        for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
            try (InputStream part = counted(zip.getInputStream(entry))) {
                scan(entry.getName(), part);
                limit = MAX_UNPACKED_BYTES;
                part.transferTo(OutputStream.nullOutputStream());
            }
        }
    }

    /** Returns the merged cells of the sheet with this relationship id. */
    List<CellRangeAddress> mergedIn(String sheetId) {
        return merged.getOrDefault(partOf(sheetId), List.of());
    }

    List<CellRangeAddress> hiddenColumnsIn(String sheetId) {
        return hiddenColumns.getOrDefault(partOf(sheetId), List.of());
    }

    private String partOf(String sheetId) {
        return URI.create("/xl/")
                .resolve(Objects.requireNonNull(targets.get(sheetId)))
                .getPath()
                .substring(1);
    }

    private InputStream counted(InputStream part) {
        return new ProxyInputStream(part) {
            @Override
            protected void afterRead(int count) {
                unpacked += Math.max(0, count);
                require(unpacked <= Math.min(limit, MAX_UNPACKED_BYTES));
            }
        };
    }

    private void scan(String name, InputStream part) {
        XMLInputFactory factory = new InputFactoryImpl();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        depth = 0;
        pieceDepth = 0;
        keepsText = false;
        limit = unpacked + MAX_PIECE_BYTES;
        try {
            XMLStreamReader xml = factory.createXMLStreamReader(part);
            while (xml.hasNext()) {
                next(name, xml);
                limit = pieceDepth == 0 ? unpacked + MAX_PIECE_BYTES : limit;
            }
        } catch (XMLStreamException | UncheckedStreamException ignored) {
            // A picture, or a damaged part. The library reports it if it needs the part.
        }
    }

    private void next(String part, XMLStreamReader xml) throws XMLStreamException {
        switch (xml.next()) {
            case XMLStreamReader.START_ELEMENT -> start(part, xml);
            case XMLStreamReader.END_ELEMENT -> {
                pieceDepth = depth == pieceDepth ? 0 : pieceDepth;
                keepsText &= pieceDepth > 0;
                depth--;
            }
            case XMLStreamReader.CHARACTERS, XMLStreamReader.CDATA ->
                budget.borrow(keepsText ? (long) Character.BYTES * xml.getTextLength() : 0);
            default -> {}
        }
    }

    private void start(String part, XMLStreamReader xml) {
        require(++depth <= MAX_DEPTH);
        switch (xml.getLocalName()) {
            case "row" -> startPiece();
            case "si" -> {
                startPiece();
                keepsText = true;
                budget.borrow(STRING_BYTES);
            }
            case "c" -> require(isColumn(Objects.requireNonNullElse(xml.getAttributeValue(null, "r"), "")));
            case "v", "is" -> Spreadsheets.checkCellCount(pieceDepth > 0 ? ++values : values);
            case "mergeCell" -> {
                keep(xml);
                merged.computeIfAbsent(part, key -> new ArrayList<>())
                        .add(CellRangeAddress.valueOf(xml.getAttributeValue(null, "ref")));
            }
            case "col" -> addColumns(part, xml);
            case "Relationship" -> {
                keep(xml);
                if (part.equals(RELATIONSHIPS)) {
                    targets.put(xml.getAttributeValue(null, "Id"), xml.getAttributeValue(null, "Target"));
                }
            }
            case "xf", "numFmt", "sheet" -> keep(xml);
            // The library keeps a formula that other cells share.
            case "f" -> budget.borrow(xml.getAttributeValue(null, "ref") == null ? 0 : 3 * ENTRY_BYTES);
            default -> {}
        }
    }

    private void addColumns(String part, XMLStreamReader xml) {
        String hidden = xml.getAttributeValue(null, "hidden");
        if ("1".equals(hidden) || "true".equals(hidden)) {
            keep(xml);
            int first = Integer.parseInt(xml.getAttributeValue(null, "min")) - 1;
            int last = Integer.parseInt(xml.getAttributeValue(null, "max")) - 1;
            hiddenColumns.computeIfAbsent(part, key -> new ArrayList<>()).add(new CellRangeAddress(0, 0, first, last));
        }
    }

    private void startPiece() {
        pieceDepth = pieceDepth == 0 ? depth : pieceDepth;
    }

    private static boolean isColumn(String reference) {
        int letters = 0;
        while (letters < reference.length() && !Character.isDigit(reference.charAt(letters))) {
            letters++;
        }
        return letters <= MAX_COLUMN_LETTERS;
    }

    private void keep(XMLStreamReader xml) {
        budget.borrow(ENTRY_BYTES);
        for (int i = 0; i < xml.getAttributeCount(); i++) {
            budget.borrow((long) Character.BYTES * xml.getAttributeValue(i).length());
        }
    }

    private static void require(boolean withinLimit) {
        if (!withinLimit) {
            throw new UnreadableSpreadsheetException(Reason.TOO_MUCH_CONTENT);
        }
    }
}
