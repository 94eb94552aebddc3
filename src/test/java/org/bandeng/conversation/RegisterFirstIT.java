package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.support.ResidentTickets;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A report gets its ticket before any question that it can do without. A slash separates a resident's messages. */
class RegisterFirstIT {

    private final TestProgram program = TestEnvironment.program();
    private final TestResident auntLi = TestResident.of(program);

    @BeforeEach
    void thePlatformWorks() {
        TestEnvironment.weChat().works();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            桂花路和长江路交叉口的路灯不亮 | lighting | 幸福里
            负二层88号车位顶上的管子在滴水 | water-power-gas-heating | 幸福里地下车库负2层88号车位
            我们小区车位太少，外面的车还老进来停 | parking | 幸福里
            幸福里6栋有人把承重墙敲了/幸福里的房子本来就不结实 | illegal-building | 幸福里6号楼
            幸福里6栋有人把承重墙敲了/2 | illegal-building | 幸福里6号楼2单元
            电梯老出毛病，不止一栋这样 | elevator | 幸福里
            6栋2单元门禁旁边，有人把一个车库改成了出租房，做饭油烟直接往外排 | illegal-building | 幸福里6号楼2单元
            我是6-1-302的业主/我的地下车位一直渗水 | water-power-gas-heating | 幸福里地下车库
            11栋1单元防火门关不上，一直敞着/闭门器也掉了 | security-fire | 幸福里11号楼1单元
            旧沙发怎么扔/搬不动 帮我约个师傅吧/7号楼3单元 | sanitation | 幸福里7号楼3单元
            五楼的声控灯坏了好几天了，晚上老人上下楼都看不见，很不安全/4号楼2单元 | lighting | 幸福里4号楼2单元5层
            小区楼道灯坏了/5号楼3单元楼道灯坏了 | lighting | 幸福里5号楼3单元
            我们小区车位太少，外面的车还老进来停/昨天绕到8号楼才找到位置 | parking | 幸福里
            地库的灯坏了/6号楼1单元 | lighting | 幸福里地下车库（6号楼1单元）
            楼上天天半夜挪桌子，吵得我们一家人根本睡不着觉，说了也不听/我住6号楼1单元302 | noise | 幸福里6号楼1单元
            隔壁那家老是骂人，昨天又跟我吵了半天，两家闹得很僵，想请人调解/3号楼2单元502 | neighbour-dispute | 幸福里3号楼2单元
            楼道灯坏了/等我看看 | lighting | 幸福里
            3号楼的楼道灯坏了 | lighting | 幸福里3号楼
            跟你们说个事，我腿脚不好，晚上回来楼道里黑乎乎的，灯坏了快一个礼拜了，也没见有人来看看 | lighting | 幸福里
            电梯坏了/物业电话多少 | elevator | 幸福里
            9号楼3单元我家水龙头漏水/601 | water-power-gas-heating | 幸福里9号楼3单元601
            保安师傅很负责，绿化也搞得好，给你们点赞，真心感谢大家。不过我家暖气一直不热。 | water-power-gas-heating | 幸福里
            停车的事/小区外面的车老是进来乱停，我们下班都没位置 | parking | 幸福里
            """)
    void aStoryIsOneTicketAtItsPlace(String messages, String category, String place) {
        tell(messages);

        assertThat(herTickets("category || ' ' || place_text")).containsExactly(category + " " + place);
    }

    @Test
    void aTicketForTheCompoundReachesItsOffice() {
        assertThat(auntLi.says("桂花路和长江路交叉口的路灯不亮")).contains("物业").doesNotContain("？");

        assertThat(herTickets("level")).containsExactly("compound");
    }

    @Test
    void theReceiptAsksForTheBuilding() {
        assertThat(auntLi.says("我家厨房的下水道这几天老是往上返水，味道特别大，通了好几次都没用")).contains("登记好了", "是几号楼几单元？");

        auntLi.says("我住8号楼1单元302");

        assertThat(herTickets("place_text")).containsExactly("幸福里8号楼1单元302");
        assertThat(herTickets("summary")).singleElement().asString().doesNotContain("更正");
    }

    @Test
    void aSecondBuildingIsASecondReport() {
        tell("3号楼楼道灯坏了/5号楼楼道灯坏了");

        assertThat(herTickets("place_text")).containsExactlyInAnyOrder("幸福里3号楼", "幸福里5号楼");
    }

    @Test
    void anAlarmStillAsksWhereItIs() {
        auntLi.reports("我们小区车位太少，外面的车还老进来停");

        assertThat(auntLi.says("着火了")).contains("119", "哪");
    }

    @Test
    void anAlarmRegistersTheReportThatWaited() {
        tell("门锁坏了/还有电梯里有人被困住了/1号楼1单元");

        assertThat(herTickets("urgent || ' ' || place_text")).containsExactlyInAnyOrder("false 幸福里", "true 幸福里1号楼1单元");
    }

    @Test
    void aSalutationDelaysNoAlarm() {
        auntLi.says("各位领导好，救命");

        assertThat(herTickets("urgent")).containsExactly(true);
    }

    @Test
    void anOpeningIsNoPartOfTheReport() {
        assertThat(auntLi.says("各位领导好！")).contains("请讲");
        assertThat(auntLi.says("我是去年搬来的租户")).contains("请讲");

        auntLi.reports("9号楼4单元楼道贴满了小广告");

        assertThat(herTickets("summary")).containsExactly("9号楼4单元楼道贴满了小广告");
    }

    @ParameterizedTest
    @ValueSource(strings = {"请尽快清理，谢谢", "希望早日解决"})
    void aClosingPleaIsText(String plea) {
        auntLi.reports("10号楼2单元楼道垃圾没人清");

        assertThat(auntLi.says(plea)).doesNotContain("催", "转给");

        assertThat(herTickets("summary")).singleElement().asString().endsWith(plea);
    }

    @Test
    void anOutageThatIsStatedIsReported() {
        assertThat(auntLi.says("整个小区停水了，不知道为啥")).containsAnyOf("登记好了", "邻居已经报过");
    }

    @Test
    void aNumberInTheReportIsNotAskedFor() {
        assertThat(auntLi.says("2号楼3单元502水龙头漏水 13900002222"))
                .contains("记下了", "登记好了")
                .doesNotContain("发个电话");
    }

    @Test
    void aRepeatedWishDropsTheDraft() {
        tell("楼道灯坏了/算了不弄了/算了不弄了");

        assertThat(herTickets("status")).isEmpty();
    }

    @Test
    void aRepeatedWishWithdrawsTheTicket() {
        tell("12号楼1单元楼道灯坏了/算了不弄了/算了不弄了");

        assertThat(herTickets("status")).containsExactly("withdrawn");
    }

    @Test
    void anUnknownNumberOpensNothing() {
        assertThat(auntLi.says("9029怎么样了")).contains("没有找到编号 9029");

        assertThat(herTickets("status")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            小区宽带被一家运营商垄断，别家都进不来。网速慢不说还经常断，一停电就更上不了网。找物业也没有用。 | false
            小区绿化长期无人养护，草坪都秃了。路边的车也乱停，经常把路堵住。希望尽快补种。 | false
            物业收费不透明，账目从来不公开。从昨天晚上开始我家里就一点水都没有了。业主多次要求查账都被拒绝。 | true
            """)
    void theMainProblemDecidesWhatCannotWait(String letter, boolean today) {
        assertThat(auntLi.says(letter).contains("今天就要")).isNotEqualTo(today);
    }

    @Test
    void aFaultAtTheEndOfALetterGetsItsOwnTicket() {
        auntLi.reports("小区里外来车辆乱停的问题一直没人管。每天晚上回来都找不到车位。跟物业说了很多次，都说没有执法权。对面5号楼2单元三楼的楼道灯坏了好几天了。");

        assertThat(herTickets("category || ' ' || place_text"))
                .containsExactlyInAnyOrder("parking 幸福里", "lighting 幸福里5号楼2单元3层");
    }

    private void tell(String messages) {
        Stream.of(messages.split("/")).forEach(words -> {
            if (auntLi.says(words).contains("邻居已经报过")) {
                auntLi.says("不是");
            }
        });
    }

    private List<Object> herTickets(String column) {
        return new ResidentTickets(program, auntLi).each(column);
    }
}
