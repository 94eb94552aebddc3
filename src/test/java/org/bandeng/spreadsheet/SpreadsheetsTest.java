package org.bandeng.spreadsheet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.bandeng.spreadsheet.Workbooks.sheet;
import static org.bandeng.spreadsheet.Workbooks.xls;
import static org.bandeng.spreadsheet.Workbooks.xlsx;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.StringLength;
import org.apache.poi.hssf.record.DateWindow1904Record;
import org.apache.poi.hssf.usermodel.HSSFCell;
import org.apache.poi.hssf.usermodel.HSSFSheet;
import org.apache.poi.ss.util.CellRangeAddress;
import org.bandeng.spreadsheet.UnreadableSpreadsheetException.Reason;
import org.bandeng.support.Tags;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@org.junit.jupiter.api.Tag(Tags.SLOW)
class SpreadsheetsTest {

    @ParameterizedTest
    @CsvSource({
        "UTF-8, 刘䶮",
        "GBK, 王喆",
        "GB18030, 刘䶮",
        "UTF-16, 幸福里",
        "x-UTF-16LE-BOM, 幸福里",
        "UTF-16LE, 幸福里",
        "UTF-16BE, 幸福里",
        "Big5, 幸福里三號樓的東門和地下車庫",
        "GBK, 幸福里三號樓的東門和地下車庫"
    })
    void findsTheEncoding(Charset charset, String text) {
        assertThat(cells(("name,role\n" + text + ",1\n").getBytes(charset))).containsExactly("name|role", text + "|1");
    }

    @ParameterizedTest
    @ValueSource(strings = {",", ";", "\t", "，", "|", ", "})
    void findsTheSeparator(String separator) {
        assertThat(cells("楼栋表\n小区_别名\n梦园_\"南区,南苑;老区\"\n".replace("_", separator).getBytes(UTF_8)))
                .containsExactly("楼栋表", "小区|别名", "梦园|南区,南苑;老区");
    }

    @Test
    void countsRowsAsASpreadsheetShowsThem() {
        assertThat(Spreadsheets.read("sep=;\n姓名;职务\n王芳;\"红管家\n楼长\"\n\n李明".getBytes(UTF_8))
                        .get(0)
                        .rows())
                .extracting(Sheet.Row::number)
                .containsExactly(1, 2, 4);
    }

    @Test
    void removesWhatCannotBeSeen() {
        assertThat(cells("梦园\0,\u200b1号楼\u00a0,=\"007\",'@门".getBytes(UTF_8))).containsExactly("梦园|1号楼|007|@门");
    }

    @Test
    void repeatsAMergedCellDownwardsOnly() throws IOException {
        byte[] modern =
                xlsx(book -> sheet(book, "楼栋", "梦园,,1", ",,2").range(0, 0, 1, 1).merge());
        byte[] old = xls(book -> {
            HSSFSheet sheet = book.createSheet("楼栋");
            sheet.createRow(0).createCell(0).setCellValue("梦园");
            sheet.getRow(0).createCell(2).setCellValue(1);
            sheet.createRow(1).createCell(2).setCellValue(2);
            sheet.addMergedRegion(new CellRangeAddress(0, 1, 0, 1));
        });
        String html = "<table><tr><td rowspan=2 colspan=2>梦园<td>1<tr><td>2</table>";
        String xml = """
                <?xml version="1.0"?><Workbook xmlns:ss="urn:schemas-microsoft-com:office:spreadsheet"><Worksheet ss:Name="楼栋"><Table>
                <Row><Cell ss:MergeAcross="1" ss:MergeDown="1"><Data>梦园</Data></Cell><Cell><Data>1</Data></Cell></Row>
                <Row><Cell ss:Index="3"><Data>2</Data></Cell></Row></Table></Worksheet></Workbook>""";

        assertThat(List.of(modern, old, html.getBytes(UTF_8), xml.getBytes(UTF_8)))
                .allSatisfy(bytes -> assertThat(cells(bytes)).containsExactly("梦园||1", "梦园||2"));
    }

    @Test
    void writesNumbersInFull() {
        byte[] workbook = xlsx(book -> {
            Worksheet sheet = book.newWorksheet("数字");
            sheet.value(0, 0, 13_800_000_001L);
            sheet.value(0, 1, 113.012345);
            sheet.style(0, 1).format("0.00").set();
            sheet.value(0, 2, 7);
            sheet.style(0, 2).format("000").set();
            sheet.value(0, 3, LocalDate.of(2026, 3, 2));
            sheet.style(0, 3).format("m\"月\"d\"日\"").set();
            sheet.formula(0, 4, "A1+1");
        });

        assertThat(cells(workbook)).containsExactly("13800000001|113.012345|007|2026-03-02|#VALUE!");
    }

    @Test
    void readsDatesThatCountFrom1904() throws IOException {
        byte[] workbook = xls(book -> {
            ((DateWindow1904Record) book.getInternalWorkbook().findFirstRecordBySid(DateWindow1904Record.sid))
                    .setWindowing((short) 1);
            HSSFCell cell = book.createSheet("日期").createRow(0).createCell(0);
            cell.setCellValue(366);
            cell.setCellStyle(book.createCellStyle());
            cell.getCellStyle().setDataFormat((short) 14);
        });

        assertThat(cells(workbook)).containsExactly("1905-01-01");
    }

    @Test
    void refusesAWorkbookThatIsTooLargeOnceItIsUnpacked() throws IOException {
        ByteArrayOutputStream zeros = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(zeros)) {
            zip.putNextEntry(new ZipEntry("xl/worksheets/sheet1.xml"));
            for (long size = 0; size <= XlsxScan.MAX_UNPACKED_BYTES; size += 1_000_000) {
                zip.write(new byte[1_000_000]);
            }
        }
        String[] oneTextInManyCells =
                Collections.nCopies(1_500, "x".repeat(30_000)).toArray(String[]::new);

        assertRefused(zeros.toByteArray(), Reason.TOO_MUCH_CONTENT);
        assertRefused(xlsx(book -> sheet(book, "小区", oneTextInManyCells)), Reason.TOO_MUCH_CONTENT);
    }

    @Test
    void namesWhyAFileIsRefused() {
        assertRefused(new byte[Spreadsheets.MAX_BYTES + 1], Reason.TOO_LARGE);
        assertRefused("a\n".repeat(Spreadsheets.MAX_ROWS + 1).getBytes(UTF_8), Reason.TOO_MANY_ROWS);
        assertRefused("<table><tr><td rowspan=999999999>a</table>".getBytes(UTF_8), Reason.TOO_MANY_ROWS);
        assertRefused(new byte[] {'P', 'K', 3, 4}, Reason.DAMAGED);
        assertRefused("%PDF-1.7".getBytes(UTF_8), Reason.OTHER_FORMAT);
        assertRefused("姓名,职务\n王芳,\"红管家\n".getBytes(UTF_8), Reason.OPEN_QUOTE);
        assertRefused("name,role\nRené,1".getBytes(StandardCharsets.ISO_8859_1), Reason.ENCODING);
    }

    @Tag(Tags.FUZZING)
    @Property(seed = "1", tries = 300)
    void anyTextIsReadOrRefused(
            @ForAll @StringLength(max = 40) @Chars({'楼', '1', ',', ';', '"', '\n', '\0', '：'}) String text) {
        try {
            Spreadsheets.read(text.getBytes(UTF_8)).forEach(sheet -> Table.findAll(sheet, "楼"::equals));
        } catch (UnreadableSpreadsheetException refused) {
            assertThat(refused.reason()).isEqualTo(Reason.OPEN_QUOTE);
        }
    }

    private static void assertRefused(byte[] bytes, Reason reason) {
        assertThatThrownBy(() -> Spreadsheets.read(bytes))
                .isInstanceOfSatisfying(
                        UnreadableSpreadsheetException.class,
                        refused -> assertThat(refused.reason()).isEqualTo(reason));
    }

    private static List<String> cells(byte[] bytes) {
        return Spreadsheets.read(bytes).get(0).rows().stream()
                .map(row -> String.join("|", row.cells()))
                .toList();
    }
}
