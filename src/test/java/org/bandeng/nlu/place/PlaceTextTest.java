package org.bandeng.nlu.place;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlaceTextTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            叁號樓二單元 | 3号楼2单元
            12 号 楼 1 单 元 | 12号楼1单元
            三杠二杠五零幺 | 3-2-501
            3.2.501 | 3-2-501
            3/2/501 | 3-2-501
            8-2单元 | 8号楼2单元
            五百零一 | 501
            """)
    void spellingsOfAnAddressAreUnified(String said, String text) {
        assertThat(Corrections.apply(PlaceText.normalize(said))).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            三号漏二但元 | 3号楼2单元
            五好楼伞单元 | 5号楼3单元
            六洞的灯 | 6栋的灯
            B坐 | b座
            二起三栋 | 2期3栋
            """)
    void misheardAddressWordsAreCorrected(String heard, String text) {
        assertThat(Corrections.apply(PlaceText.normalize(heard))).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"3号漏水", "3号楼1-2单元", "3号楼2门口", "是不是3号楼", "不是3号楼吗", "我家住3号楼"})
    void wordsThatOnlyResembleMistakesAreKept(String said) {
        assertThat(Corrections.apply(PlaceText.normalize(said))).isEqualTo(said);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3号楼，不对，5号楼 | 5号楼 | 3号楼
            不是3号楼是5号楼 | 5号楼 | 3号楼
            3号楼1单元，说错了，2单元 | 3号楼 | 1单元
            11月3号2单元停水 | 2单元 | 3号
            5号楼一栋楼都停电 | 5号楼 | 1栋
            东门口结了一层冰 | 东门 | 1层
            """)
    void onlyTheAddressThatIsMeantRemains(String said, String meant, String dropped) {
        assertThat(Corrections.apply(PlaceText.normalize(said))).contains(meant).doesNotContain(dropped);
    }
}
