package org.bandeng.dialog;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CorrectionParserTest {

    @ParameterizedTest
    @CsvSource({
        "刚才说错了，是路灯, 路灯",
        "不是2单元，是3单元, 3单元",
        "不是东门而是西门, 西门",
        "更正一下：５号楼, ５号楼",
        "地点改成西门, 西门",
        "以前住3号楼 现在搬去8号楼, 8号楼",
        "5号楼3单元 不不不 5号楼1单元, 5号楼1单元",
        "不好意思说错了，是西门, 西门",
        "是西门不是东门, 西门",
        "说错了，不是东门，是西门, 西门"
    })
    void extractsTheCorrectedValue(String words, String value) {
        assertThat(CorrectionParser.parse(words)).contains(value);
    }

    @ParameterizedTest
    @ValueSource(strings = {"不对", "错了错了", "我刚才打错了。", "不是"})
    void aBareObjectionHasABlankValue(String words) {
        assertThat(CorrectionParser.parse(words)).contains("");
    }

    @ParameterizedTest
    @ValueSource(strings = {"楼道灯坏了", "不是很亮", "是不是停水了", "不对劲，有股味", "楼下把车库改成麻将馆了", "有人把柜子搬到楼道了", "不是很亮，总是闪"})
    void anOrdinaryDescriptionIsNoCorrection(String words) {
        assertThat(CorrectionParser.parse(words)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"不是3号楼 是5号楼, 5号楼, 3号楼", "是西门不是东门, 西门, 东门", "不在地库在车棚, 车棚, 地库", "1号楼是我妈家 我这儿是10号楼, 10号楼, 1号楼"})
    void dropsThePlaceThatTheResidentDenies(String words, String kept, String dropped) {
        assertThat(CorrectionParser.withoutNegatedPart(words)).contains(kept).doesNotContain(dropped);
    }

    @ParameterizedTest
    @ValueSource(strings = {"3号楼停水了", "3号楼的灯不是很亮", "是不是3号楼停水了啊，急", "3号楼停电，应该是跳闸了", "3号楼有人把柜子搬到楼道了", "3号楼漏水，我家在顶楼"})
    void keepsAPlaceThatIsNotDenied(String words) {
        assertThat(CorrectionParser.withoutNegatedPart(words)).contains("3号楼");
    }
}
