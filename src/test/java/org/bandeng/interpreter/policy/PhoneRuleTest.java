package org.bandeng.interpreter.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.interpreter.ForcedReadings;
import org.bandeng.interpreter.ForcedReadings.Outcome;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.reading.CommandBuilder;
import org.bandeng.interpreter.reading.Interpretation;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(Tags.SLOW)
class PhoneRuleTest {

    private static final String TAP =
            "{'ref':'t1','script':'water-power-gas-heating','words':'我家水龙头漏水','place':'4号楼2单元1102','told':'%s'}";
    private static final String DOOR =
            "{'ref':'t2','script':'facilities','words':'单元门关不严','place':'4号楼2单元','told':'1m'}";

    private static final List<String> SITUATIONS = List.of(
            "'tickets':[" + TAP.formatted("1m") + "]",
            "'tickets':[" + TAP.formatted("5d") + "]",
            "'tickets':[" + DOOR + "," + TAP.formatted("1m") + "]",
            "'withStaff':true,'tickets':[" + TAP.formatted("1m") + "]",
            "'questions':[{'type':'place','script':'lighting','opening':'灯坏了'}],'tickets':[" + TAP.formatted("9m")
                    + "]",
            "'questions':[{'type':'confirmation','subject':'withdraw'}],'tickets':[" + TAP.formatted("1m") + "]");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "13912340077",
                "行 13912340077 谢谢",
                "139 1234 0077",
                "幺三九幺二三四零零七七",
                "13912340077 白天都有人",
                "明天下午来 到了打13912340077",
                "打我儿子电话13912340077",
                "师傅 13912340077 快点来",
                "楼下的门也坏了 13912340077",
                "物业电话打不通 我的是13912340077",
                "13800001111不用了 打13912340077",
                "不是13800001111 是13912340077",
                "来之前让师傅打电话 13912340077"
            })
    void ownNumberIsStoredUnderEveryReading(String text) {
        assertThat(outcomes(text)).allSatisfy(outcome -> {
            assertThat(numbers(outcome)).containsExactly("13912340077");
            assertThat(outcome.decision().commands()).noneMatch(PhoneRuleTest::isGoodbyeOrHandOver);
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "挡风玻璃上留的是13912340077",
                "车上有个号码13912340077",
                "车主电话13912340077",
                "楼上的电话是13912340077",
                "物业电话是不是13912340077",
                "师傅的手机13912340077对吗",
                "13912340077一直打不通",
                "13912340077是隔壁的",
                "小广告上印着13912340077",
                "订单号13912340077",
                "20261124就报过了"
            })
    void otherNumberIsNeverStored(String text) {
        assertThat(outcomes(text))
                .allSatisfy(outcome -> assertThat(numbers(outcome)).isEmpty());
    }

    @Test
    void bareNumberGoesToTheWorkInsideTheFlat() {
        assertThat(ForcedReadings.of(SITUATIONS.get(2), "好的 13912340077").outcomes())
                .allSatisfy(outcome -> assertThat(outcome.decision().commands())
                        .singleElement()
                        .isInstanceOfSatisfying(
                                GeneralCommand.SetContact.class,
                                contact -> assertThat(contact.ticket()).isEqualTo("t1")));
    }

    @Test
    void wishBesideTheNumberStillRuns() {
        assertThat(ForcedReadings.of(SITUATIONS.get(0), "快点来 13912340077").outcomes())
                .filteredOn(outcome -> outcome.guess().startsWith("Urge") && outcome.probability() == 1)
                .isNotEmpty()
                .allSatisfy(outcome ->
                        assertThat(outcome.decision().commands()).first().isInstanceOf(FollowUpCommand.Urge.class));
    }

    @ParameterizedTest
    @CsvSource({"RELOCATE, 是5号楼1单元 电话13912340077", "NOT_FIXED, 没修好 打13912340077"})
    void numberKeepsTheQuestionWhichTicket(Verb verb, String text) {
        ForcedReadings forced = ForcedReadings.of(SITUATIONS.get(2), text);
        CommandBuilder builder = new CommandBuilder(forced.situation(), forced.message());
        List<Interpretation> rivals = Stream.of("t1", "t2")
                .flatMap(ticket -> builder.build(List.of(new Label(verb, "", ticket, text)), 0.5).stream())
                .toList();

        Decision decision = new CommandPolicy(forced.situation(), forced.message(), rivals).decide();

        assertThat(decision).isInstanceOf(Decision.Clarify.class);
        assertThat(decision.commands()).singleElement().isInstanceOf(GeneralCommand.SetContact.class);
    }

    private static List<Outcome> outcomes(String text) {
        return SITUATIONS.stream()
                .flatMap(situation -> ForcedReadings.of(situation, text).outcomes().stream())
                .toList();
    }

    private static Stream<String> numbers(Outcome outcome) {
        return outcome.decision().commands().stream()
                .filter(GeneralCommand.SetContact.class::isInstance)
                .map(command -> ((GeneralCommand.SetContact) command).phone())
                .filter(phone -> !phone.isEmpty());
    }

    private static boolean isGoodbyeOrHandOver(Command command) {
        return command instanceof GeneralCommand.MessageToStaff
                || (command instanceof DialogCommand.Start start
                        && start.script().equals("thanks"));
    }
}
