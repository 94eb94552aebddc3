package org.bandeng.publishing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In these tables a semicolon ends a line. */
class TextMergeTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            far apart             | a: 1;b: 1;c: 1; | a: 2;b: 1;c: 1; | a: 1;b: 1;c: 3; | a: 2;b: 1;c: 3;
            neighbouring lines    | "# x;a: 1;b: 1;" | "# x;a: 2;b: 1;" | "# x;a: 1;b: 3;" | "# x;a: 2;b: 3;"
            added after an edit   | "# x;a: 1;"     | "# x;a: 2;"     | "# x;a: 1;b: 1;" | "# x;a: 2;b: 1;"
            added before an edit  | "# x;a: 1;"     | "# x;a: 2;"     | "# x;b: 1;a: 1;" | "# x;b: 1;a: 2;"
            the same change       | a: 1;           | a: 2;           | a: 2;           | a: 2;
            the same line         | a: 1;           | a: 2;           | a: 3;           |
            edited and removed    | a: 1;b: 1;      | a: 2;b: 1;      | b: 1;           |
            rewritten by a form   | "# x;h:;  mon: [9:00];y:;  2026: [01-01];" | h: {mon: [8:00]};y: {2026: [01-01]}; | "# x;h:;  mon: [9:00];y:;  2026: [01-01];  2027: [01-02];" | h:;  mon: ['8:00'];y:;  2026: [01-01];  2027: [01-02];
            comments are not lost | a: {x: 1, y: 1}; | "a: {x: 2, y: 1} # why;" | a: {x: 1, y: 2}; |
            """)
    void mergesUnlessBothChangedOnePart(String name, String base, String office, String shipped, String merged) {
        assertThat(TextMerge.merge(lines(base), lines(office), lines(shipped)))
                .as(name)
                .isEqualTo(Optional.ofNullable(merged).map(TextMergeTest::lines));
    }

    @Test
    void listsKeepBothSidesAdditionsAndRemovals() {
        assertThat(TextMerge.mergeLists(lines("a;b;c;"), lines("a;c;own;"), lines("a;b;new;")))
                .isEqualTo(lines("a;new;own;"));
    }

    @Test
    void aListWithAnotherIndentationKeepsItsItems() {
        assertThat(TextMerge.mergeLists(lines("x:;  - a;"), lines("x:;    - a;    - own;"), lines("x:;  - a;  - new;")))
                .isEqualTo(lines("x:;  - a;  - new;  - own;"));
    }

    @Test
    void aWindowsEditorChangesNothing() {
        assertThat(TextMerge.normalized("\uFEFFa: 1\r\nb: 2")).isEqualTo("a: 1\nb: 2\n");
    }

    private static String lines(String cell) {
        return cell.replace(';', '\n');
    }
}
