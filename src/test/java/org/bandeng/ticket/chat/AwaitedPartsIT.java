package org.bandeng.ticket.chat;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.support.Tags;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A job waits for a part, and both sides go on writing. */
@Tag(Tags.SLOW)
class AwaitedPartsIT extends JobStories {

    private TicketNumber job;

    @BeforeEach
    void thePartIsOrdered() {
        job = accepted(LOCK);
        fitterZhao.says("锁芯坏了 库里没有 得订");
        fitterZhao.says("是");
        hears(auntLi, "在等配件");
        aMomentPasses();
    }

    @ParameterizedTest
    @ValueSource(strings = {"两三天吧", "得一个礼拜", "最快两天"})
    void aNumberOfDaysAnswersTheResidentAndIsNoLeave(String days) {
        sheAsks();

        assertThat(fitterZhao.says(days)).doesNotContain("请假");

        hears(auntLi, days);
    }

    @ParameterizedTest
    @ValueSource(strings = {"请假三天", "轮休两天"})
    void heCanStillAskForLeave(String words) {
        sheAsks();

        assertThat(fitterZhao.says(words)).contains("不给您派单");
    }

    @Test
    void thePartsArrivalIsNoNewWait() {
        assertThat(fitterZhao.says("货到了")).contains("接着办").doesNotContain("等配件");

        fitterZhao.says("货到了 装上了");
        fitterZhao.says("修好了");

        assertThat(ticket(job).status()).isEqualTo(TicketStatus.RESOLVED);
    }

    private void sheAsks() {
        auntLi.says("那要几天啊");
        hears(fitterZhao, "那要几天啊");
        aMomentPasses();
    }
}
