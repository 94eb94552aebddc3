package org.bandeng.interpreter.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobTextTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            换好了 收了40                    | 换好了，收了40
            301插座换了 线也紧了             | 插座换了，线也紧了
            闭门器坏了 库里没有 得订         | 闭门器坏了，库里没有，得订
            换了个阀芯，这家人真难缠         | 换了个阀芯
            插座换好了。他们两口子正闹离婚呢，吵得可凶 | 插座换好了
            通了 屋里臭得要命                | 通了
            换新的连工带料260 进价才80       | 换新的连工带料260
            阀芯换了 别跟他说是旧件          | ''
            """)
    void theResidentReadsAllButTheAsides(String words, String shown) {
        assertThat(about(words).forResident()).isEqualTo(shown);
    }

    @ParameterizedTest
    @CsvSource({"角阀锈死了 连软管一起换45, true", "二楼的换了 五楼的没灯泡了, true", "301弄好了, false", "阀芯换了 不滴了, false"})
    void anAmountOrUnfinishedWorkNeedsTheChoice(String words, boolean needs) {
        assertThat(about(words).needsChoice()).isEqualTo(needs);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            换好了 收了40                  | 换好了，收了40
            开关换好了 25块没给            | 开关换好了
            浴霸好了 先给了五十 还差五十   | 浴霸好了
            角阀锈死了 连软管一起换45      | ''
            301插座换了 线也紧了           | 插座换了，线也紧了
            """)
    void aResultNamesOnlyTheSumThatIsRecordedWithIt(String words, String shown) {
        assertThat(about(words).asResult()).isEqualTo(shown);
    }

    @Test
    void aPurchasePriceIsNoQuote() {
        assertThat(about("得换新的 进价才80").amount()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            防水的老板是经理小舅子，报价肯定虚高 | ''
            这个进价才8块，跟业主就说30 | ''
            这家人真抠，灯换好了 | 灯换好了
            龙头得换新的，连工带料80块 | 龙头得换新的，连工带料80块
            """)
    void shopTalkGoesOnAfterItsFirstClause(String words, String passedOn) {
        assertThat(about(words).asMessage()).isEqualTo(passedOn);
    }

    private static JobText about(String words) {
        return JobText.about("1010", "幸福里5号楼1单元301", words);
    }
}
