package org.bandeng.interpreter.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.interpreter.policy.MatterRulesTest.UNIT;
import static org.bandeng.interpreter.policy.MatterRulesTest.categories;
import static org.bandeng.interpreter.policy.MatterRulesTest.decide;
import static org.bandeng.interpreter.policy.MatterRulesTest.forced;
import static org.bandeng.interpreter.policy.MatterRulesTest.requests;
import static org.bandeng.interpreter.policy.MatterRulesTest.start;
import static org.bandeng.interpreter.policy.MatterRulesTest.ticket;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.interpreter.ForcedReadings;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Further words are a new matter or belong to the one at hand, whatever the interpreter reads. */
@Tag(Tags.SLOW)
class RemarkOrMatterTest {

    @ParameterizedTest
    @ValueSource(strings = {"4h", "2d", "5d"})
    void aLaterProblemOverwritesNoTicket(String age) {
        ForcedReadings forced = forced("不是灯的事，门口垃圾没人收", ticket("t1", "lighting", UNIT + "楼道灯坏了", age));

        assertThat(commands(forced)).noneMatch(FollowUpCommand.Recategorize.class::isInstance);
        assertThat(categories(decide(forced, start(forced.message().text())))).containsExactly("sanitation");
    }

    @ParameterizedTest
    @CsvSource({"ev-charging, 充电桩坏了, 充电费扣了两次", "parking, 门口有人乱停车, 停车费多收了二十"})
    void aWrongFeeJoinsNoRepair(String script, String first, String words) {
        ForcedReadings forced = forced(words, ticket("t1", script, UNIT + first, "1m"));

        assertThat(List.of(start(words), new Label(Verb.COMMENT, "", "t1", words)))
                .allSatisfy(
                        label -> assertThat(categories(decide(forced, label))).containsExactly(script));
    }

    @ParameterizedTest
    @CsvSource({"拐角那儿最多 快来扫一下, 0", "垃圾桶满了, 1", "楼梯半个月没扫, 1"})
    void aDetailIsNoSecondMatter(String words, int reports) {
        ForcedReadings forced = forced(words, ticket("t1", "pets", UNIT + "门前到处是狗屎", "1m"));

        assertThat(requests(decide(forced, start(words)))).hasSize(reports);
    }

    @ParameterizedTest
    @CsvSource({
        "万一水管冻裂了就麻烦了, 0",
        "万一门禁再坏了, 0",
        "上个月长椅也断过, 0",
        "万一水管再漏了, 1",
        "水管冻裂了, 1",
        "昨天水管也漏了, 1",
        "上个月修的水管又漏了, 1",
        "去年装的门禁坏了, 1",
        "上周电梯也坏了, 1",
        "前阵子门禁坏了, 1",
        "过年的时候门禁坏了, 1"
    })
    void aFearedFaultIsNoSecondMatter(String words, int reports) {
        ForcedReadings forced = forced(words, ticket("t1", "lighting", UNIT + "楼道灯坏了", "1m"));

        assertThat(requests(decide(forced, start(words)))).hasSize(reports);
    }

    @ParameterizedTest
    @CsvSource({
        "对讲机坏了走廊灯也不亮, 2",
        "楼道灯不亮垃圾没人收, 2",
        "门禁坏了电梯里还有烟头, 2",
        "停电了电梯也停了, 1",
        "灯坏了电梯口太黑, 1",
        "下水道堵了味道特别臭, 1",
        "门禁坏了单元门打不开, 1",
        "垃圾桶满了流浪猫乱翻, 1",
        "电梯坏了按钮灯不亮, 1",
        "树倒了路也堵了, 1"
    })
    void ownFaultsNeedNoPunctuation(String words, int reports) {
        assertThat(requests(decide(forced(UNIT + words), start(UNIT + words)))).hasSize(reports);
    }

    @Test
    void aNamedSubjectChoosesTheCategory() {
        String words = "窗户的事记了没";
        ForcedReadings forced = forced(words, ticket("t1", "water-power-gas-heating", "我家窗户漏风 暖气不热", "1m"));

        assertThat(categories(decide(forced, start(words)))).containsExactly("home-repair");
    }

    @ParameterizedTest
    @CsvSource({"行 那就换, false", "同意, false", "还是让机器人来, true"})
    void anAnswerToStaffEndsNoHandover(String words, boolean ends) {
        assertThat(commands(ForcedReadings.of("'withStaff':true", words))
                        .anyMatch(GeneralCommand.ReturnToBot.class::isInstance))
                .isEqualTo(ends);
    }

    @ParameterizedTest
    @CsvSource({"灯亮了，非常满意，替我谢谢师傅, 5", "看过了 我很满意 多谢, 5", "修是修了，不满意，谢谢, 2"})
    void aCaptionIsAStatedScore(String words, int score) {
        String surveyed = "{'ref':'t1','script':'lighting','told':'5m','status':'resolved','survey':true}";

        assertThat(commands(forced(words, surveyed)))
                .filteredOn(command -> command instanceof FollowUpCommand.Rate rate && rate.score() > 0)
                .extracting("score")
                .containsOnly(score);
    }

    @ParameterizedTest
    @ValueSource(strings = {"再不来我就堵他的车", "没人管我就砸了"})
    void aThreatToRetaliateIsAdvisedAgainst(String words) {
        assertThat(forced(words, ticket("t1", "parking", "车位被占了", "1m")).outcomes())
                .filteredOn(outcome -> outcome.guess().matches("(Urge|Comment|Complain|RaisePriority) t1"))
                .isNotEmpty()
                .allMatch(outcome -> outcome.decision().commands().contains(ToneRules.DISSUASION));
    }

    private static Stream<Command> commands(ForcedReadings forced) {
        return forced.outcomes().stream().flatMap(outcome -> outcome.decision().commands().stream());
    }
}
