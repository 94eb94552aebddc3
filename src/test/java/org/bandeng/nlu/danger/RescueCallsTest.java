package org.bandeng.nlu.danger;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RescueCallsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "120打了",
                "120打咧 你们快来个人",
                "120打好了 叫门卫开门",
                "120打罢了",
                "救护车叫啦",
                "打咗120",
                "已经打过120了",
                "我爸晕倒了 救护车叫了",
                "3号楼2单元 已报警",
                "刚打了110",
                "120在路上",
                "邻居报过警了",
                "打了120",
                "救护车在路上",
                "已经报警了",
                "报警了",
                "120到了",
                "120到门口了 被车堵着进不来",
                "救护车到南门了被车挡住了",
                "120打了还没到",
                "120打了 快来人",
                "120打了还要干啥",
                "120打了你们也赶紧来",
                "120打了 还没人接单"
            })
    void aFinishedCallCounts(String words) {
        assertThat(RescueCalls.isStated("injury", words)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "还没打120",
                "打120啦",
                "120打哒冇",
                "打咗120 打唔通",
                "120打了 打不通",
                "你们打120了吗",
                "快打120",
                "给物业打了电话",
                "燃气报警器报警了",
                "呼吸机报警了",
                "警察打了人",
                "1120打了",
                "有人在路上晕倒了快打120",
                "老人倒在路上快叫救护车",
                "我被人打了快报警",
                "我被人打了110快来",
                "他打了我 报警",
                "有人在路上晕倒了 120",
                "120打了没人接",
                "120打了，占线",
                "120打了没",
                "120打了？",
                "好像有人打了120",
                "120打了 快报警",
                "要打120了",
                "120打了吗你们赶紧来",
                "120打了没你们赶紧来",
                "等救护车来了还要干啥",
                "120打了又取消了要不要紧",
                "叫了救护车要花好多钱",
                "报了警他会再打我",
                "@打了",
                "等救护车来了",
                "电动车报警了"
            })
    void otherWordsDoNot(String words) {
        assertThat(RescueCalls.isStated("injury", words)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"快打120", "帮我叫救护车", "120打了没人接", "打不通", "还没打"})
    void aPleaOrAFailedCallStillNeedsTheNumber(String words) {
        assertThat(RescueCalls.isStillNeeded(words)).isTrue();
    }

    @Test
    void anAmbulanceIsNotEnoughForAFire() {
        assertThat(RescueCalls.isStated("fire", "着火了 120打了")).isFalse();
        assertThat(RescueCalls.isStated("fire", "着火了 119打了")).isTrue();
    }
}
