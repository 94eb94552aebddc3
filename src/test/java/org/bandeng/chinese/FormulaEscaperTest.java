package org.bandeng.chinese;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FormulaEscaperTest {

    @ParameterizedTest
    @ValueSource(strings = {"+86", "-1层", "@SUM(A1)", "＝1", "＋1", "－1", "＠A1", "\t=1", "\r=1", "\n=1"})
    void everyFormulaPrefixIsQuotedReversibly(String cell) {
        assertThat(FormulaEscaper.escape(cell)).isEqualTo("'" + cell);
        assertThat(FormulaEscaper.unescape("'" + cell)).isEqualTo(cell);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "'", "3-2-501"})
    void ordinaryCellsStayUnchangedBothWays(String cell) {
        assertThat(FormulaEscaper.escape(cell)).isEqualTo(cell);
        assertThat(FormulaEscaper.unescape(cell)).isEqualTo(cell);
    }
}
