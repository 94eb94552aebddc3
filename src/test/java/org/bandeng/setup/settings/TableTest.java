package org.bandeng.setup.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;

class TableTest {

    private static final Table.Column CATEGORIES =
            Table.Column.optional("for", Table.Input.CHOICES).with(Map.of("noise", "噪音"));

    private final MultiValueMap<String, String> fields = new LinkedMultiValueMap<>();

    @Test
    void emptyAndDeletedRowsAreDropped() {
        submit(0, "noise");
        submit(1, " ");
        submit(2, "pets");
        fields.add("routes.0.delete", "on");
        assertThat(table(1).withSubmittedRows(fields).rows()).containsExactly(Map.of("for", "pets"));
    }

    @Test
    void aFixedTableKeepsEveryRow() {
        submit(0, "noise");
        submit(1);
        fields.add("routes.0.delete", "on");
        assertThat(table(0).withSubmittedRows(fields).rows())
                .containsExactly(Map.of("for", "noise"), Map.of("for", ""));
    }

    @Test
    void severalValuesBecomeLinesWithoutControlCharacters() {
        submit(0, " noise\r\npets", "park\0ing ");
        assertThat(table(1).withSubmittedRows(fields).cell(0, "for")).isEqualTo("noise\npets\nparking");
    }

    @Test
    void aValueNoLongerOfferedStaysSelectable() {
        assertThat(table(1).options(0, CATEGORIES)).containsOnlyKeys("noise", "ev-charging");
        assertThat(table(1).options(1, CATEGORIES)).containsOnlyKeys("noise");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            noise | true
            ev-charging | true
            charging | false
            """)
    void onlyWholeValuesCountAsTicked(String value, boolean ticked) {
        assertThat(table(1).has(0, "for", value)).isEqualTo(ticked);
    }

    @Test
    void aRowIsDescribedByItsCaptions() {
        assertThat(table(1).describe(key -> key.replace("table.routes.for", "类别")))
                .containsExactly("类别：噪音、ev-charging");
    }

    private void submit(int row, String... values) {
        fields.add("routes." + row, "");
        fields.addAll("routes." + row + ".for", List.of(values));
    }

    private static Table table(int blankRows) {
        return new Table("routes", List.of(CATEGORIES), List.of(Map.of("for", "noise\nev-charging")), blankRows);
    }
}
