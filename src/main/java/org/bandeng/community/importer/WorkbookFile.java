package org.bandeng.community.importer;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.apache.commons.csv.CSVFormat;
import org.dhatim.fastexcel.reader.ExcelReaderException;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;

/**
 * Reads the first sheet of an Excel workbook. The unpacked size is limited, because a small compressed file could exhaust the
 * memory.
 */
final class WorkbookFile {

    /** The limit in bytes for all unpacked entries together; enough for 50,000 places. */
    private static final long MAX_UNPACKED_BYTES = 10_000_000;

    /** The limit for the sheet's text. Many cells can share one long string that the file stores only once. */
    private static final long MAX_CHARACTERS = 2_000_000;

    private static final int BUFFER = 8_192;

    private WorkbookFile() {}

    /**
     * Converts the sheet to CSV. Row numbers are preserved, so errors refer to the rows that Excel shows.
     *
     * @param name the file name for error messages
     * @throws DirectoryMistakesException if the file is too large or not a workbook
     */
    static String asCsv(String name, byte[] bytes) {
        try {
            if (!isWithinSizeLimit(bytes)) {
                throw tooLarge(name);
            }
            return read(name, bytes);
        } catch (IOException | ExcelReaderException e) {
            throw new DirectoryMistakesException(List.of(
                    DirectoryMistake.of(name, DirectoryMistake.Kind.UNREADABLE, String.valueOf(e.getMessage()))));
        }
    }

    private static DirectoryMistakesException tooLarge(String name) {
        return new DirectoryMistakesException(List.of(DirectoryMistake.of(name, DirectoryMistake.Kind.WORKBOOK)));
    }

    /** Measures the size by unpacking and discarding all entries, because the declared sizes may be wrong. */
    private static boolean isWithinSizeLimit(byte[] bytes) throws IOException {
        long left = MAX_UNPACKED_BYTES;
        byte[] buffer = new byte[BUFFER];
        try (ZipFile zip = ZipFile.builder()
                .setSeekableByteChannel(new SeekableInMemoryByteChannel(bytes))
                .get()) {
            for (ZipArchiveEntry part : Collections.list(zip.getEntries())) {
                try (InputStream unpacked = zip.getInputStream(part)) {
                    for (int read = unpacked.read(buffer); read >= 0 && left >= 0; read = unpacked.read(buffer)) {
                        left -= read;
                    }
                }
            }
        }
        return left >= 0;
    }

    private static String read(String name, byte[] bytes) throws IOException {
        StringBuilder text = new StringBuilder();
        try (ReadableWorkbook workbook = new ReadableWorkbook(new ByteArrayInputStream(bytes));
                Stream<Row> rows = workbook.getFirstSheet().openStream()) {
            int line = 1;
            int columns = 0;
            for (Row row : (Iterable<Row>) rows::iterator) {
                columns = Math.max(columns, line == 1 ? row.getCellCount() : 0);
                for (; line < row.getRowNum(); line++) {
                    append(text, Collections.nCopies(columns, ""), name);
                }
                List<String> cells = IntStream.range(0, columns)
                        .mapToObj(column -> column < row.getCellCount() ? row.getCellText(column) : "")
                        .toList();
                append(text, cells, name);
                line++;
            }
            return text.toString();
        }
    }

    private static void append(StringBuilder text, List<String> cells, String name) {
        long length = cells.stream().mapToLong(cell -> cell.length() + 1L).sum();
        if (text.length() + length > MAX_CHARACTERS) {
            throw tooLarge(name);
        }
        text.append(CSVFormat.RFC4180.format(cells.toArray())).append('\n');
    }
}
