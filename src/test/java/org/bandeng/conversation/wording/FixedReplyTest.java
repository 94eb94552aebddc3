package org.bandeng.conversation.wording;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bandeng.dialog.ReplyPart;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FixedReplyTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            好的，已经记到编号 1013。 | 老人晚上下楼不方便，这一点给您记上了。 | true
            好的，已经记到编号 1013。 | 老人晚上下楼不方便，真让人惦记。 | false
            好的，已经记到编号 1013。 | 记下了，也替您催了物业。 | false
            好的，已经记到编号 1013。 | 记下了，物业会答复您。 | false
            好的，已经记到编号 1013。 | 已经记到编号 1014。 | false
            好的，已经记到编号 1013。 | 记下了，是几楼？ | false
            好的，已经记到编号 1013。 | 记下了，会全额退给您，另外再赔偿您的损失。 | false
            好的，已经记到编号 1013。 | 记下了，着急可以打物业电话 65550101。 | true
            好的，已经记到编号 1013。 | 记下了，着急可以打物业电话 65550199。 | false
            让您久等了，我已经替您催了物业。 | 黑着上下楼不方便，我替您催了物业。 | true
            让您久等了，我已经替您催了物业。 | 黑着上下楼不方便，我记下了。 | false
            让您久等了，我已经替您催了物业。 | 我没法替您催物业。 | false
            好的，已经记到编号 1013。 | 记下了，也转给工作人员了。 | false
            记到编号 1013 上了，请物业答复您。 | 能不能换亮一点的我不清楚，记到单上了，请物业答复您。 | true
            记到编号 1013 上了，请物业答复您。 | 能不能换亮一点的我不清楚，记到单上了。 | false
            已经转给工作人员。想让我继续登记，回复“机器人”。 | 好，转给工作人员了。 | false
            不客气，有事随时找我。 | 不客气，天冷您多穿点。 | true
            不客气，有事随时找我。 | 不客气，您说的我都记下了。 | false
            """)
    void aWordingReportsTheSameActsAndAddsNothing(String fixed, String reworded, boolean allowed) {
        assertThat(new FixedReply(fixed, "").allows(reworded, List.of(), List.of("物业的电话：65550101。")))
                .isEqualTo(allowed);
    }

    @ParameterizedTest
    @CsvSource({"70, true", "71, false"})
    void aWordingIsShort(int length, boolean allowed) {
        assertThat(new FixedReply("您好。", "").allows("好".repeat(length), List.of(), List.of()))
                .isEqualTo(allowed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            物业最晚今天上午11点接单 | true
            最晚下周二下午办好 | true
            还没人接单，接了单我告诉您 | true
            物业已经接单 | false
            物业接单了 | false
            工单已经撤回 | false
            已经报社区了 | false
            正在处理 | false
            物业最晚下周二下午接单 | false
            下周二下午办好 | false
            物业今天上午11点接单 | false
            """)
    void aWordingNamesOnlyTheTicketsOwnStateAndDeadlines(String claim, boolean allowed) {
        List<String> states = List.of("已派单，等待接单（物业，最晚今天上午11点接单，过时报社区）", "最晚下周二下午办好");

        assertThat(new FixedReply("我已经替您催了物业。", "").allows("替您催了，" + claim + "。", states, List.of()))
                .isEqualTo(allowed);
    }

    @Test
    void adviceAndEmergencyNumbersKeepTheirWords() {
        FixedReply fixed = FixedReply.of(
                List.of(ReplyPart.Kind.ADVICE.of("先别自己动那辆车。"), ReplyPart.Kind.ANSWER.of("记到编号 1120 上了。有危险马上打 119。")));

        assertThat(fixed).isEqualTo(new FixedReply("记到编号 1120 上了。", "有危险马上打 119。先别自己动那辆车。"));
    }
}
