package org.bandeng.reporting.web;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.csv.CSVFormat;
import org.bandeng.chinese.FormulaEscaper;
import org.dhatim.fastexcel.Worksheet;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Sends batches of rows as a file, and asks for a batch only when the reader has room for it. A cell is a text, a number or a {@link
 * LocalDateTime}. Nothing is sent before the first batch, so a failed query gets an error page. A later failure breaks the
 * connection, so the browser reports a failed download.
 */
final class SpreadsheetDownloads {

    /** Reactor Netty asks for 128 buffers ahead, whatever their size. */
    private static final int BUFFER_BYTES = 8_192;

    /** Excel needs it to recognize UTF-8. */
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm");

    private SpreadsheetDownloads() {}

    /** @param format {@code csv} or {@code xlsx} */
    static ResponseEntity<Flux<DataBuffer>> in(
            String format, String name, List<String> header, Flux<List<List<Object>>> batches) {
        return format.equals("csv") ? csv(name, header, batches) : xlsx(name, header, batches);
    }

    static ResponseEntity<Flux<DataBuffer>> csv(String name, List<String> header, Flux<List<List<Object>>> batches) {
        return file(
                name + ".csv",
                "text/csv; charset=utf-8",
                batches.map(rows ->
                                rows.stream().map(SpreadsheetDownloads::line).collect(Collectors.joining()))
                        .defaultIfEmpty("")
                        .index((index, lines) -> index == 0 ? BYTE_ORDER_MARK + line(header) + lines : lines)
                        .map(lines -> lines.getBytes(StandardCharsets.UTF_8)));
    }

    static ResponseEntity<Flux<DataBuffer>> xlsx(String name, List<String> header, Flux<List<List<Object>>> batches) {
        return file(
                name + ".xlsx", "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", Flux.defer(() -> {
                    WorkbookWriter writer = new WorkbookWriter(name, header, Worksheet.MAX_ROWS);
                    return batches.map(writer::write).concatWith(Mono.fromSupplier(writer::finish));
                }));
    }

    /** Says in plain text why there is no file. A download has no page to return to. */
    static ResponseEntity<String> refusal(String reason) {
        return ResponseEntity.badRequest()
                .contentType(new MediaType(MediaType.TEXT_PLAIN, StandardCharsets.UTF_8))
                .body(reason);
    }

    /** Escapes cells that a spreadsheet would read as formulas. */
    private static String line(List<?> cells) {
        return CSVFormat.RFC4180.format(cells.stream()
                        .map(cell -> cell instanceof LocalDateTime time ? time.format(TIME) : String.valueOf(cell))
                        .map(FormulaEscaper::escape)
                        .toArray())
                + "\r\n";
    }

    private static ResponseEntity<Flux<DataBuffer>> file(String name, String type, Flux<byte[]> parts) {
        return ResponseEntity.ok()
                .header("Content-Type", type)
                .header("Content-Disposition", "attachment; filename=\"" + name + "\"")
                .body(parts.concatMapIterable(SpreadsheetDownloads::buffers, 1));
    }

    private static List<DataBuffer> buffers(byte[] bytes) {
        return IntStream.iterate(0, start -> start < bytes.length, start -> start + BUFFER_BYTES)
                .mapToObj(start -> ByteBuffer.wrap(bytes, start, Math.min(BUFFER_BYTES, bytes.length - start)))
                .<DataBuffer>map(DefaultDataBufferFactory.sharedInstance::wrap)
                .toList();
    }
}
