package org.bandeng.community.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.bandeng.community.importer.DirectoryImportService.NamedFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the encodings in which a clerk may upload a directory file. */
class NamedFileTest {

    @ParameterizedTest
    @CsvSource({"UTF-8, 幸福里3号楼", "GBK, 幸福里3号楼", "GBK, 王喆", "GB18030, 刘䶮", "UTF-8, 刘䶮"})
    void aFileIsReadInTheEncodingThatExcelSavedItIn(Charset charset, String text) {
        assertThat(NamedFile.of("a.csv", text.getBytes(charset)).text()).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "P", "PK"})
    void aFileShorterThanAWorkbooksHeaderIsText(String text) {
        assertThat(NamedFile.of("a.xlsx", text.getBytes(StandardCharsets.UTF_8)).text())
                .isEqualTo(text);
    }

    @Test
    void excelsUnicodeTextIsRefusedRatherThanGarbled() {
        byte[] bytes = "\uFEFF幸福里".getBytes(StandardCharsets.UTF_16LE);

        assertThatThrownBy(() -> NamedFile.of("a.csv", bytes))
                .isInstanceOfSatisfying(DirectoryMistakesException.class, refused -> assertThat(refused.mistakes())
                        .containsExactly(DirectoryMistake.of("a.csv", DirectoryMistake.Kind.ENCODING)));
    }
}
