package org.bandeng.chinese;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FlatPatternTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            2-2-601, 幸福里2号楼2单元601, true
            2-2-601, 松风苑二栋二单元601室, true
            2#2-601, 幸福里2号楼2单元601, true
            十二栋二单元601室, 我家12-2-601漏水, true
            2-601, 幸福里2号楼1单元601, true
            a-1203, 松风苑A座1203, true
            三里河2-2-601, 三里河小区2号楼2单元601, true
            松风苑2-2-601, 幸福里2号楼2单元601, false
            2-2-601, 幸福里12号楼2单元601, false
            2-2-601, 幸福里2号楼1单元601, false
            2-2-601, 幸福里2号楼2单元1601, false
            """)
    void findsAFlatInAnySpelling(String typed, String text, boolean found) {
        assertThat(FlatPattern.of(typed).orElseThrow().isIn(text)).isEqualTo(found);
    }

    @ParameterizedTest
    @CsvSource({"601", "2-2", "138-0000-3333", "2026-12-31", "(2-2-601"})
    void otherTextsAreNoFlat(String typed) {
        assertThat(FlatPattern.of(typed)).isEmpty();
    }
}
