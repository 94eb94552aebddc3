package org.bandeng.chinese;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A resident selects one of their reports by repeating a word from it. */
class SharedCharactersTest {

    private static final List<String> REPORTS = List.of("我家信报箱的锁也坏了", "楼道灯灭了", "东门口车位被占");

    @ParameterizedTest
    @CsvSource({"信箱的那个, 0", "灯那件, 1", "占车位的, 2", "那个, -1", "灯和锁, -1", "电梯的, -1"})
    void selectsTheOnlyReportThatSharesCharacters(String words, int index) {
        assertThat(SharedCharacters.uniqueMatch(words, REPORTS).orElse(-1)).isEqualTo(index);
    }
}
