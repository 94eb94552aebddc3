package org.bandeng.studio;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.bandeng.dialog.DialogAction;
import org.bandeng.directory.importer.FileDirectory;
import org.bandeng.publishing.DialogRelease;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A slash separates a resident's messages. */
class FirstReportPlaceTest {

    private static final DialogRelease RELEASE =
            DialogRelease.read(Path.of("dialogs").toAbsolutePath());
    private static final String HISTORY = "这个情况已经持续很长时间，大家晚上进出都很不方便。".repeat(40);

    @ParameterizedTest
    @CsvSource({
        "小区大门外有车堵门, 小区大门外",
        "篮球场的灯坏了, 篮球场",
        "幼儿园旁边垃圾没人清, 幼儿园旁边",
        "你好，我想反映一下我们小区羽毛球场的灯坏了好几天了, 小区羽毛球场",
        "有人在老槐树附近乱倒垃圾, 老槐树附近",
        "今天早上发现水果店门口垃圾没人清, 水果店门口",
        "幸福里篮球场的灯坏了, 幸福里（篮球场）"
    })
    void wordsThatSayWhereAreThePlace(String report, String place) {
        assertThat(ticket(report).placeText()).isEqualTo(place);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"楼道灯坏了", "我家门口有垃圾没人清", "三楼的灯坏了", "垃圾桶旁边全是垃圾", "我在超市门口，楼道灯坏了", "广场舞太吵了", "安全出口的灯不亮", "一下雨门口就积水"})
    void aPlaceThatNobodyCouldFindIsAskedAbout(String report) {
        assertThat(lastTurn(report).opened()).isNull();
    }

    @ParameterizedTest
    @CsvSource({"4号楼整个楼道的灯都不亮, 是几单元？", "4号楼电梯坏了, 是几单元？"})
    void theReceiptAsksForTheRestOfAPlace(String report, String question) {
        assertThat(String.join("", lastTurn(report).replies())).contains("登记好了", question);
    }

    @ParameterizedTest
    @ValueSource(strings = {"4号楼全楼突然停水", "4栋整栋都没电了", "整个4号楼停水了", "整栋楼都停水了/4号楼", "路灯不亮/4号楼", "4号楼有车乱停"})
    void onlyAFaultIndoorsNeedsAUnit(String messages) {
        assertThat(ticket(messages).placeText()).isEqualTo("幸福里4号楼");
    }

    @ParameterizedTest
    @CsvSource({"老槐树, 老槐树", "我家门口, 幸福里", "幸福里, 幸福里", "18号楼, 幸福里", "篮球场那边的灯坏了, 篮球场", "不知道, 幸福里"})
    void theFirstAnswerIsEnough(String answer, String place) {
        assertThat(ticket("灯坏了/" + answer).placeText()).isEqualTo(place);
    }

    @ParameterizedTest
    @ValueSource(strings = {"坏了三天了", "老人晚上不敢出门", "里面特别黑", "坏了三天了，晚上特别黑，老人差点摔了"})
    void aDetailIsKeptButIsNoPlace(String detail) {
        DialogAction.OpenTicket ticket = ticket("楼道灯坏了/" + detail);

        assertThat(ticket.placeText()).isEqualTo("幸福里");
        assertThat(ticket.summary()).contains("楼道灯坏了", detail);
    }

    @ParameterizedTest
    @CsvSource({
        "2号楼1单元101居民，发现401室的水表漏水, 2号楼1单元401",
        "本人是幸福里2号楼1单元101室的住户，今天下班回来的时候，无意中发现401室的水表一直在漏水, 2号楼1单元401",
        "2号楼1单元101居民，发现5号楼2单元的楼道灯坏了, 5号楼2单元",
        "我是3号楼2单元的业主，篮球场的灯坏了, （篮球场）",
        "我住2号楼1单元101，厨房漏水，201家里没人, 2号楼1单元101",
        "我是2号楼1单元101的业主，暖气不热，102也不热, 2号楼1单元101"
    })
    void theFaultsPlaceBeatsTheWriters(String messages, String place) {
        assertThat(ticket(messages).placeText()).isEqualTo("幸福里" + place);
    }

    @Test
    void aLateUnitKeepsTheFaultsRoom() {
        assertThat(String.join("", lastTurn("我是5栋302的业主，502的空调外机滴水/1单元").replies()))
                .contains("幸福里5号楼1单元502");
    }

    @Test
    void anAnswerThatLacksItsBuildingStaysInTheText() {
        assertThat(ticket("灯坏了/18号楼").summary()).contains("18号楼");
    }

    @Test
    void aLongComplaintHasItsFirstPlace() {
        assertThat(ticket("幸福里的楼道灯坏了。" + HISTORY + "位置是12号楼1单元。").placeText()).isEqualTo("幸福里12号楼1单元");
        assertThat(ticket("3号楼2单元楼道灯坏了。" + HISTORY + "我只好从东门走。").placeText()).isEqualTo("幸福里3号楼2单元");
    }

    @ParameterizedTest
    @ValueSource(strings = {"4栋2单元有人飞线充电", "4栋2单元飞线充电", "4栋2单元有人摆摊", "4栋2单元路面积水"})
    void aSubjectThatIsTheProblemIsNotVague(String report) {
        assertThat(ticket(report).placeText()).isEqualTo("幸福里4号楼2单元");
    }

    private static DialogAction.OpenTicket ticket(String messages) {
        DialogSimulator.SimulatedTurn turn = lastTurn(messages);
        return Objects.requireNonNull(turn.opened(), () -> "No ticket, but " + turn.replies());
    }

    private static DialogSimulator.SimulatedTurn lastTurn(String messages) {
        DialogSimulator simulator = new DialogSimulator(
                RELEASE,
                FileDirectory.demo(),
                new Coverage(),
                "",
                "",
                Map.of(),
                List.of(),
                LocalDateTime.of(2026, 11, 24, 10, 0));
        List<String> all = List.of(messages.split("/"));
        all.subList(0, all.size() - 1).forEach(simulator::say);
        return simulator.say(all.get(all.size() - 1));
    }
}
