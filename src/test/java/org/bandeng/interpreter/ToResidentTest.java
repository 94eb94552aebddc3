package org.bandeng.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.interpreter.command.ToResident;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ToResidentTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            告诉住户先把总阀关了 | 先把总阀关了
            1013 麻烦告诉一下居民，配件到了 | 配件到了
            跟业主说一声我到楼下了 | 我到楼下了
            告诉住户了，他不讲理 |
            跟住户说一声了，没用 |
            跟住户说不通 |
            别告诉住户是老王家 |
            告诉住户 |
            """)
    void onlyAPlainOpeningAddressesTheResident(String text, String words) {
        assertThat(ToResident.wordsOf(text).orElse(null)).isEqualTo(words);
    }
}
