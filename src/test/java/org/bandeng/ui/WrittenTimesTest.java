package org.bandeng.ui;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WrittenTimesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1月16日（周六）9:30–11:30                         | Sat 16 Jan 9:30–11:30
            12月1日（周二）–12月31日（周四）                  | Tue 1 Dec–Thu 31 Dec
            周一至周五 9:00–12:00、14:00–17:30，周六 9:00–12:00 | Mon–Fri 9:00–12:00, 14:00–17:30; Sat 9:00–12:00
            """)
    void onlyAnEnglishPageTranslates(String chinese, String english) {
        assertThat(new WrittenTimes().of(chinese, Locale.ENGLISH)).isEqualTo(english);
        assertThat(new WrittenTimes().of(chinese, Locale.CHINA)).isEqualTo(chinese);
    }
}
