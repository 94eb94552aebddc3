package org.bandeng.interpreter.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.command.Label;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A part of a message is split off only with its own fault, and its own address or a cue. */
@Tag(Tags.SLOW)
class ReportPartsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            6栋2单元门禁旁边， / 有人把一个车库改成了出租房， / 做饭油烟直接往外排 | illegal-building
            8栋快递柜后面， / 下水井堵了， / 脏水流了一路 | road-drainage
            东门路灯底下， / 有人摆摊卖烧烤， / 垃圾扔一地 | illegal-building
            12栋1单元门禁对面， / 有人开了麻将馆天天吵到半夜， / 烟头扔一地 | noise
            """)
    void aLandmarkAndAnEffectStayWithTheirProblem(String parts, String script) {
        assertThat(requests(parts)).singleElement().satisfies(request -> {
            assertThat(request.script()).isEqualTo(script);
            assertThat(request.text()).isEqualTo(parts.replace(" / ", ""));
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3号楼2单元楼道灯坏了， / 门禁也刷不开 | lighting security-fire
            2号楼1单元楼道灯不亮， / 6号楼门口井盖破了 | lighting road-drainage
            车停在门口， / 另外楼道灯坏了 | parking lighting
            楼道灯坏了， / 垃圾桶满了没人收 | lighting sanitation
            """)
    void aSecondFaultGetsItsTicket(String parts, String scripts) {
        assertThat(requests(parts)).extracting(Input.Words::script).containsExactly(scripts.split(" "));
    }

    /** Reads each part as a report of its own. */
    private static List<Input.Words> requests(String parts) {
        Label[] labels =
                Stream.of(parts.split(" / ")).map(MatterRulesTest::start).toArray(Label[]::new);
        return MatterRulesTest.requests(
                MatterRulesTest.decide(MatterRulesTest.forced(parts.replace(" / ", "")), labels));
    }
}
