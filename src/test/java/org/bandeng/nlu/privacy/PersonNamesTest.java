package org.bandeng.nlu.privacy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A name that is missed reaches people who do not handle the ticket. A word taken for a name garbles the report. */
class PersonNamesTest {

    @ParameterizedTest
    @CsvSource({
        "我叫欧阳晓燕, 欧阳晓燕",
        "联系人扎西·次旦, 扎西·次旦",
        "我叫古丽·买买提，住3栋, 古丽·买买提",
        "免贵姓陈, 陈",
        "我妈叫孙腊梅，今年八十, 孙腊梅",
        "户主：钱途, 钱途",
        "感谢温医生, 温",
        "李阿姨和赵大爷吵起来了, 李 赵",
        "请转告周杨，车挪一下, 周杨",
        "我叫方便面都买不到, ''",
        "联系人：马兰花, 马兰花",
        "我叫金国平, 金国平"
    })
    void findsTheWholeNameAndNothingAroundIt(String words, String names) {
        assertThat(namesIn(words)).isEqualTo(names);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "保安师傅不在",
                "找个水管师傅",
                "楼道灯总是不亮",
                "水管总漏水",
                "业主高空抛物",
                "我是路过的",
                "3号楼的路灯不亮",
                "张志华路积水了",
                "2单元的门锁坏了",
                "电梯总出故障",
                "3号楼的水泵不转了",
                "5号楼的井盖没了"
            })
    void ordinaryWordsAreNoNames(String words) {
        assertThat(namesIn(words)).isEmpty();
    }

    private static String namesIn(String words) {
        return PersonalData.find(words).stream()
                .filter(found -> found.kind() == PersonalData.Kind.NAME)
                .map(found -> words.substring(found.from(), found.to()))
                .collect(Collectors.joining(" "));
    }
}
