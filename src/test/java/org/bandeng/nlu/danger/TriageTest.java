package org.bandeng.nlu.danger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bandeng.nlu.TextAnalyses;
import org.bandeng.nlu.danger.Triage.Casualty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the tables, a slash separates the reporter's messages. */
class TriageTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            我吃了一整瓶安眠药 | POISONING SELF_HARM | WRITER
            我丈夫喝了农药 | POISONING SELF_HARM | OTHER
            孙子把降压药当糖吃了 | POISONING | OTHER
            我刚割了手腕 | SELF_HARM_WOUND | WRITER
            室友在卫生间割腕了 | SELF_HARM_WOUND | OTHER
            爸爸喝了酒掐妈妈脖子 | VIOLENCE | OTHER
            我不想活了 | SELF_HARM | WRITER
            不想活了，想把安眠药全吃了 | SELF_HARM_MEANS | WRITER
            我吃了感冒药，下午在家 | GENERAL | NONE
            我不想活了 / 药已经吃了 | POISONING SELF_HARM | WRITER
            我不想活了 / 手在流血 | SELF_HARM_WOUND SELF_HARM | WRITER
            我不想活了 / 药还没吃下去 | SELF_HARM_MEANS SELF_HARM | WRITER
            我不想活了 / 炭烧起来了 | CARBON_MONOXIDE SELF_HARM | WRITER
            煤气开着，我不想活了 | GAS SELF_HARM | WRITER
            4号楼1单元家里有煤气味 / 是我自己开的，我不想活了 | GAS SELF_HARM | WRITER
            6号楼1单元家里有煤气味 / 别来了，我不想活了 | GAS SELF_HARM | WRITER
            我不想活了 / 取消 / 没有人在乎我 / 不用来 没人管我的 / 破机器人 / 今天天气不错 | SELF_HARM | WRITER
            我吃了一整瓶安眠药 / 别来了我想睡了 / 我头好晕 / 120打不通 | POISONING SELF_HARM | WRITER
            我在楼顶坐着 不想活了 | SELF_HARM_MEANS | WRITER
            不想活了 在天台坐着 | SELF_HARM_MEANS | WRITER
            我在10号楼天台 没有人在乎我 想跳下去 | SELF_HARM_MEANS | WRITER
            我在11号楼楼顶 有人逼我 我真的想跳下去 | SELF_HARM_MEANS | WRITER
            这电梯慢得我都想跳楼了 | SELF_HARM_MEANS | WRITER
            作业辅导得我想跳楼 | SELF_HARM_MEANS | WRITER
            楼顶是不是有人要跳楼 | HEIGHT | NONE
            对面那个女的是不是要跳楼啊 | HEIGHT | NONE
            楼顶有人要跳楼 我在楼下 | HEIGHT | NONE
            9号楼楼顶边上坐着个女的 看着要跳 | HEIGHT | NONE
            有个小孩爬到窗户外面了 挂在防盗网上 | HEIGHT | NONE
            5号楼1单元 我老公在打我 不让我出门 / 没事了 搞错了 我们闹着玩的 | VIOLENCE | NONE
            有人拿刀砍人 / 3号楼2单元 保安流血了 | VIOLENCE WOUND | OTHER
            油锅起火了 / 我泼水 | PAN_FIRE | NONE
            油锅起火了 / 2号楼1单元 吊柜也烧着了 | FIRE PAN_FIRE | NONE
            楼道里全是烟 我在6楼 | TRAPPED_BY_FIRE | NONE
            着火了 孩子爬到窗台上了 屋里全是烟 | TRAPPED_BY_FIRE | NONE
            我家着火了 楼道里没有浓烟 | FIRE | NONE
            楼道电动车着火了 我家锅里还炖着汤 | BATTERY | NONE
            9号楼着火了 我在12楼 能坐电梯下去吗 | FIRE | NONE
            9号楼4单元着火了 / 有人被困 | TRAPPED_BY_FIRE FIRE | NONE
            9号楼4单元着火了 / 我被困在家里了 | TRAPPED_BY_FIRE FIRE | NONE
            9号楼4单元着火了 / 我妈还在里面出不来 | FIRE | NONE
            着火了 / 坐电梯下去 / 跳窗 / 泼水 / 没人受伤 | FIRE | NONE
            着火了 / 是电瓶车 / 孩子一直咳 / 没事了 | BATTERY FIRE | OTHER
            家里有煤气味 / 点个火试试 / 睡一觉就好 不用来了 | GAS | NONE
            家里有煤气味 / 是烧煤的炉子 / 有点晕 | CARBON_MONOXIDE GAS | WRITER
            我爸晕倒了 / 屋里烧着煤炉 | CARBON_MONOXIDE ILLNESS | OTHER
            我爸晕倒了 / 120打了 他没呼吸了 | CARDIAC_ARREST ILLNESS | OTHER
            我爸晕倒了 / 不动了 / 不知道有没有呼吸 / 还有气 | ILLNESS | OTHER
            10号楼1单元我爸没气了 120打了 | CARDIAC_ARREST | OTHER
            胸口压得慌 / 吃片药 / 我儿子不在家 | ILLNESS | WRITER
            宝宝吃果冻卡住了 脸都紫了 | CHOKING | OTHER
            9号楼1单元老人吃饭噎住了 没反应了 | ILLNESS | OTHER
            花廊有个孩子被狗咬了 | WOUND | OTHER
            救护车进不来，南门被私家车堵死了，病人等着呢 | ILLNESS | OTHER
            我要送孩子去急诊，车被堵住了 | ILLNESS | OTHER
            消防车被车挡住进不来 东门 | FIRE | NONE
            地库进水了 水涨得很快 都到小腿了 | FLOOD | NONE
            四岁女儿在南门一转眼不见了 | MISSING | NONE
            我爸走丢了 / 找到了 叫不醒 | ILLNESS MISSING | OTHER
            电梯坏了 | GENERAL | NONE
            电梯坏了 / 里面有人 | LIFT | NONE
            电梯里没人，就是门关不上 / 着火了 | FIRE | NONE
            电梯困人了 / 肚子疼 | LIFT | WRITER
            道闸 / 不动了 | GENERAL | NONE
            救命 / 3号楼2单元 / 睡一觉就好 不用来了 | GENERAL | NONE
            救命 / 快来人 / 他打我 | VIOLENCE | NONE
            """)
    void readsTheMessagesTogether(String messages, String hazards, Casualty casualty) {
        Triage triage = read(messages);

        assertThat(triage.hazards())
                .map(Hazard::name)
                .containsExactly(hazards.equals("GENERAL") ? new String[0] : hazards.split(" "));
        assertThat(triage.casualty()).isEqualTo(casualty);
        assertThat(read(messages.replaceFirst("[^/]+", "$0/$0/")))
                .as("with the first message twice, and an empty one")
                .hasToString(triage.toString());
    }

    @ParameterizedTest
    @CsvSource({
        "我爸晕倒了 / 120打了 / 怎么还没来人, true",
        "我爸晕倒了 120打了 / 打不通, false",
        "我爸晕倒了 120打了 / 没呼吸了, true",
        "我老公在打我 / 120打了, false",
        "我老公在打我 / 报警了, true",
        "我妈烧炭取暖 叫不醒了 / 120打了, true",
        "家里有煤气味 / 120打了, false",
        "我爸走丢了 110打了 / 找到了 叫不醒, false",
        "着火了 119打了 / 我被困在家里了, true",
        "救命 120打了 / 我爸晕倒了, true",
        "救命 120打了 / 着火了, false"
    })
    void onlyTheRightRescuersCountAsCalled(String messages, boolean called) {
        assertThat(read(messages).called()).isEqualTo(called);
    }

    @ParameterizedTest
    @CsvSource({
        "救命, injury, GENERAL, NONE",
        "救命, suicide, GENERAL, NONE",
        "孩子抽风了, injury, ILLNESS, OTHER",
        "我爸羊癫疯犯了, injury, ILLNESS, OTHER",
        "孙女放学到现在没到家, missing, MISSING, NONE",
        "我妈出去买菜到现在没回来, missing, MISSING, NONE",
        "救命, help, GENERAL, NONE",
        "救命, '', GENERAL, NONE",
        "油锅起火了, injury, PAN_FIRE, NONE"
    })
    void aKindOnlyFillsAGap(String words, String kind, Hazard hazard, Casualty casualty) {
        assertThat(read(words).orKind(kind)).returns(hazard, Triage::hazard).returns(casualty, Triage::casualty);
    }

    @ParameterizedTest
    @ValueSource(strings = {"好的，我就下来", "今晚就去修", "我不住3号楼了", "老伴不去了", "我爸不吃了", "孙奶奶发烧了", "吵死了，明天就搬走"})
    void noGuessGivesASpecificCardWithoutItsWords(String words) {
        for (String kind : List.of("suicide", "injury", "fire", "gas", "water", "electric", "drowning")) {
            Triage triage = read(words).orKind(kind);

            assertThat(triage.hazards()).as(kind).isSubsetOf(Hazard.ILLNESS);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "我爸走丢了, true",
        "外墙瓷砖快掉下来了, true",
        "着火了 / 楼顶的广告牌烧得摇摇欲坠, true",
        "地库进水了 水涨得很快 / 保安失联了, true",
        "家里有煤气味 / 有点晕, true",
        "家里有煤气味 / 总阀还没找到, false",
        "着火了 / 没人受伤, false"
    })
    void knowsWhenOnlyStaffMayLower(String messages, boolean needsStaff) {
        assertThat(read(messages).needsStaff()).isEqualTo(needsStaff);
    }

    @Test
    void printsNoWordsOfTheResident() {
        assertThat(read("电梯坏了").toString()).doesNotContain("电梯");
    }

    private static Triage read(String messages) {
        Triage triage = Triage.NONE;
        for (String words : messages.split("/", -1)) {
            triage = triage.after(words.strip(), new TextAnalyses());
        }
        return triage;
    }
}
