package org.bandeng.nlu;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The signs of danger, and the words around them that take their force. */
class DangerSignsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            家里电暖器着火                   | fire
            家里没人着火了                   | fire
            灶打不着火，一打就起火了          | fire
            廚房著火了                      | fire
            没着火，就是一直冒烟              | fire
            My kitchen is on fire           | fire
            屋里有煤气味                     | gas
            我妈困在电梯里                   | lift
            他没有呼吸了                     | injury
            开关着火了                       | fire?
            Fire in building 3!             | fire
            楼道有股糊味                     | fire?
            是不是着火了                     | fire?
            上个月楼下起火                   | fire?
            非得烧起来才管？                 | fire?
            昨晚开始有燃气味                 | gas?
            煤气灶打不着火                   | -
            煤气费在哪里交                   | -
            有人在楼道抽烟                   | -
            没有着火                        | -
            没闻到煤气味                     | -
            万一着火消防车进不来              | -
            大家一起火锅                     | -
            we need a fire extinguisher     | -
            https://example.org/zhaohuo     | -
            """)
    void findsOnlySignsThatAreStated(String message, String expected) {
        assertThat(DangerSigns.in(message)
                        .map(sign -> sign.kind() + (sign.doubtful() ? "?" : ""))
                        .orElse("-"))
                .isEqualTo(expected);
    }
}
