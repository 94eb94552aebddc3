package org.bandeng.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class YamlMapTest {

    private final YamlFile file = new YamlFile("lighting.yaml");

    @Test
    void valuesStayAsTheAuthorTypedThem() {
        assertThat(read("words: [no, 010, 9:30, 1.50, null]").texts("words"))
                .containsExactly("no", "010", "9:30", "1.50", "null");
    }

    @Test
    void missingOptionalKeysAreNoMistake() {
        YamlMap map = read("ask: place");

        assertThat(map.number("tries", 3)).isEqualTo(3);
        assertThat(map.flag("optional")).isFalse();
        assertThat(map.maps("steps")).isEmpty();
        assertThat(file.problems()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"三", "1.5", "99999999999999999999"})
    void aWrongNumberIsReportedAtItsValue(String value) {
        assertThat(read("tries: " + value).number("tries", 3)).isEqualTo(3);
        assertThat(file.problems()).singleElement().asString().contains(":1:8:", "whole number");
    }

    @Test
    void aWrongItemDoesNotHideTheOthers() {
        assertThat(read("words:\n  - 灯\n  - [门]\n  - 窗").texts("words")).containsExactly("灯", "窗");
        assertThat(file.problems()).extracting(Problem::line).containsExactly(3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            if: a = b   | 7
            if: "a = b" | 8
            """)
    void pointsIntoQuotedAndPlainValuesAlike(String text, int column) {
        read(text).problemWithin("if", 2, "write ==");

        assertThat(file.problems()).extracting(Problem::column).containsExactly(column);
    }

    private YamlMap read(String text) {
        return file.read(text).orElseThrow();
    }
}
