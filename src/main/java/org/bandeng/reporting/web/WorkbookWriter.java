package org.bandeng.reporting.web;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDateTime;
import java.util.List;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;

/** Writes an .xlsx file in parts and keeps no written row. When a sheet is full, it begins another. */
final class WorkbookWriter {

    /** Fits a date with its time. Widths are written with the first rows, when a column of dates may still be empty. */
    private static final int COLUMN_WIDTH = 19;

    private final ByteArrayOutputStream pending = new ByteArrayOutputStream();
    private final Workbook book = new Workbook(pending, "Bandeng", "1.0");
    private final String name;
    private final List<String> header;
    private final int rowsPerSheet;
    private Worksheet sheet;
    private int sheets = 1;
    private int row;

    /** @param rowsPerSheet includes the header */
    WorkbookWriter(String name, List<String> header, int rowsPerSheet) {
        this.name = name;
        this.header = List.copyOf(header);
        this.rowsPerSheet = rowsPerSheet;
        this.sheet = book.newWorksheet(name);
        beginSheet();
    }

    /** Adds rows and returns the next bytes of the file, which may be none. */
    byte[] write(List<List<Object>> rows) {
        try {
            for (List<Object> cells : rows) {
                if (row == rowsPerSheet) {
                    beginNextSheet();
                }
                append(cells);
            }
            sheet.flush();
            return takePending();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the last bytes of the file. */
    byte[] finish() {
        try {
            sheet.finish();
            book.finish();
            return takePending();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void beginNextSheet() throws IOException {
        sheet.finish();
        sheets++;
        sheet = book.newWorksheet(name + " " + sheets);
        row = 0;
        beginSheet();
    }

    private void beginSheet() {
        for (int column = 0; column < header.size(); column++) {
            sheet.width(column, COLUMN_WIDTH);
        }
        append(header);
    }

    /** Writes typed cells, so numbers and times sort correctly. Text is never read as a formula. */
    private void append(List<?> cells) {
        for (int column = 0; column < cells.size(); column++) {
            Object cell = cells.get(column);
            if (cell instanceof Number number) {
                sheet.value(row, column, number);
            } else if (cell instanceof LocalDateTime time) {
                sheet.value(row, column, time);
                sheet.style(row, column).format("yyyy-mm-dd hh:mm").set();
            } else {
                // A shared string would stay in memory until the end.
                sheet.inlineString(row, column, String.valueOf(cell));
            }
        }
        row++;
    }

    private byte[] takePending() {
        byte[] bytes = pending.toByteArray();
        pending.reset();
        return bytes;
    }
}
