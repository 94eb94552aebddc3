package org.bandeng.interpreter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.interpreter.policy.TodayRulesTest.ticket;

import java.util.List;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.policy.Decision;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(Tags.SLOW)
class DangerSubjectTest {

    @ParameterizedTest
    @CsvSource({
        "elevator, 电梯不动了, 里面有人被困住了, t1",
        "elevator, 电梯不动了, 3号楼2单元电梯里困着个老人, t1",
        "ev-charging, 充电桩发烫, 现在着火了, t1",
        "water-power-gas-heating, 灶打不着, 屋里一股很浓的煤气味, t1",
        "elevator, 电梯不动了, 8号楼1单元电梯里困着个老人, ''",
        "lighting, 楼道灯坏了, 我爸晕倒了叫不醒, ''",
        "lighting, 楼道灯坏了, 灯也没人修 我不想活了, ''"
    })
    void dangerRaisesTheTicketThatItBelongsTo(String script, String report, String danger, String raised) {
        for (String standing : List.of("'told':'1m'", "'told':'20m','status':'accepted'")) {
            assertThat(ForcedReadings.of(ticket(script, report, standing), danger)
                            .outcomes())
                    .map(outcome -> outcome.decision().commands())
                    .allSatisfy(commands -> assertThat(commands)
                            .map(command -> ((EmergencyCommand.RaiseAlarm) command).ticket())
                            .containsExactly(raised));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "water-power-gas-heating, 暖气不热, 3号楼2单元501, 3d, 3号楼着火了, '', 3号楼",
        "water-power-gas-heating, 暖气不热, 3号楼2单元501, 1m, 3号楼着火了, '', 3号楼",
        "water-power-gas-heating, 燃气打不着, 3号楼2单元501, 1m, 3号楼燃气泄漏了, '', 3号楼",
        "water-power-gas-heating, 暖气不热, 3号楼2单元501, 3d, 3号楼2单元501燃气泄漏了, '', 501",
        "elevator, 电梯不动了, 3号楼2单元, 3d, 3号楼电梯困人了, '', 3号楼",
        "elevator, 电梯不动了, 3号楼2单元, 3d, 3号楼2单元电梯困人了, t1, 2单元",
        "elevator, 电梯不动了, 3号楼2单元, 1m, 3号楼电梯困人了, t1, 2单元"
    })
    void anotherMatterDoesNotLendItsPlace(
            String script, String report, String place, String told, String danger, String raised, String sentTo) {
        String tickets = "'tickets':[{'ref':'t1','script':'%s','words':'%s','place':'%s','told':'%s'}]"
                .formatted(script, report, place, told);

        assertThat(ForcedReadings.of(tickets, danger).outcomes())
                .flatMap(outcome -> outcome.decision().commands())
                .map(EmergencyCommand.RaiseAlarm.class::cast)
                .isNotEmpty()
                .allSatisfy(alarm -> {
                    assertThat(alarm.ticket()).isEqualTo(raised);
                    assertThat(alarm.words().analysis().place().one().name()).endsWith(sentTo);
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"3号楼2单元 有人困在电梯里", "救命啊"})
    void alarmKeepsTheWordsOfTheUnfinishedReport(String danger) {
        assertThat(ForcedReadings.of("'questions':[{'type':'place','script':'elevator','opening':'电梯卡在半路'}]", danger)
                        .outcomes())
                .flatMap(outcome -> outcome.decision().commands())
                .isNotEmpty()
                .allMatch(command -> command instanceof EmergencyCommand.RaiseAlarm alarm
                        && alarm.words().text().contains("电梯卡在半路"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"打什么110", "啊？报什么警 我就是说门坏了", "打啥119呀 我说的是暖气", "没有那么严重 你搞错了"})
    void denialGetsOneQuestionAndLowersNothing(String denial) {
        assertThat(ForcedReadings.of(emergency("help", "快来人"), denial).outcomes())
                .map(ForcedReadings.Outcome::decision)
                .filteredOn(decision -> !decision.mayDecline())
                .allMatch(decision -> decision instanceof Decision.Confirm confirm
                        && confirm.question().kind() == Confirmation.Kind.STILL_DANGER
                        && confirm.commands().isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"打什么110", "没那么严重 你搞错了"})
    void denialOfSelfHarmIsLeftToStaff(String denial) {
        assertThat(ForcedReadings.of(emergency("suicide", "我不想活了"), denial).outcomes())
                .map(ForcedReadings.Outcome::decision)
                .noneMatch(decision -> decision instanceof Decision.Confirm confirm
                        && confirm.question().kind() == Confirmation.Kind.STILL_DANGER)
                .flatMap(Decision::commands)
                .noneMatch(command ->
                        command instanceof EmergencyCommand.NoDanger || command instanceof EmergencyCommand.AllClear);
    }

    private static String emergency(String kind, String words) {
        return ticket("emergency", words, "'told':'1m'") + ",'emergency':{'kind':'%s','ticket':'t1'}".formatted(kind);
    }
}
