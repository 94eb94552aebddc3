package org.bandeng.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.policy.CommandPolicy;
import org.bandeng.interpreter.policy.Decision;
import org.bandeng.interpreter.reading.CommandBuilder;
import org.bandeng.interpreter.reading.Interpretation;
import org.bandeng.interpreter.reading.RepairReader;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag(Tags.SLOW)
class SecondMatterPlaceTest {

    private static final String LAMP = one("lighting", "楼道灯坏了", "3号楼2单元");

    @ParameterizedTest
    @CsvSource({
        "elevator, 电梯有异响, 3号楼3单元, 还有 8楼的楼道灯也不亮, 3号楼3单元8层",
        "lighting, 灯坏了, 7号楼1单元3层, 单元门也关不上, 7号楼1单元",
        "lighting, 灯坏了, 7号楼1单元3层, 2单元门禁也坏了, 7号楼2单元",
        "water-power-gas-heating, 暖气不热, 7号楼1单元302, 马桶也堵了, 7号楼1单元302",
        "water-power-gas-heating, 暖气不热, 7号楼1单元302, 还有楼道灯坏了, 7号楼1单元",
        "water-power-gas-heating, 暖气不热, 7号楼1单元302, 半夜也有人唱歌太吵, 7号楼1单元",
        "water-power-gas-heating, 暖气不热, 7号楼1单元302, 旁边有人半夜唱歌太吵, 7号楼1单元",
        "road-drainage, 地上有积水, 地下车库C区, 另外出口的反光镜也歪了, 地下车库",
        "sanitation, 垃圾没人收, 东门, 还有楼道灯也不亮, ''",
        "lighting, 灯坏了, 7号楼1单元, 我店门口垃圾也没人收, ''"
    })
    void secondMatterSharesWhatFitsOfThePlace(String script, String report, String place, String text, String now) {
        assertThat(reportedPlaces(one(script, report, place), text)).containsOnly(now);
    }

    @Test
    void theStoredHomeBeatsARelativesFlat() {
        String situation = "'home':'3号楼2单元501'," + one("water-power-gas-heating", "我妈家暖气不热", "5号楼1单元302");

        assertThat(reportedPlaces(situation, "还有我家马桶堵了")).isNotEmpty().noneMatch(place -> place.contains("302"));
    }

    @Test
    void ownFlatIsNeverTheAccusedNeighbours() {
        assertThat(reportedPlaces(one("pets", "302的狗一直叫", "7号楼1单元302"), "还有我家马桶堵了"))
                .isNotEmpty()
                .noneMatch(place -> place.contains("302"));
    }

    @ParameterizedTest
    @CsvSource({
        "2号楼2单元6楼灯坏了, 还有门口垃圾也没人清, 2号楼2单元6层, 2号楼2单元",
        "4号楼2单元灯坏了, 还有3单元门禁坏了, 4号楼2单元, 4号楼3单元",
        "晚上广场舞声音太大了, 还有东门垃圾没人收, '', 东门",
        "一是2号楼3单元门禁坏了, 二是北门垃圾没人清, 2号楼3单元, ''",
        "2号楼3单元门禁坏了, 还有网球场的灯不亮, 2号楼3单元, ''",
        "2号楼3单元灯坏了, 单元北门也关不上, 2号楼3单元, 2号楼3单元",
        "东门路灯不亮, 另外电梯也有异响, 东门, ''",
        "4-1-5楼灯坏了, 还有2楼和3楼堆了垃圾, 4号楼1单元5层, 4号楼1单元2、3层",
        "11号楼前头路上有个坑, 旁边路灯也不亮, 11号楼, 11号楼"
    })
    void eachClauseKeepsItsOwnPart(String first, String second, String here, String there) {
        Decision decision = decide(
                ForcedReadings.of("", first + "，" + second),
                new Label(Verb.START, "", "", first),
                new Label(Verb.START, "", "", second));

        assertThat(places(decision)).containsExactly(here, there);
    }

    @Test
    void reportBesideCorrectionIsAtTheNewPlace() {
        ForcedReadings forced = ForcedReadings.of(LAMP, "说错了是5号楼1单元，另外门厅灯也不亮");
        Decision split = decide(
                forced,
                new Label(Verb.RELOCATE, "", "t1", "说错了是5号楼1单元"),
                new Label(Verb.START, "nearby", "t1", "另外门厅灯也不亮"));

        assertThat(split.commands()).anyMatch(FollowUpCommand.Relocate.class::isInstance);
        assertThat(places(split)).containsExactly("5号楼1单元");
    }

    @ParameterizedTest
    @CsvSource({
        "五楼楼道灯不亮, 6号楼2单元, 6号楼2单元5层",
        "五楼楼道灯不亮, 6号楼2单元4楼, 6号楼2单元4层",
        "2单元3楼灯坏了, 6栋, 6号楼2单元3层",
        "我住502，对面楼的灯坏了, 6号楼1单元, 6号楼1单元",
        "我住6楼 门厅灯坏了, 6号楼2单元, 6号楼2单元",
        "灯坏了, 2号楼3单元 四楼五楼都是, 2号楼3单元4、5层",
        "灯坏了, 2号楼3单元三到五楼, 2号楼3单元3至5层"
    })
    void answerKeepsWhatWasSaidBefore(String opening, String text, String place) {
        String asked = "'questions':[{'type':'place','script':'lighting','opening':'" + opening + "'}]";

        assertThat(ForcedReadings.of(asked, text).outcomes().stream()
                        .flatMap(outcome -> outcome.decision().commands().stream())
                        .filter(DialogCommand.Answer.class::isInstance)
                        .map(answer -> name(((DialogCommand.Answer) answer).words())))
                .containsOnly(place);
    }

    @ParameterizedTest
    @CsvSource({
        "category, 东门垃圾没人收, false",
        "category, 另外电梯也坏了, false",
        "category, 3号楼2单元门禁坏了, true",
        "category, 门禁坏了 刷卡也没用, true",
        "place, 东门路灯也坏了, false",
        "place, 东门路灯坏了, false",
        "place, 东门垃圾桶旁边, true",
        "place, 地下车库充电桩那里, true",
        "place, 是5号楼1单元的灯坏了, true"
    })
    void newReportAnswersNoRepair(String repair, String text, boolean answers) {
        ForcedReadings forced = ForcedReadings.of(LAMP, text);
        Confirmation asked = new Confirmation(Confirmation.Kind.REPAIR, List.of("t1"), "", 0, repair);
        Situation waiting = forced.situation().withQuestions(List.of(new OpenQuestion.OfConfirmation(asked)));

        assertThat(new RepairReader(waiting, forced.message()).read().isPresent())
                .isEqualTo(answers);
    }

    private static String one(String script, String report, String place) {
        return "'tickets':["
                + "{'ref':'t1','script':'%s','words':'%s','place':'%s','told':'2m'}".formatted(script, report, place)
                + "]";
    }

    private static Decision decide(ForcedReadings forced, Label... labels) {
        Interpretation reading = new CommandBuilder(forced.situation(), forced.message())
                .build(List.of(labels), 1)
                .orElseThrow();
        return new CommandPolicy(forced.situation(), forced.message(), List.of(reading)).decide();
    }

    /** Takes the readings as a new problem. */
    private static Stream<String> reportedPlaces(String situation, String text) {
        return ForcedReadings.of(situation, text).outcomes().stream()
                .filter(outcome -> outcome.guess().matches("Start(?!.*(?:thanks|chat)).*"))
                .flatMap(outcome -> places(outcome.decision()));
    }

    private static Stream<String> places(Decision decision) {
        return decision.commands().stream()
                .filter(DialogCommand.Start.class::isInstance)
                .flatMap(start -> ((DialogCommand.Start) start).requests().stream())
                .map(SecondMatterPlaceTest::name);
    }

    private static String name(Input.Words words) {
        PlaceMatch place = words.analysis().place();
        return place.isClear() ? place.one().name().replace("幸福里", "") : "";
    }
}
