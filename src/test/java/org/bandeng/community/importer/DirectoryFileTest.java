package org.bandeng.community.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.community.Place;
import org.bandeng.text.FormulaEscaper;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DirectoryFileTest {

    private static final String HEADER = "compound,building,unit,spot,aliases,office\n";

    @Test
    void readsPlacesFromTheCompoundDown() throws IOException {
        List<DirectoryFile.Row> rows = read("\uFEFF" + HEADER + "幸福里,3号楼,2单元,,三栋二门|老三栋,三号楼管家\n幸福里,,,东门,东大门,\n");

        assertThat(rows.get(0).path()).containsExactly("幸福里", "3号楼", "2单元");
        assertThat(rows.get(0).aliases()).containsExactly("三栋二门", "老三栋");
        assertThat(rows.get(0).office()).isEqualTo("三号楼管家");
        assertThat(rows.get(1).kinds()).containsExactly(Place.Kind.COMPOUND, Place.Kind.SPOT);
    }

    @Test
    void reportsEveryMistakeWithItsRow() {
        assertThatThrownBy(() -> read(HEADER + "幸福里,,2单元,,,\n,3号楼,,,,\n幸福里,3号楼\n"))
                .isInstanceOf(DirectoryMistakesException.class)
                .hasMessageContaining("places.csv: row 2: column unit: \"2单元\" needs a building")
                .hasMessageContaining("places.csv: row 3: column compound: is empty")
                .hasMessageContaining("places.csv: row 4: has 2 columns instead of 6");
    }

    @Test
    void readsAWorkbookAndSkipsEmptyRows() throws IOException {
        ByteArrayOutputStream workbook = new ByteArrayOutputStream();
        try (Workbook book = new Workbook(workbook, "Excel", "1.0")) {
            Worksheet sheet = book.newWorksheet("小区");
            fill(sheet, 0, "小区", "楼", "单元", "地点", "别名", "责任单位");
            fill(sheet, 1, "幸福里", "3号楼", "2单元", "", "", "物业");
            fill(sheet, 2, "", "", "", "", "", "");
            fill(sheet, 4, "幸福里", "", "2单元", "", "", "物业");
        }

        String text = DirectoryImportService.NamedFile.of("小区.xlsx", workbook.toByteArray())
                .text();

        assertThatThrownBy(() -> read(text))
                .isInstanceOfSatisfying(DirectoryMistakesException.class, problem -> assertThat(problem.getMessage())
                        .contains("row 5: column unit")
                        .hasLineCount(1));
        assertThat(read(text.lines().limit(4).collect(Collectors.joining("\n"))))
                .singleElement()
                .satisfies(row -> assertThat(row.path()).containsExactly("幸福里", "3号楼", "2单元"));
    }

    @Test
    void refusesAWorkbookThatIsTooLargeOnceItIsUnpacked() throws IOException {
        ByteArrayOutputStream zeros = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(zeros)) {
            zip.putNextEntry(new ZipEntry("xl/worksheets/sheet1.xml"));
            zip.write(new byte[11_000_000]);
        }
        ByteArrayOutputStream oneTextInManyCells = new ByteArrayOutputStream();
        try (Workbook book = new Workbook(oneTextInManyCells, "Excel", "1.0")) {
            Worksheet sheet = book.newWorksheet("小区");
            for (int row = 0; row < 300; row++) {
                fill(sheet, row, "幸".repeat(10_000));
            }
        }

        for (ByteArrayOutputStream workbook : List.of(zeros, oneTextInManyCells)) {
            assertThat(workbook.size()).isLessThan(200_000);
            assertThatThrownBy(() -> DirectoryImportService.NamedFile.of("小区.xlsx", workbook.toByteArray()))
                    .hasMessageContaining("too large once it is unpacked");
        }
    }

    @Test
    void aFormulaIsEscapedOnExportAndUnescapedOnImport() throws IOException {
        assertThat(FormulaEscaper.escape("=1+1")).isEqualTo("'=1+1");
        assertThat(FormulaEscaper.escape("3号楼")).isEqualTo("3号楼");

        assertThat(read(HEADER + "幸福里,,,'@门,,'老物业\n")).singleElement().satisfies(row -> assertThat(row.cells())
                .contains("@门", "'老物业"));
    }

    private static void fill(Worksheet sheet, int row, String... cells) {
        for (int column = 0; column < cells.length; column++) {
            sheet.value(row, column, cells[column]);
        }
    }

    @Test
    void readsTheNamesOfColumnsInChinese() throws IOException {
        List<DirectoryFile.Row> rows = read("小区,楼,单元,地点,别名,责任单位\n幸福里,3号楼,2单元,,三栋二门,物业\n");

        assertThat(rows.get(0).path()).containsExactly("幸福里", "3号楼", "2单元");
        assertThat(rows.get(0).office()).isEqualTo("物业");
    }

    @ParameterizedTest
    @EnumSource(DirectoryMistake.Kind.class)
    void everyMistakeHasAMessageInBothLanguages(DirectoryMistake.Kind kind) {
        for (Locale locale : List.of(Locale.ROOT, Locale.ENGLISH)) {
            assertThat(ResourceBundle.getBundle(
                                    "messages",
                                    locale,
                                    ResourceBundle.Control.getNoFallbackControl(
                                            ResourceBundle.Control.FORMAT_PROPERTIES))
                            .getString("directory.mistake." + kind.code()))
                    .isNotBlank();
        }
    }

    @Test
    void hoursOfDutyAreReadInChineseToo() {
        assertThat(BusinessCalendar.parseDutyHours("周一至周五 8:00-12:00 14:00-18:00；周日 9:00-12:00"))
                .isEqualTo(BusinessCalendar.parseDutyHours("mon-fri 8:00-12:00 14:00-18:00; sun 9:00-12:00"))
                .isPresent();
    }

    @Test
    void aWrongHeaderIsReportedWithTheRequiredColumns() {
        assertThatThrownBy(() -> read("小区,楼号\n幸福里,3\n"))
                .hasMessageContaining("the first row must be \"compound,building,unit,spot,aliases,office\"");
    }

    private static List<DirectoryFile.Row> read(String csv) throws IOException {
        CsvFile file = CsvFile.read("places.csv", new StringReader(csv));
        List<DirectoryFile.Row> rows = DirectoryFile.read(file);
        if (!file.mistakes().isEmpty()) {
            throw new DirectoryMistakesException(file.mistakes());
        }
        return rows;
    }

    @Test
    void addsUpTheDutyHoursOfOneDay() {
        assertThat(BusinessCalendar.parseDutyHours("mon 8:00-12:00; mon 14:00-18:00"))
                .isPresent()
                .isEqualTo(BusinessCalendar.parseDutyHours("mon 8:00-12:00 14:00-18:00"));
    }
}
