package org.bandeng.nlu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextVectorizerTest {

    private static final TextVectorizer VECTORIZER =
            new TextVectorizer(List.of(List.of("路灯坏了没人管", "电梯坏了没人管", "门禁坏了没人管", "水管坏了没人管"), List.of("垃圾没人管", "噪音没人管")));

    @ParameterizedTest
    @CsvSource({"3号楼2单元电梯坏了, 12号楼1单元电梯坏了", "电梯坏了！！, 电梯坏了", "ＬＥＤ屏不亮, led屏不亮"})
    void addressPunctuationAndLetterFormDoNotChangeAReport(String one, String other) {
        assertThat(similarity(one, other)).isCloseTo(1, within(0.02));
    }

    @ParameterizedTest
    @CsvSource({"健身器材坏了没人管, 健身器材松动, 路灯坏了没人管", "快递柜坏了, 快递柜打不开, 电梯坏了"})
    void theSameThingCountsMoreThanTheSameCommonComplaint(String report, String sameThing, String sameComplaint) {
        assertThat(similarity(report, sameThing)).isGreaterThan(similarity(report, sameComplaint));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "？？", "灯", "3号楼2单元"})
    void aReportWithHardlyAnyWordsResemblesNoOther(String words) {
        assertThat(similarity(words, "电梯坏了没人管")).isBetween(-0.3, 0.3);
    }

    private static double similarity(String one, String other) {
        return VECTORIZER.vector(one).similarity(VECTORIZER.vector(other));
    }
}
