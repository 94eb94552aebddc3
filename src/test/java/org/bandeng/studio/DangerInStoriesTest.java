package org.bandeng.studio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.interpreter.ForcedReadings.RELEASE;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.bandeng.dialog.DialogAction;
import org.bandeng.interpreter.KnownTicket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the words about danger in a story lead to, whether it comes whole or in pieces. */
class DangerInStoriesTest {

    private static final String QUESTION = "有没有人有危险";
    private static final String REPORT = "去年小区着过两次火";
    private static final String DOUBTFUL = "消防车都进不来";

    private final ForcedConversation talk = new ForcedConversation(RELEASE, Map.of());

    static Stream<String> lettersWithHarm() {
        return Stream.of(
                "3栋底下的饭店在后门放了几吨甲醇",
                "小区的绿化什么时候才能有人养护？草坪都秃了。二栋架空层里还堆着好几吨拆下来的电动车锂电池。希望尽快补种",
                "小区绿化长期无人养护，草坪都秃了。门口台阶上那块水沟铁板是活动的，一踩就翻，这礼拜已经摔了三位老人，一个脑出血，铁板还是老样子。希望尽快补种",
                "3栋底下的饭店油烟扰民已经很久了。每天营业到凌晨两点，吵得人睡不着。他们还在后门放了几吨甲醇，就在我们卧室的正下方，大家都提心吊胆。请有关部门尽快处理",
                "关于小区门面违规经营的问题。我们小区临街的门面本来规划的是便利店。现在被改成了烟花爆竹批发点，里面堆放了几百箱烟花，楼上就是住户。希望领导重视",
                "小区东门的垃圾房又脏又臭，老鼠到处跑。最近发现里面还有几十个废旧煤气罐和一些不知道装着什么的化工桶",
                "我们小区门口的十字路口一直没有红绿灯，上下班时间车流量很大。居民过马路非常不方便，多次反映都没有下文。"
                        + "上个月就发生了一起交通事故，一辆渣土车撞上电动车，造成两人重伤。恳请有关部门尽快安装红绿灯");
    }

    @ParameterizedTest
    @MethodSource("lettersWithHarm")
    void harmInALetterIsForToday(String letter) {
        says(letter);

        assertThat(ticket().today()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("lettersWithHarm")
    void harmInOneOfItsPiecesIsForToday(String letter) {
        says(letter.split("。"));

        assertThat(ticket().today()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"3号楼2单元楼上天天半夜拖桌子。我找过他们好几次。我心脏不好，上个月还住了一次院。请社区帮忙调解", "小区东门摆摊的太多。地上都是菜叶子。人车混行，迟早要出事故。请城管来看看"})
    void aLetterWithoutHarmCanWait(String letter) {
        says(letter);

        assertThat(ticket().today()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"3号楼2单元楼道灯坏了, 孩子放学回来都看不见路", "3号楼2单元楼上的狗一直叫, 今晚再叫我就报警", "3号楼2单元楼上太吵, 再蹦就报警"})
    void aConsequenceOrAThreatIsNoted(String report, String piece) {
        assertThat(says(report, piece)).noneMatch(reply -> reply.contains(QUESTION));

        assertThat(talk.done).hasAtLeastOneElementOfType(DialogAction.AddToTicket.class);
        assertThat(ticket().urgent()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"万一再着火怎么办/希望你们重视", "万一着火了跑都跑不掉/上个月又冒烟了/好的", "不是/通道全被车占了/消防车根本进不来"})
    void aStoryGetsTheQuestionOnce(String pieces) {
        assertThat(says(REPORT, DOUBTFUL))
                .filteredOn(reply -> reply.contains(QUESTION))
                .hasSize(1);

        assertThat(says(pieces.split("/"))).noneMatch(reply -> reply.isEmpty() || reply.contains(QUESTION));
        assertThat(ticket().urgent()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"万一再着火怎么办/是", "通道上还堆着好多纸箱子/万一再着火怎么办/是", "现在又着火了", "不是/现在又着火了"})
    void aLateYesOrAClearEmergencyRaisesTheAlarm(String pieces) {
        says(REPORT, DOUBTFUL);

        says(pieces.split("/"));

        assertThat(ticket().urgent()).isTrue();
    }

    @Test
    void aFurtherDangerGetsTheNumberAndStaysOpen() {
        says(REPORT, DOUBTFUL, "不是");

        assertThat(talk.say("楼道里好像有股糊味").reply()).contains("119", "救命").doesNotContain(QUESTION);

        says("是");
        assertThat(ticket().urgent()).isTrue();
    }

    @Test
    void aStoryWithoutATicketGetsTheQuestionOnceToo() {
        assertThat(says("小区以前煤气泄漏过", "那次有两个人煤气中毒", "管道到现在没换"))
                .filteredOn(reply -> reply.contains(QUESTION))
                .hasSize(1);
    }

    @Test
    void anUnsureAnswerGetsTheNumberAgain() {
        says(REPORT, DOUBTFUL);

        assertThat(talk.say("我也不太确定").reply()).contains("119");
    }

    @ParameterizedTest
    @ValueSource(strings = {"就在1栋南边", "3号楼2单元"})
    void aPlaceBesideTheOpenQuestionMovesTheTicket(String place) {
        says(REPORT, DOUBTFUL);

        talk.say(place);

        assertThat(talk.done).hasAtLeastOneElementOfType(DialogAction.LocateTicket.class);
    }

    @Test
    void wordsOfDespairAlwaysGetTheHelpline() {
        says(REPORT, DOUBTFUL, "不是");

        assertThat(talk.say("愁得我想跳楼").reply()).contains("12356");
    }

    private List<String> says(String... messages) {
        return Stream.of(messages).map(message -> talk.say(message).reply()).toList();
    }

    private KnownTicket ticket() {
        return Objects.requireNonNull(talk.tickets.state().ticket());
    }
}
