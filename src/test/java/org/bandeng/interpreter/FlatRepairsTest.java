package org.bandeng.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.policy.CommandPolicy;
import org.bandeng.interpreter.reading.LearnedInterpreter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The broken thing chooses the category of a first message, and words such as 我家, 猫 or 赔 do not. */
class FlatRepairsTest {

    @ParameterizedTest
    @ValueSource(strings = {"我家抽屉轨道坏了", "我家阳台门坏了", "我家猫眼坏了", "我家纱窗掉了", "家里空调不凉快了", "邻居帮我看了说是合页坏了 卧室门"})
    void aRepairInAFlatGetsItsOwnCategory(String text) {
        assertThat(ticketsFor(text)).containsExactly("home-repair");
    }

    @ParameterizedTest
    @CsvSource({
        "我家厨房水龙头漏水, water-power-gas-heating",
        "我家卧室插座坏了, water-power-gas-heating",
        "暖气漏水把地板泡了, water-power-gas-heating",
        "我家客厅灯坏了, lighting",
        "我家厕所堵了, road-drainage",
        "楼道的窗户关不严, facilities",
        "快递柜门打不开, facilities",
        "邻居弄坏了我家的门, neighbour-dispute"
    })
    void similarWordsKeepTheirCategories(String text, String category) {
        assertThat(ticketsFor(text)).containsExactly(category);
    }

    @ParameterizedTest
    @CsvSource({"小区的墙倒了把我车砸了，要求赔偿, property-mgmt", "电梯把我的家具弄坏了要赔偿, property-mgmt", "楼上把我家泡了不赔, neighbour-dispute"})
    void onlyAClaimAgainstANeighbourIsADispute(String text, String category) {
        assertThat(ticketsFor(text)).startsWith(category);
    }

    private static List<String> ticketsFor(String text) {
        ForcedReadings first = ForcedReadings.of("", text);
        Situation situation = first.situation();
        Message message = first.message();
        return new CommandPolicy(
                        situation, message, LearnedInterpreter.shipped().read(situation, message))
                .decide().commands().stream()
                        .filter(DialogCommand.Start.class::isInstance)
                        .flatMap(command -> ((DialogCommand.Start) command).requests().stream())
                        .map(Input.Words::script)
                        .toList();
    }
}
