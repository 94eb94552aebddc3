package org.bandeng.interpreter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.interpreter.policy.TodayRulesTest.ticket;

import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.policy.CommandPolicy;
import org.bandeng.interpreter.policy.Decision;
import org.bandeng.interpreter.reading.LearnedInterpreter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Everyday messages that sound like a danger or like another matter, beside those that are one. */
class LookAlikesTest {

    @ParameterizedTest
    @CsvSource({
        "暖气烧得跟着火似的 热死个人 能调小点不, question",
        "楼梯间跟着火似的 都是烟, alarm",
        "听说隔壁小区昨天电动车起火了 咱们充电棚有灭火器吗, none",
        "您好，看到新闻里有小区燃气泄漏爆炸，我家目前一切正常，想咨询一下如何安装燃气报警器。, none",
        "车棚电动车起火了 有灭火器吗, alarm",
        "13700002401 屋头有人, none",
        "屋头有人晕倒了, alarm",
        "车库E区058被占了 快点来人啊, none",
        "车库E区有人被压了 快点来人啊, alarm",
        "单元门打不开了，今晚就得有人来, none",
        "水管漏水，今晚就得有人来, none",
        "我今晚就去死, alarm",
        "车棚像着火了一样，好大的烟, alarm",
        "还在叫, none",
        "她还在叫救命, alarm"
    })
    void onlyADangerRaisesTheAlarm(String text, String expected) {
        assertThat(danger(text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "新闻里说燃气泄漏会爆炸 我家好像也有味 请问找谁",
        "隔壁小区是不是着火了",
        "别的小区昨天起火了咱们车棚冒烟正常吗",
        "新闻里说电池会炸我家电瓶冒烟了请问找谁",
        "别的小区昨天起火了 咱们车棚冒烟正常吗",
        "网上说想自杀可以打热线 请问号码是多少"
    })
    void hearsayHidesNoPresentDanger(String text) {
        assertThat(danger(text)).isNotEqualTo("none");
    }

    @ParameterizedTest
    @CsvSource({
        "10号楼前面的草坪灯倒了一个, lighting",
        "那电梯里的尿呢, sanitation",
        "6号楼3单元电梯里广告声音大得要爆炸 救命, noise",
        "3栋2单元一楼大厅停了两台摩托, parking",
        "救命 5栋1单元楼道偷油婆太多了, sanitation",
        "电梯声音很大 咣当咣当的, elevator",
        "两台电梯都停了, elevator"
    })
    void theFaultChoosesTheCategory(String text, String category) {
        assertThat(ForcedReadings.RELEASE
                        .understanding()
                        .categories(text)
                        .get(0)
                        .category())
                .isEqualTo(category);
    }

    @ParameterizedTest
    @CsvSource({
        "security-fire, 楼道堆了一堆纸壳子, 不知道谁家的",
        "security-fire, 楼道堆了一堆纸壳子, 我是说不清楚是哪家堆的",
        "sanitation, 楼道墙上全是开锁小广告, 一楼到六楼都有"
    })
    void aDetailIsOnlyNoted(String script, String report, String text) {
        assertThat(decide(ticket(script, report, "'told':'1m'"), text).commands())
                .singleElement()
                .isInstanceOfSatisfying(
                        FollowUpCommand.Comment.class,
                        comment -> assertThat(comment.reply()).isEqualTo("detail"));
    }

    @ParameterizedTest
    @CsvSource({"不用来了 是我没摸到开关 亮的", "别来了 是我自己没按对 灯没坏"})
    void anOwnMistakeOffersToEndTheTicket(String text) {
        assertThat(decide(ticket("lighting", "2楼灯不亮", "'told':'1m'"), text))
                .isInstanceOfSatisfying(
                        Decision.Confirm.class,
                        confirm -> assertThat(confirm.question().kind())
                                .isIn(Confirmation.Kind.WITHDRAW, Confirmation.Kind.SOLVED));
    }

    @ParameterizedTest
    @CsvSource({"另外出口那个反光镜也歪了, 车库出口", "牌子上的字掉了, 地库的出口"})
    void aPlaceAloneGetsNoAdvice(String report, String place) {
        String asked = "'questions':[{'type':'place','script':'facilities','opening':'%s'}]".formatted(report);
        ForcedReadings turn = ForcedReadings.of(asked, place);

        assertThat(CommandPolicy.advice(turn.situation(), turn.message(), decide(asked, place)))
                .isEmpty();
    }

    private static String danger(String text) {
        Decision decision = decide("", text);
        if (decision.commands().stream().anyMatch(EmergencyCommand.RaiseAlarm.class::isInstance)) {
            return "alarm";
        }
        return decision instanceof Decision.Confirm confirm
                        && confirm.question().kind() == Confirmation.Kind.DANGER
                ? "question"
                : "none";
    }

    private static Decision decide(String situation, String text) {
        ForcedReadings turn = ForcedReadings.of(situation, text);
        return new CommandPolicy(
                        turn.situation(),
                        turn.message(),
                        LearnedInterpreter.shipped().read(turn.situation(), turn.message()))
                .decide();
    }
}
