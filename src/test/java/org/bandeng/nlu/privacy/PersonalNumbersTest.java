package org.bandeng.nlu.privacy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the ways in which residents write numbers, and what is left of a text that leaves the system. */
class PersonalNumbersTest {

    @ParameterizedTest
    @CsvSource({
        "138-1234-5678, PHONE",
        "138.1234.5678, PHONE",
        "+86 13812345678, PHONE",
        "008613812345678, PHONE",
        "１３８１２３４５６７８, PHONE",
        "幺三八一二三四五六七八, PHONE",
        "0512-65123456, PHONE",
        "（010）6512 3456, PHONE",
        "11010519491231002X, IDENTITY",
        "110105 19491231 002x, IDENTITY",
        "苏E·12345, PLATE",
        "沪ad12345, PLATE"
    })
    void findsTheWholeNumberHoweverItIsWritten(String number, PersonalData.Kind kind) {
        assertThat(PersonalData.find("这是" + number + "，谢谢"))
                .containsExactly(new PersonalData.Found(kind, 2, 2 + number.length()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tel13812345678",
                "vx13812345678",
                "8613812345678",
                "138—1234—5678",
                "138  1234  5678",
                "13812345678-13912345678",
                "13812345678 13912345678",
                "13812345678/13912345678",
                "501 13812345678",
                "3-2-501-13812345678"
            })
    void aMobileNumberIsFoundBesideOtherNumbers(String text) {
        assertThat(PersonalData.mask(text)).doesNotContain("1234");
    }

    @ParameterizedTest
    @ValueSource(strings = {"客服400-123-4567没人接", "打了95598", "20261123开始停水", "快递SF13812345678丢了", "3-2-1501漏水"})
    void hotlinesDatesAndParcelNumbersAreNotPersonal(String text) {
        assertThat(PersonalData.find(text)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "小区300户停水, 小区300户停水",
        "南门110来过了, 南门110来过了",
        "501室漏水, 漏水",
        "3-2-501漏水, 漏水",
        "3号楼2单元5楼501漏水, 5楼漏水",
        "1502家半夜装修, 家半夜装修",
        "修门200元太贵, 修门200元太贵",
        "3号楼2单元501漏水, 漏水",
        "十二栋三单元电梯坏了, 电梯坏了",
        "Ａ座１２０３室停电, 停电",
        "楼道灯坏了，我叫李桂芳，电话138 1234 5678, 楼道灯坏了",
        "停水3天了, 停水3天了"
    })
    void textThatLeavesTheSystemNamesNoPersonAndNoDoor(String said, String left) {
        assertThat(PersonalData.anonymize(said)).isEqualTo(left);
    }
}
