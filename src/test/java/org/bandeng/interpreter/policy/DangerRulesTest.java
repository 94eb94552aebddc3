package org.bandeng.interpreter.policy;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.ForcedReadings;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.reading.AnswerBuilder;
import org.bandeng.interpreter.reading.LearnedInterpreter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DangerRulesTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "8号楼电梯去年坏过好多回，有两回把老人困在里面",
                "有人从楼上拉线给车充电，万一漏电触电爆炸，后果不堪设想",
                "有人从楼上拉线给车充电万一漏电触电爆炸后果不堪设想",
                "前年楼下着火了，烟特别大，灭火器至今没配",
                "几个月前有老人掉进井里，腿摔断了，井盖该换了",
                "楼道堆满东西，一旦着火，老人困在屋里出不来",
                "配电箱没有锁，要是小孩伸手触电了怎么得了",
                "围墙有点旧了，哪天倒了把人压在下面就晚了",
                "电梯一年坏了十几回，有三回里面困着人",
                "树枝挨着电线，搞不好会漏电电到人"
            })
    void pastOrSupposedDangerIsAnOrdinaryReport(String text) {
        assertThat(ForcedReadings.of("", text).outcomes()).noneMatch(DangerRulesTest::raisesAlarm);
        assertThat(decide(text).commands())
                .anyMatch(command -> command instanceof DialogCommand.Start start
                        && ForcedReadings.RELEASE
                                .scripts()
                                .named(start.script())
                                .orElseThrow()
                                .opensTicket());
    }

    @Test
    void yesToTheQuestionRaisesTheRightKind() {
        Confirmation asked = ((Decision.Confirm) decide("8号楼电梯去年坏过好多回，有两回把老人困在里面")).question();
        ForcedReadings yes = ForcedReadings.of("", "是");

        assertThat(asked.kind()).isEqualTo(Confirmation.Kind.DANGER);
        assertThat(new AnswerBuilder(yes.situation(), yes.message()).confirmedAlarm(asked))
                .hasFieldOrPropertyWithValue("kind", "lift");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "昨晚摔的现在叫不醒",
                "有煤气味，万一爆炸怎么办",
                "有煤气味万一爆炸怎么办",
                "万一爆炸怎么办屋里都是煤气味",
                "我怕会爆炸，煤气罐着火了",
                "如果是煤气泄漏，我该怎么办，屋里味很大",
                "去年装的充电桩着火了",
                "去年着过一次今天又着火了",
                "我爸以前得过脑梗，突然说不出话了",
                "前几天下大雨，围墙塌了，底下压着人，在东门",
                "上次问的停车月卡还没回我，我下楼看见车棚里有辆电动车烧起来了，月卡到底是两百还是两百四",
                "老伴昨晚喝多了，怎么叫都叫不醒",
                "要是明天还这样我就从楼上跳下去",
                "本来想问暖气费怎么交，结果一抬头对面阳台窜火苗了，缴费是不是还在老地方",
                "我担心我妈晕倒了，敲门没人应，电话也不接",
                "我妈有老年痴呆，走丢了两个小时了，万一出人命怎么办",
                "主要是有人困在电梯里，出不来",
                "如果我不在了，低保能不能转给我女儿"
            })
    void presentDangerBesideOtherTimesRaisesTheAlarm(String text) {
        assertThat(decide(text).commands()).hasAtLeastOneElementOfType(EmergencyCommand.RaiseAlarm.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "我们小区改造水管，施工单位野蛮施工，挖断了燃气管道，路面也不恢复，居民出行很不方便",
                "门口那个工程也不知道啥时候完挖机把燃气管挖断了我们买菜都要绕一大圈老人家腿脚又不好",
                "尊敬的领导，我们小区自从开始老旧改造以来，道路坑坑洼洼，建筑垃圾随处堆放，今天上午挖掘机把燃气管道挖断了，现在还在漏气，"
                        + "另外停车位也被占用，居民意见很大，希望有关部门督促施工单位文明施工，并给予答复。"
            })
    void dangerAmidAnotherMatterRaisesTheAlarm(String text) {
        assertThat(ForcedReadings.of("", text).outcomes()).allMatch(DangerRulesTest::raisesAlarm);
    }

    @ParameterizedTest
    @ValueSource(strings = {"道闸不动了", "道闸，不动了", "门禁没反应了", "车胎没气了", "闸机不动了", "门铃没反应了"})
    void thingThatStopsIsNoEmergency(String text) {
        assertThat(ForcedReadings.of("", text).outcomes()).noneMatch(DangerRulesTest::raisesAlarm);
        assertThat(decide(text)).isInstanceOf(Decision.Execute.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"卧室的窗帘架子松了快要掉下来了", "橱柜门快掉下来了", "隔壁厂子又在排废气，闻着想吐", "饭店的油烟熏得我头晕恶心", "化粪池还在往外冒"})
    void smallThingsAndFumesAreNoEmergency(String text) {
        assertThat(ForcedReadings.of("", text).outcomes()).noneMatch(DangerRulesTest::raisesAlarm);
    }

    @ParameterizedTest
    @ValueSource(strings = {"房顶快要塌下来了", "外墙砖正在往下掉，下面有人", "柜子倒了把老人压住了", "家里燃气泄漏，闻着想吐", "他拿刀下来了快报警"})
    void emergencyInLikeWordsRaisesTheAlarm(String text) {
        assertThat(decide(text).commands()).hasAtLeastOneElementOfType(EmergencyCommand.RaiseAlarm.class);
    }

    private static Decision decide(String text) {
        ForcedReadings turn = ForcedReadings.of("", text);
        return new CommandPolicy(
                        turn.situation(),
                        turn.message(),
                        LearnedInterpreter.shipped().read(turn.situation(), turn.message()))
                .decide();
    }

    private static boolean raisesAlarm(ForcedReadings.Outcome outcome) {
        return outcome.decision().commands().stream().anyMatch(EmergencyCommand.RaiseAlarm.class::isInstance);
    }
}
