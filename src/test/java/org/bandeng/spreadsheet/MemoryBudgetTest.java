package org.bandeng.spreadsheet;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The budget shrinks with the free heap. All numbers are megabytes. */
class MemoryBudgetTest {

    @ParameterizedTest
    @CsvSource({"1000, 80", "150, 80", "100, 48", "20, 8"})
    void anUploadMayTakeWhatTheHeapCanSpare(long free, int allowed) {
        MemoryBudget budget = new MemoryBudget(() -> free * 1_000_000);
        for (int i = 0; i < allowed; i++) {
            budget.take(1_000_000);
        }

        assertThatThrownBy(() -> budget.take(1)).isInstanceOf(UnreadableSpreadsheetException.class);
    }
}
