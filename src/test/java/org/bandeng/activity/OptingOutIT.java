package org.bandeng.activity;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.bandeng.TownStories;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Residents list and stop announcements in their own words, and nobody loses them through a guess. */
@Tag(Tags.SLOW)
class OptingOutIT extends TownStories {

    private final TestResident resident = TestResident.of(program);

    @ParameterizedTest
    @ValueSource(strings = {"以后不要给我推送这些通知了", "你们的通知我不想收了", "活动邀请别发给我了"})
    void ownWordsStopAnnouncementsAfterAQuestion(String words) {
        assertThat(resident.says(words)).contains("想停掉社区通知");
        assertThat(program.rows("select 1 from opt_out")).isEmpty();

        assertThat(resident.says("是的")).contains("不再发给您");
        assertThat(program.rows("select 1 from opt_out")).hasSize(1);
        resident.says("恢复通知");
    }

    @ParameterizedTest
    @ValueSource(strings = {"为啥我收不到通知", "别忘了给我发通知", "停水怎么不给我发通知", "不要漏了我的通知", "我一直收不到你们的消息"})
    void askingForAnnouncementsStopsNone(String words) {
        resident.says(words);

        assertThat(program.rows("select 1 from opt_out")).isEmpty();
    }

    @Test
    void ownWordsListAnnouncements() {
        program.bean(Announcements.class)
                .send("周三停车场画线", List.of(), Duration.ofDays(3), wangFang.id())
                .block();

        assertThat(resident.says("这两天社区有啥通知吗？")).contains("最近的通知", "周三停车场画线");
    }
}
