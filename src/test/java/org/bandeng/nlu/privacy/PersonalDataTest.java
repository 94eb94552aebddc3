package org.bandeng.nlu.privacy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests finding, masking and removing personal data in messages. */
class PersonalDataTest {

    @ParameterizedTest
    @CsvSource({
        "请打13800138000找王丽华,请打138****8000找王**",
        "我叫王丽华，住3栋,我叫王**，住3栋",
        "王师傅什么时候来,王师傅什么时候来",
        "身份证110105194912310021,身份证110*************21",
        "张建国家的狗又在叫,张**家的狗又在叫",
        "楼上刘桂兰天天剁馅,楼上刘**天天剁馅",
        "关于卫生的事,关于卫生的事",
        "关于成立业委会,关于成立业委会",
        "打我手机或87654322,打我手机或876*****",
        "有事请打8812345,有事请打881****",
        "联系方式：8812345,联系方式：881****",
        "维修基金还剩8812345元,维修基金还剩8812345元",
        "给物业打3000000元,给物业打3000000元",
        "我叫王家乐,我叫王**",
        "我叫李想，住3栋,我叫李*，住3栋",
        "我叫张可欣住3栋,我叫张**住3栋",
        "姓名：刘书来,姓名：刘**",
        "业主陈家豪不在,业主陈**不在",
        "王家乐 13812345678,王** 138****5678",
        "谢谢王家乐师傅,谢谢王**师傅",
        "我是李家村的,我是李家村的",
        "我叫车去医院,我叫车去医院",
        "我叫王师傅来修,我叫王师傅来修",
        "京A12345乱停,京A1****乱停",
        "12345热线没人接,12345热线没人接",
    })
    void masksPersonalData(String said, String masked) {
        assertThat(PersonalData.mask(said)).isEqualTo(masked);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "铁疙瘩又罢工了，我叫李桂芳13800138000。|铁疙瘩又罢工了，",
                "我叫李桂芳|我叫李**",
                "楼道灯坏了，急|楼道灯坏了，急",
                "张奶奶家停电了，谢谢|奶奶家停电了，谢谢",
                "灯坏了打我电话13812345678，谢谢|灯坏了打我电话，谢谢",
                "苏A12345的车挡路了，快来|的车挡路了，快来",
                "楼倒灯唔亮咯 我住3栋2单元 王秀兰 13987654321|楼倒灯唔亮咯 我住3栋2单元",
                "楼道灯坏了我叫李桂芳13800138000|楼道灯坏了我叫",
            })
    void removesPersonalData(String said, String left) {
        assertThat(PersonalData.remove(said)).isEqualTo(left);
    }

    @Test
    void aDictatedNumberIsRemoved() {
        assertThat(PersonalData.remove("找我138，0000，3333")).doesNotContain("0000");
    }

    @Test
    void aNameIsNotMatchedAcrossALineBreak() {
        assertThat(PersonalData.find("找保安\n我家门坏了")).isEmpty();
    }

    @Test
    void removesPhoneNumbersWithSpacesOrBeyondTheSearchLimit() {
        assertThat(PersonalData.remove("楼道灯坏了，电话138 1234 5678")).isEqualTo("楼道灯坏了，");
        assertThat(PersonalData.remove("楼道灯坏了，".repeat(100) + "13812345678")).doesNotContain("138");
    }
}
