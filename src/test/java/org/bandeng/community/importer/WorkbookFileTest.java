package org.bandeng.community.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.Test;

class WorkbookFileTest {

    @Test
    void blankRowsKeepExcelsRowNumbers() throws IOException {
        assertThat(csv(sheet -> sheet.value(3, 0, "幸福里")).lines()).hasSize(4).endsWith("幸福里,");
    }

    @Test
    void aNumberGetsNoDecimalPoint() throws IOException {
        assertThat(csv(sheet -> sheet.value(1, 1, 3))).endsWith(",3\n");
    }

    @Test
    void aCommaStaysInsideItsCell() throws IOException {
        assertThat(csv(sheet -> sheet.value(1, 0, "幸福里,东区"))).endsWith("\"幸福里,东区\",\n");
    }

    @Test
    void ignoresRemarksBesideTheTable() throws IOException {
        assertThat(csv(sheet -> sheet.value(1, 4, "待核实"))).doesNotContain("待核实");
    }

    @Test
    void aSharedStringCountsForEveryCell() {
        String shared = "x".repeat(30_000);
        assertThatThrownBy(() -> csv(sheet -> IntStream.range(1, 70).forEach(row -> sheet.value(row, 0, shared))))
                .hasMessage(DirectoryMistake.of("places.xlsx", DirectoryMistake.Kind.WORKBOOK)
                        .toString());
    }

    @Test
    void aTruncatedFileIsReportedByName() {
        assertThatThrownBy(() -> WorkbookFile.asCsv("places.xlsx", new byte[] {'P', 'K', 3, 4}))
                .isInstanceOf(DirectoryMistakesException.class)
                .hasMessageContaining("places.xlsx");
    }

    private static String csv(Consumer<Worksheet> rows) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Workbook workbook = new Workbook(bytes, "Bandeng", "1.0")) {
            Worksheet sheet = workbook.newWorksheet("地点");
            sheet.value(0, 0, "compound");
            sheet.value(0, 1, "building");
            rows.accept(sheet);
        }
        return WorkbookFile.asCsv("places.xlsx", bytes.toByteArray());
    }
}
