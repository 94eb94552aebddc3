package org.bandeng.community.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.StringReader;
import java.util.List;
import org.junit.jupiter.api.Test;

class CsvFileTest {

    @Test
    void aQuotedCellKeepsCommasAndQuotes() {
        assertThat(read("姓名,职务\r\n王芳, \"红管家,\"\"楼长\"\"\" \r\n").rows(List.of("role")))
                .extracting(row -> row.cell("role"))
                .containsExactly("红管家,\"楼长\"");
    }

    @Test
    void countsRowsAsTheSpreadsheetShowsThem() {
        CsvFile file = read("姓名,职务\n王芳,\"红管家\n楼长\"\n\n李明\n");

        assertThat(file.rows(List.of("name"))).hasSize(1);
        assertThat(file.mistakes()).extracting(DirectoryMistake::row).containsExactly(4L);
    }

    @Test
    void anUnclosedQuoteRefusesTheWholeFile() {
        assertThatThrownBy(() -> read("姓名,职务\n王芳,\"红管家\n"))
                .isInstanceOf(DirectoryMistakesException.class)
                .hasMessageContaining("people.csv");
    }

    private static CsvFile read(String text) {
        return CsvFile.read("people.csv", new StringReader(text));
    }
}
