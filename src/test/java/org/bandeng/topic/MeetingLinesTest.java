package org.bandeng.topic;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.Map;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MeetingLinesTest {

    private static final LocalDate MONDAY = LocalDate.parse("2026-12-07");

    private static StaffMember person(String name) {
        return new StaffMember(new StaffId(1), "", name, StaffMember.Role.STEWARD, null);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                装六个桩，赵师傅负责，下周五前 | 装六个桩 | 赵师傅 | 2026-12-18
                补种月季，月底前完成 | 补种月季 | 主持人 | 2026-12-31
                赵师傅三天内换灯 | 赵师傅三天内换灯 | 赵师傅 | 2026-12-10
                刷墙 1月5号 | 刷墙 | 主持人 | 2027-01-05
                每周三打扫车棚 | 每周三打扫车棚 | 主持人 | 2026-12-21
                找施工方负责人谈 | 找施工方负责人谈 | 主持人 | 2026-12-21
                换木椅，费用由业委会负责 | 换木椅，费用由业委会负责 | 主持人 | 2026-12-21
                换木椅，赵师傅办，费用业委会负责 | 换木椅，费用业委会负责 | 赵师傅 | 2026-12-21
                换木椅，我来负责 | 换木椅，我来负责 | 主持人 | 2026-12-21
                修门，谁弄坏谁负责 | 修门，谁弄坏谁负责 | 主持人 | 2026-12-21
                换木椅张阿姨负责 | 换木椅张阿姨负责 | 主持人 | 2026-12-21
                赵师傅换灯，以后负责保养 | 赵师傅换灯，以后负责保养 | 赵师傅 | 2026-12-21
                业委会负责出钱，赵师傅负责安装 | 业委会负责出钱，赵师傅负责安装 | 赵师傅 | 2026-12-21
                """)
    void parsesTheAssigneeAndDeadlineOfAnActionItem(String line, String content, String name, LocalDate due) {
        assertThat(MeetingLines.actionItem(line, Map.of("赵师傅", person("赵师傅")), person("主持人"), MONDAY))
                .isEqualTo(new ActionItem.Draft(content, person(name), due));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                换木椅，业委会负责，赵师傅跟进，下周五前 | 换木椅 | 业委会 | 赵师傅
                下周五前换木椅由街道城管科牵头负责，请赵师傅负责跟进 | 下周五前换木椅 | 街道城管科 | 赵师傅
                马爱华负责联系赵师傅，下周五前 | 联系赵师傅 | 马爱华 | 主持人
                请张阿姨、老周下周五前负责收钱，我来盯着 | 收钱 | 张阿姨、老周 | 主持人
                下周五前，交给老周来负责，收$1，小李跟进 | 收$1，小李跟进 | 老周 | 主持人
                """)
    void aColleagueFollowsUpAnotherOwner(String line, String content, String owner, String colleague) {
        assertThat(MeetingLines.actionItem(line, Map.of("赵师傅", person("赵师傅")), person("主持人"), MONDAY))
                .isEqualTo(new ActionItem.Draft(content, person(colleague), owner, MONDAY.plusDays(11)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                大家决定：1.换灯；2.刷墙 | [换灯, 刷墙]
                就这么定了，装充电桩 | [装充电桩]
                决定不了，下次再说 | []
                老周说他决定搬走 | []
                决定装几个了吗 | []
                """)
    void extractsResolutionsOnlyFromDecisions(String line, String expected) {
        assertThat(MeetingLines.resolutions(line)).hasToString(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                举手：赞成8反对1 | {赞成=8, 反对=1}
                同意的有十二户，不同意的两户 | {同意=12, 不同意=2}
                9户同意，2户反对 | {同意=9, 反对=2}
                老周说灯太暗 | {}
                """)
    void parsesTheVoteCountsOfAShowOfHands(String line, String expected) {
        assertThat(MeetingLines.hands(line)).hasToString(expected);
    }
}
