package org.bandeng.chinese;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaitingDaysTest {

    private static final LocalDate MONDAY = LocalDate.of(2026, 11, 23);

    @ParameterizedTest
    @CsvSource({"两三天吧, 3", "估计后天到, 2", "周五到货, 4", "一个礼拜, 7", "得一个月, 10", "今天下午到, 1", "不知道，等他回来,"})
    void readsTheDays(String words, Integer days) {
        assertThat(WaitingDays.in(words, MONDAY)).isEqualTo(Optional.ofNullable(days));
    }

    @ParameterizedTest
    @CsvSource({"两三天吧, true", "得一个礼拜, true", "最快两天, true", "轮休两天, false", "还得再请三天, false", "这几天不来上班了, false"})
    void knowsABareLengthOfTime(String words, boolean bare) {
        assertThat(WaitingDays.isBare(words)).isEqualTo(bare);
    }
}
