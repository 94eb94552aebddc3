package org.bandeng.interpreter.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.interpreter.policy.TodayRulesTest.ticket;

import java.util.List;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.ForcedReadings;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.reading.ReportBuilder;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(Tags.SLOW)
class ProtestRulesTest {

    private static final String LAMP = ticket("lighting", "楼道灯坏了", "'told':'1m'");

    private static final List<String> SITUATIONS = List.of(
            LAMP,
            ticket("noise", "广场上的音响太吵", "'told':'10m'"),
            ticket("parking", "地锁坏了", "'told':'2m','status':'accepted'"),
            ticket("sanitation", "垃圾桶满了", "'told':'1m','relation':'followed'"),
            "'withStaff':true," + LAMP,
            "'home':'3号楼2单元501'," + LAMP);

    @ParameterizedTest
    @ValueSource(
            strings = {"明天接单有什么用", "今晚我停哪", "怎么要拖到明天啊", "周一才来人 那这两天咋办", "我不是要约明天 今晚就得有人来", "明天太迟了吧", "那今天到底有没有人过来"})
    void protestRaisesOrAsksHoweverItIsRead(String text) {
        for (String situation : SITUATIONS) {
            assertThat(ForcedReadings.of(situation, text).outcomes())
                    .filteredOn(outcome -> !outcome.decision().mayDecline())
                    .as(situation)
                    .allMatch(outcome -> raisesOrAsks(outcome.decision()))
                    .flatMap(outcome -> outcome.decision().commands())
                    .noneMatch(command ->
                            command instanceof FollowUpCommand.Schedule || command instanceof FollowUpCommand.Urge);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"明天11点才接单？电梯停了呀", "明天接单有什么用", "电梯不修 今晚我怎么上楼"})
    void protestOpensNoSecondTicket(String text) {
        assertThat(ForcedReadings.of(ticket("elevator", "电梯有毛病", "'told':'1m'"), text)
                        .outcomes())
                .filteredOn(outcome -> !outcome.decision().mayDecline())
                .allMatch(outcome -> raisesOrAsks(outcome.decision()))
                .flatMap(outcome -> outcome.decision().commands())
                .noneMatch(command -> command instanceof DialogCommand.Start || command instanceof GeneralCommand.Ask);
    }

    @ParameterizedTest
    @ValueSource(strings = {"明天下午两点以后家里有人", "明天也行 不着急", "今天家里没人 后天来吧", "今天早上才发现的", "大概什么时候能来", "那就等明天吧"})
    void otherTalkOfDaysIsLeftAlone(String text) {
        ForcedReadings turn = ForcedReadings.of(LAMP, text);

        assertThat(turn.readings())
                .map(reading -> new Decision.Execute(reading.commands()))
                .allSatisfy(decision -> assertThat(applied(turn, decision)).isEqualTo(decision));
    }

    @ParameterizedTest
    @ValueSource(strings = {"'told':'3d'", "'told':'1m','status':'accepted','visit':'asked'"})
    void needsADeadlineThatWasJustNamed(String standing) {
        ForcedReadings turn = ForcedReadings.of(ticket("lighting", "楼道灯坏了", standing), "明天太晚了");

        assertThat(turn.readings())
                .map(reading -> new Decision.Execute(reading.commands()))
                .allSatisfy(decision -> assertThat(applied(turn, decision)).isEqualTo(decision));
    }

    @Test
    void anotherPressingProblemStaysAReport() {
        ForcedReadings turn = ForcedReadings.of(LAMP, "7号楼的电梯也停了 今天必须来人");
        Decision report = Decision.of(new ReportBuilder(turn.situation(), turn.message())
                .report(turn.message().words()));

        assertThat(applied(turn, report)).isEqualTo(report);
    }

    @Test
    void protestKeepsTheQuestionAboutThePlace() {
        Confirmation question = Confirmation.of(Confirmation.Kind.RELOCATE, List.of("t1"), "5号楼1单元");

        assertThat(applied(ForcedReadings.of(LAMP, "5号楼1单元 今天必须来人"), new Decision.Confirm(List.of(), question)))
                .matches(ProtestRulesTest::raisesOrAsks)
                .hasFieldOrPropertyWithValue("question", question);
    }

    private static Decision applied(ForcedReadings turn, Decision decision) {
        return Rule.PROTEST
                .applyTo(Turn.of(turn.situation(), turn.message(), List.of()).withDecision(decision))
                .decision();
    }

    private static boolean raisesOrAsks(Decision decision) {
        return decision.commands().stream().anyMatch(FollowUpCommand.RaisePriority.class::isInstance)
                || (decision instanceof Decision.Confirm confirm
                        && confirm.question().kind() == Confirmation.Kind.TODAY);
    }
}
