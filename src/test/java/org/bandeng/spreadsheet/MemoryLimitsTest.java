package org.bandeng.spreadsheet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.bandeng.spreadsheet.Workbooks.sheet;
import static org.bandeng.spreadsheet.Workbooks.xlsx;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.poi.ss.usermodel.Row;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Small files that would fill the heap are refused. */
@Tag(Tags.FAULTS)
class MemoryLimitsTest {

    @Test
    void refusesThreeMillionCells() throws IOException {
        String row = "<row r=\"2\">" + "<c><v>1</v></c>".repeat(60) + "</row>";
        byte[] workbook = workbookWith("</sheetData>", row, 49_000);

        assertThatThrownBy(() -> Spreadsheets.read(workbook)).hasMessage("too-many-cells 2000000");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            </sst>       | <si><t>a</t></si>                     | 1600000
            </cellXfs>   | <xf numFmtId="0"/>                    | 800000
            </worksheet> | <mergeCell ref="B1:B2"/>              | 800000
            </t>         | a                                     | 3000000
            </row>       | <c/>                                  | 600000
            </row>       | <c r="ZZZZZ1"/>                       | 1
            """)
    void refusesWhatTheLibraryWouldKeep(String before, String xml, int times) throws IOException {
        assertTooMuch(workbookWith(before, xml, times));
    }

    @Test
    void refusesAnOldWorkbookFullOfEmptyCells() throws IOException {
        assertTooMuch(Workbooks.xls(book -> {
            book.createSheet();
            for (int number = 0; number < 3_200; number++) {
                Row row = book.getSheetAt(0).createRow(number);
                for (int column = 0; column < 250; column++) {
                    row.createCell(column);
                }
            }
        }));
    }

    @Test
    void refusesTextThatGrowsWhenItIsParsed() {
        assertTooMuch(("<table><tr>" + "<td>".repeat(400_000)).getBytes(UTF_8));
        assertTooMuch(("a" + ",".repeat(2_000_000)).getBytes(UTF_8));
    }

    @Test
    void theFilesOfAnUploadShareOneBudget() {
        MemoryBudget budget = new MemoryBudget();
        byte[] merged = ("<table><tr><td rowspan=1000>" + "1".repeat(25_000)).getBytes(UTF_8);

        assertThat(Spreadsheets.read(merged, budget)).hasSize(1);
        assertThatThrownBy(() -> Spreadsheets.read(merged, budget)).hasMessage("too-much-content");
    }

    @Test
    void readsThirtyThousandRowsOfFortyColumns() {
        byte[] register = ("13800000001,".repeat(20) + "a,".repeat(19) + "z\n")
                .repeat(30_000)
                .getBytes(UTF_8);

        assertThat(Spreadsheets.read(register).get(0).rows())
                .hasSize(30_000)
                .last()
                .matches(row -> row.cell(39).equals("z"));
    }

    private static void assertTooMuch(byte[] file) {
        assertThatThrownBy(() -> Spreadsheets.read(file)).hasMessage("too-much-content");
    }

    /** Returns a workbook of one cell, with more XML before a tag. */
    private static byte[] workbookWith(String tag, String xml, int times) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipFile plain = ZipFile.builder()
                        .setByteArray(xlsx(book -> sheet(book, "表", "楼")))
                        .get();
                ZipOutputStream changed = new ZipOutputStream(bytes)) {
            changed.setLevel(Deflater.BEST_SPEED);
            for (ZipArchiveEntry entry : Collections.list(plain.getEntries())) {
                String part = new String(plain.getInputStream(entry).readAllBytes(), UTF_8);
                changed.putNextEntry(new ZipEntry(entry.getName()));
                changed.write((part.contains(tag) ? part.replace(tag, xml.repeat(times) + tag) : part).getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }
}
