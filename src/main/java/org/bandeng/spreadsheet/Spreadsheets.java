package org.bandeng.spreadsheet;

import java.io.IOException;
import java.util.List;
import org.apache.poi.EncryptedDocumentException;
import org.apache.poi.OldFileFormatException;
import org.apache.poi.poifs.filesystem.FileMagic;
import org.bandeng.spreadsheet.UnreadableSpreadsheetException.Reason;

/**
 * Reads the sheets of an .xlsx or .xls workbook, a web page or an XML file that poses as one, or delimited text. The content
 * decides, because the names of such files often lie.
 */
public final class Spreadsheets {

    /** The largest file; enough for a register of 30,000 rows and 40 columns. {@link MemoryBudget} limits its content. */
    public static final int MAX_BYTES = 10_000_000;

    /** The most rows with text in all sheets of a file. */
    public static final int MAX_ROWS = 50_000;

    /** The most cells with a value in a file: 40 in each of the most rows. */
    static final int MAX_CELLS = 2_000_000;

    private Spreadsheets() {}

    /**
     * Returns all sheets, also hidden and empty ones. It may compute for seconds, so keep it off the event loop.
     *
     * @throws UnreadableSpreadsheetException if the file is too large, damaged, encrypted or no spreadsheet
     */
    public static List<Sheet> read(byte[] bytes) {
        return read(bytes, new MemoryBudget());
    }

    /** Reads one of several files, or a file whose rows will take further memory. */
    public static List<Sheet> read(byte[] bytes, MemoryBudget budget) {
        if (bytes.length > MAX_BYTES) {
            throw tooLarge();
        }
        SheetCollector sheets = new SheetCollector(budget);
        try {
            switch (FileMagic.valueOf(bytes)) {
                case OOXML -> XlsxReader.read(bytes, sheets);
                case OLE2 -> XlsReader.read(bytes, sheets);
                case BIFF2, BIFF3, BIFF4, PDF, RTF, JPEG, PNG, TIFF ->
                    throw new UnreadableSpreadsheetException(Reason.OTHER_FORMAT);
                default -> readText(TextDecoder.decode(bytes), sheets);
            }
        } catch (UnreadableSpreadsheetException e) {
            throw e;
        } catch (EncryptedDocumentException e) {
            throw new UnreadableSpreadsheetException(Reason.PASSWORD);
        } catch (OldFileFormatException e) {
            throw new UnreadableSpreadsheetException(Reason.OTHER_FORMAT);
        } catch (IOException | RuntimeException e) {
            // The libraries report a damaged workbook with all kinds of unchecked exceptions.
            throw new UnreadableSpreadsheetException(Reason.DAMAGED);
        } finally {
            budget.endFile();
        }
        return sheets.toList();
    }

    /** Returns the error for a file above {@link #MAX_BYTES}, for callers that stop reading at that size. */
    public static UnreadableSpreadsheetException tooLarge() {
        return new UnreadableSpreadsheetException(Reason.TOO_LARGE, MAX_BYTES / 1_000_000);
    }

    static void checkCellCount(int cells) {
        if (cells > MAX_CELLS) {
            throw new UnreadableSpreadsheetException(Reason.TOO_MANY_CELLS, MAX_CELLS);
        }
    }

    private static void readText(String text, SheetCollector sheets) {
        sheets.budget().borrow((long) Character.BYTES * text.length());
        if (MarkupReader.canRead(text)) {
            MarkupReader.read(text, sheets);
        } else {
            DelimitedTextReader.read(text, sheets);
        }
    }
}
