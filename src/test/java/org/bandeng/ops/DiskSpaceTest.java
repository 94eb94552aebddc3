package org.bandeng.ops;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.util.unit.DataSize;

class DiskSpaceTest {

    @ParameterizedTest
    @CsvSource({
        "0B, 40GB, true",
        "4095MB, 40GB, true",
        "4GB, 40GB, false",
        "5119MB, 2TB, true",
        "5GB, 2TB, false",
        "0B, 0B, false"
    })
    void isLowBelowATenthAndFiveGigabytes(String free, String total, boolean low) {
        assertThat(new DiskSpace(DataSize.parse(free), DataSize.parse(total)).isLow())
                .isEqualTo(low);
    }
}
