package org.bandeng.reporting.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.jsoup.Jsoup;
import org.jsoup.parser.Parser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a workbook that is written in parts can be read whole. */
class WorkbookWriterTest {

    private static final LocalDateTime NOON = LocalDateTime.parse("2026-11-23T12:00");

    @Test
    void aColumnFitsADateThatComesLater(@TempDir Path folder) throws IOException {
        WorkbookWriter writer = new WorkbookWriter("tickets", List.of("办结"), 9);
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.write(writer.write(List.of(List.of(""))));
        file.write(writer.write(List.of(List.of(NOON))));
        file.write(writer.finish());

        try (FileSystem zip = FileSystems.newFileSystem(Files.write(folder.resolve("a.zip"), file.toByteArray()))) {
            String width = Jsoup.parse(Files.readString(zip.getPath("xl/worksheets/sheet1.xml")), Parser.xmlParser())
                    .select("col")
                    .attr("width");
            assertThat(Double.parseDouble(width)).isGreaterThan("2026-11-23 12:00".length());
        }
    }

    @Test
    void rowsBeyondAFullSheetGoOnTheNext() throws IOException {
        WorkbookWriter writer = new WorkbookWriter("tickets", List.of("编号", "内容", "登记"), 3);
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.write(writer.write(List.of(List.of(1, "=1+1", NOON))));
        file.write(writer.write(List.of()));
        file.write(writer.write(List.of(List.of(2, "<灯>&\u0001", NOON), List.of(3, "电梯", NOON))));
        file.write(writer.finish());

        try (ReadableWorkbook book = new ReadableWorkbook(new ByteArrayInputStream(file.toByteArray()))) {
            List<Row> first = book.getFirstSheet().read();
            assertThat(first).extracting(row -> row.getCellText(1)).containsExactly("内容", "=1+1", "<灯>&");
            assertThat(first.get(2).getCellAsDate(2)).contains(NOON);
            assertThat(book.findSheet("tickets 2").orElseThrow().read())
                    .extracting(row -> row.getCellText(0))
                    .containsExactly("编号", "3");
        }
    }
}
