package org.bandeng.interpreter.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bandeng.interpreter.AskedQuestion;
import org.bandeng.interpreter.AskedQuestion.Topic;
import org.bandeng.interpreter.ForcedReadings;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.QuestionReader;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each rule holds for every command that the situation offers. */
@Tag(Tags.SLOW)
class QuestionRulesTest {

    private static final String ASKED_FOR_PLACE =
            "'questions':[{'type':'place','script':'lighting','opening':'过道灯不亮'}]";
    private static final String REPORTED =
            "'tickets':[{'ref':'1013','script':'lighting','words':'过道灯不亮','place':'3号楼2单元','told':'2m'}]";
    private static final String ENQUIRED =
            "'tickets':[{'ref':'1013','script':'policy-question','words':'咨询：证明在哪开','told':'2m'}]";
    private static final String IN_DISPUTE =
            "'tickets':[{'ref':'1013','script':'neighbour-dispute','words':'对门骂人','place':'3号楼2单元','told':'2m'}]";

    @ParameterizedTest
    @ValueSource(strings = {"来人要钱不", "修这个收费吗", "家里得留人吗", "物业费在哪里交", "你是真人还是机器", "你们几点下班", "换的灯保修多久？"})
    void aQuestionIsAnsweredOrPassedOn(String text) {
        Stream.of("", ASKED_FOR_PLACE, REPORTED, ENQUIRED)
                .forEach(situation -> assertAlways(
                        situation, text, commands -> commands.stream().anyMatch(QuestionRulesTest::answers)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"窗户把手换一个要几块钱", "换个窗户把手几块", "窗户把手几块钱一个", "通马桶收几元", "换水龙头多钱", "纱窗换一扇要多少"})
    void aQuestionForASumIsAnsweredOrPassedOn(String text) {
        Stream.of("", REPORTED)
                .forEach(situation -> assertAlways(
                        situation, text, commands -> commands.stream().anyMatch(QuestionRulesTest::answers)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "墙皮掉了几块",
                "地砖碎了好几块",
                "井盖少几块",
                "才几块钱的事",
                "几块钱的灯泡都舍不得换",
                "交了几百块",
                "一年几千块",
                "收那么多钱",
                "要几块砖垫一下",
                "路灯坏了几个",
                "灯泡也就几块钱"
            })
    void aCountIsNoQuestion(String text) {
        assertThat(QuestionForms.isQuestion(text)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"5号楼1单元 要不要钱", "在东门边上，师傅来要收费吗", "二楼那盏也闪 需要留人在家吗"})
    void aQuestionBesideADetailIsAnsweredToo(String text) {
        Stream.of(ASKED_FOR_PLACE, REPORTED)
                .forEach(situation -> assertAlways(
                        situation, text, commands -> commands.stream().anyMatch(QuestionRulesTest::answers)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"来人要钱不", "你是不是真人", "物业费在哪里交"})
    void aQuestionIsNeverTakenForThePlace(String text) {
        assertAlways(
                ASKED_FOR_PLACE, text, commands -> commands.stream().noneMatch(DialogCommand.Answer.class::isInstance));
    }

    @ParameterizedTest
    @ValueSource(strings = {"来人要钱不", "家里得留人吗"})
    void aQuestionAboutTheOpenReportOpensNoEnquiry(String text) {
        assertAlways(
                ASKED_FOR_PLACE, text, commands -> commands.stream().noneMatch(GeneralCommand.Ask.class::isInstance));
    }

    @ParameterizedTest
    @ValueSource(strings = {"消防演练是哪天", "下礼拜要做电梯年检 那天还能坐吗", "请问车位月租多少钱"})
    void aQuestionAloneIsNotAskedForAPlace(String text) {
        assertAlways(
                "",
                text,
                commands -> commands.stream()
                        .noneMatch(command -> command instanceof DialogCommand.Start start
                                && !start.request().analysis().today()
                                && ForcedReadings.RELEASE
                                        .scripts()
                                        .named(start.script())
                                        .orElseThrow()
                                        .asksForPlace()
                                && !start.script().equals("policy-question")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"听说隔壁小区昨天电动车起火了 咱们充电棚有灭火器吗", "看新闻说有燃气泄漏的，想咨询一下如何安装燃气报警器", "听说明天搞演习 是不是真的"})
    void aQuestionAboutNewsIsNoRepair(String text) {
        assertAlways(
                "",
                text,
                commands -> commands.stream()
                        .noneMatch(command -> command instanceof DialogCommand.Start start
                                && List.of("ev-charging", "water-power-gas-heating", "security-fire", "chatter")
                                        .contains(start.script())));
    }

    @ParameterizedTest
    @ValueSource(strings = {"那我先自己想办法吧", "连这个都答不上来", "问你有什么用", "好的", "你不就是社区的吗"})
    void aRemarkOpensNoSecondEnquiry(String text) {
        assertAlways(ENQUIRED, text, commands -> commands.stream().noneMatch(GeneralCommand.Ask.class::isInstance));
    }

    @ParameterizedTest
    @ValueSource(strings = {"物业费多少钱", "停车证怎么办", "物业的电话是多少"})
    void anEverydayQuestionIsNotAboutTheTicket(String text) {
        assertAlways(
                REPORTED,
                text,
                commands -> commands.stream().noneMatch(FollowUpCommand.AskAbout.class::isInstance)
                        && commands.stream().anyMatch(QuestionRulesTest::answers));
    }

    @ParameterizedTest
    @ValueSource(strings = {"删除我的信息", "把我的个人资料都删了", "请注销我的账号", "删除我的个人信息打物业哪个电话"})
    void aWishForErasureReachesStaff(String text) {
        Stream.of("", IN_DISPUTE, REPORTED, ASKED_FOR_PLACE)
                .forEach(situation -> assertAlways(
                        situation,
                        text,
                        commands -> commands.stream().anyMatch(GeneralCommand.RequestPerson.class::isInstance)));
    }

    @ParameterizedTest
    @CsvSource({
        "灯坏了 来人要钱不, COST",
        "是真人吗, BOT",
        "居委会电话多少, TELEPHONE",
        "明天有人上班没, HOURS",
        "物业今天上班伐, HOURS",
        "社区在哪, ADDRESS",
        "物业费多少钱, GENERAL",
        "我是租户 能报修吗, WHO_MAY_REPORT",
        "师傅啥时候来, WHEN"
    })
    void findsTheTopic(String text, Topic topic) {
        assertThat(questionsIn(text)).extracting(AskedQuestion::topic).containsExactly(topic);
    }

    @ParameterizedTest
    @ValueSource(strings = {"你们物业干什么吃的", "不知道谁的车", "黑得啥也看不见", "凭什么让我等", "灯坏了好几天了", "能不能来修一下", "到底管不管", "在吗", "登记有什么用"})
    void aReproachOrAPleaIsNoQuestion(String text) {
        assertThat(questionsIn(text)).isEmpty();
    }

    private static List<AskedQuestion> questionsIn(String text) {
        ForcedReadings forced = ForcedReadings.of("", text);
        return new QuestionReader(forced.situation(), Clause.of(forced.situation(), forced.message())).read();
    }

    private static boolean answers(Command command) {
        return command instanceof GeneralCommand.AnswerQuestions
                || command instanceof GeneralCommand.Ask
                || command instanceof GeneralCommand.RequestPerson
                || command instanceof FollowUpCommand.AskAbout
                || (command instanceof DialogCommand.Start start
                        && start.script().equals("policy-question"));
    }

    /** A feature that does not apply declines, and the next reading counts. */
    private static void assertAlways(String situation, String text, Predicate<List<Command>> rule) {
        assertThat(ForcedReadings.of(situation, text).outcomes().stream()
                        .filter(outcome -> !outcome.decision().mayDecline()
                                && !rule.test(outcome.decision().commands()))
                        .map(outcome -> outcome.guess() + " → "
                                + outcome.decision().commands().stream()
                                        .map(command -> command.getClass().getSimpleName())
                                        .toList())
                        .distinct())
                .as(situation)
                .isEmpty();
    }
}
