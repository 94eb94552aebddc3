package org.bandeng.studio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.interpreter.ForcedReadings.RELEASE;

import java.util.List;
import java.util.Map;
import org.bandeng.conversation.TurnResult;
import org.bandeng.dialog.DialogAction;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.reading.CommandBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Words belong to their subject unless there is evidence of another matter. */
class OneSubjectTest {

    private final ForcedConversation talk = new ForcedConversation(RELEASE, Map.of());

    @ParameterizedTest
    @CsvSource({
        "12号楼后面工地深夜施工扰民, 工地的灯光整夜照着，居民无法入睡",
        "12号楼后面工地深夜施工扰民, 严重影响小区居民生活",
        "3号楼2单元平台上垃圾多年未清, 保洁说不归她管，管家说上去得另外请人，让我自己想办法",
        "3号楼3单元有人私建砖房, 希望借这次老旧小区改造的机会一并拆掉，还地于民",
        "7号楼2单元电动车充电口严重不足, 西门边有块闲置空地，建议加以利用，做到疏堵结合",
        "3号楼2单元楼道灯坏了, 难道要等人摔了才修吗",
        "2号楼1单元楼道贴满了小广告, 开锁的、贷款的、回收老酒的，从一楼一直盖章盖到七楼，找不到巴掌大的白墙",
        "3号楼1单元篮筐歪了一暑假, 网没了，板子也裂了",
        "2号楼3单元门口电动车乱停, 车棚就在五十米外，那些人就是不肯多走两步",
        "6号楼楼下棋牌室半夜太吵, 想问下这家店有没有营业执照？",
        "9号楼旁边的工地夜里打桩, 我要投诉幸福里旁边的工地，夜里打桩噪音扰民，老人睡不好",
        "1号楼1单元楼道堆了杂物, 找物业也没用，需要你们派人来看下，谢谢",
        "7号楼的饭店油烟太大, 我是这个小区的业主，买房的时候开发商说楼下不会开餐饮",
        "东门的垃圾好几天没人清, 清运车每天凌晨四点来，轰隆隆的声音要响半个多小时，周围几栋楼的住户没有一个不被吵醒的"
    })
    void anExplanationStaysOnTheTicket(String report, String words) {
        talk.say(report);

        TurnResult result = talk.say(words);

        assertThat(talk.opened()).isEmpty();
        assertThat(talk.done.toString()).contains(words).doesNotContain("Prioritize", "BindHome");
        assertThat(result.after().dialogState().top()).isNull();
        assertThat(result.after().confirmation()).isNull();
    }

    @ParameterizedTest
    @CsvSource({"START, 0.65", "START, 1", "ASK, 0.65", "ASK, 1"})
    void itStaysWhateverAModelGuesses(Verb verb, double probability) {
        String words = "清运车每天凌晨四点来，轰隆隆的声音要响半个多小时，周围几栋楼的住户没有一个不被吵醒的";
        talk.say("东门的垃圾好几天没人清");

        TurnResult result = talk.say(
                words,
                forced -> new CommandBuilder(forced.situation(), forced.message())
                        .build(List.of(new Label(verb, "", "", words)), probability)
                        .orElseThrow());

        assertThat(talk.done).contains(new DialogAction.AddToTicket(SimulatedTickets.NUMBER, words));
        assertThat(result.reply()).contains("另一件事");
    }

    @ParameterizedTest
    @CsvSource({
        "另外楼道的窗户从去年冬天起就关不严，一下雨墙皮就往下掉，找了好几回都没人来看, facilities",
        "电梯也坏了, elevator",
        "家里一点水都没有，饭都做不了, water-power-gas-heating",
        "我想反映另外一个问题，楼上天天半夜唱歌，吵得睡不着, noise",
        "我们单元还有个问题，垃圾三天没人收了，臭得很, sanitation",
        "跟你们说一下，南门有好几只流浪狗，天天追着人叫, pets",
        "楼上也天天半夜唱歌，吵得我们一家人都睡不着觉, noise",
        "好的，哦对了电梯有异响, elevator",
        "东门那边的垃圾好几天没人清了，味道特别大, sanitation",
        "我刚才遛弯的时候看见，南门的路灯不亮了好几盏, lighting",
        "5号楼2单元门口的垃圾已经一个多星期没有人来清理了，味道很大，大家都绕着走, sanitation",
        "电梯按钮失灵, elevator"
    })
    void evidenceBeginsAnotherMatter(String words, String category) {
        talk.say("3号楼2单元楼道灯坏了");

        talk.say(words);

        assertThat(talk.opened()).extracting(DialogAction.OpenTicket::category).containsExactly(category);
    }

    @ParameterizedTest
    @ValueSource(strings = {"现在越漏越大，流到电闸上了", "都滴到空开上了", "这下坏了，水跑到电盒子里了"})
    void aLeakThatReachesTheFuseBoxRaisesTheAlarm(String words) {
        talk.say("3号楼2单元601屋顶渗水");

        assertThat(talk.say(words).reply()).contains("别碰湿了的电闸");
        assertThat(talk.done).hasAtLeastOneElementOfType(DialogAction.RaiseAlarm.class);
    }

    @Test
    void aBrokenThingNeedsNoFurtherDescription() {
        talk.say("3号楼2单元301门铃坏了");

        assertThat(talk.opened()).extracting(DialogAction.OpenTicket::category).containsExactly("home-repair");
    }

    @ParameterizedTest
    @CsvSource({"家里没电了, 我妈要用制氧机，今天能来吗, true", "家里没电了, 孩子还要写作业, false", "卫生间漏水, 总闸关了还在流水, false"})
    void aPieceIsCheckedForDangerWithItsReport(String report, String words, boolean warned) {
        talk.say("3号楼2单元601" + report);

        assertThat(talk.say(words).reply().contains("请马上打")).isEqualTo(warned);
    }

    @Test
    void aFaultBesidePraiseReachesAPerson() {
        talk.say("表扬一下12号楼1单元的保洁大姐，扫得真干净");

        String words = "就是二楼灯坏了，有空换一下";

        TurnResult result = talk.say(
                words,
                forced -> new CommandBuilder(forced.situation(), forced.message())
                        .build(List.of(new Label(Verb.COMMENT, "", SimulatedTickets.NUMBER, words)), 1)
                        .orElseThrow());

        assertThat(result.reply()).contains("另一件事");
        assertThat(talk.done).hasAtLeastOneElementOfType(DialogAction.HandOver.class);
    }

    @Test
    void aRemarkReplacesNoCategory() {
        talk.say("我爸一个人住10号楼1单元202，八十多了");
        talk.say("想请社区有空上门看看他");

        assertThat(talk.say("他耳朵背，敲门大点声").reply()).contains("记").doesNotContain("改按");
    }

    @Test
    void theOfferRegistersTheWordsWithoutTheirBeingTypedAgain() {
        talk.say("12号楼后面工地深夜施工扰民");
        assertThat(talk.say("工地的灯光整夜照着，居民无法入睡").reply()).contains("另一件事");
        assertThat(talk.say("是盖商场的工地").reply()).isEqualTo("这句也记上了。");

        talk.say("另一件事");

        assertThat(talk.opened())
                .singleElement()
                .satisfies(ticket -> assertThat(ticket.words()).startsWith("工地的灯光整夜照着"));
    }

    @Test
    void withoutSuchWordsTheCommandAsksForThem() {
        talk.say("3号楼2单元楼道灯坏了");

        assertThat(talk.say("另一件事").reply()).contains("请说");
        talk.say("3号楼2单元楼道窗户关不上");

        assertThat(talk.opened())
                .extracting(ticket -> ticket.category() + " " + ticket.summary())
                .containsExactly("facilities 3号楼2单元楼道窗户关不上");
    }

    @Test
    void aPlaceWithItsStoryAnswersWhere() {
        talk.say("想装个充电桩太难了");

        talk.say("地下车库，我租的固定车位，租了两年");

        assertThat(talk.opened())
                .extracting(ticket -> ticket.category() + " " + ticket.placeText())
                .containsExactly("ev-charging 幸福里地下车库");
    }

    @ParameterizedTest
    @CsvSource({"全小区，请尽快解决, 幸福里", "每栋楼都有, 幸福里", "喷水池旁边，请尽快解决, 喷水池旁边", "这个事情已经拖了很久了大家都很生气, 幸福里"})
    void aSentenceIsNoPlace(String answer, String place) {
        talk.say("垃圾没人清");

        talk.say(answer);
        if (talk.opened().isEmpty()) {
            talk.say("希望你们赶紧处理一下不要再拖了");
        }

        assertThat(talk.opened()).extracting(DialogAction.OpenTicket::placeText).containsExactly(place);
    }

    @ParameterizedTest
    @CsvSource({
        "2号楼后院有人违建，盖了三层, 幸福里2号楼",
        "7号楼的饭店油烟太大, 幸福里7号楼",
        "我是8号楼2单元501的老王，早上去买菜，回来走到9号楼门口，地砖翘起来一块, 幸福里9号楼",
        "挨着2号楼的5号楼1单元门禁坏了, 幸福里5号楼1单元"
    })
    void thePlaceIsReadWithoutAQuestion(String report, String place) {
        talk.say(report);

        assertThat(talk.opened()).extracting(DialogAction.OpenTicket::placeText).containsExactly(place);
    }

    @ParameterizedTest
    @ValueSource(strings = {"打错了", "不好意思，说错了"})
    void aReportThatIsTakenBackIsNotRegistered(String words) {
        talk.say("楼道灯坏了");

        talk.say(words);

        assertThat(talk.say(words).reply()).contains("不报了吗");
        assertThat(talk.opened()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"物业在不", "停", "坏"})
    void wordsWithoutAMatterOpenNothing(String words) {
        assertThat(talk.say(words).reply()).contains("请说");
        assertThat(talk.opened()).isEmpty();
    }
}
