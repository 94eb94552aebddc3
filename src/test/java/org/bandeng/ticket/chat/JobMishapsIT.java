package org.bandeng.ticket.chat;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.support.Tags;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A message of several parts changes no wrong job, and no part of it is lost. */
@Tag(Tags.SLOW)
class JobMishapsIT extends JobStories {

    @ParameterizedTest
    @CsvSource({"忘了说，这个公区的不收费, 不是, false", "刚才忘说了，旧的我拿走了, 不是, false", "弄错了，这单重开, 是, true"})
    void anAfterthoughtUndoesAResultOnlyAfterAYes(String words, String answer, boolean open) {
        TicketNumber job = accepted(LOCK);
        fitterZhao.says("办结 " + job + " 换了锁芯");

        assertThat(fitterZhao.says(words)).contains("要撤销办结");
        assertThat(ticket(job).status()).isEqualTo(TicketStatus.RESOLVED);
        fitterZhao.says(answer);

        assertThat(ticket(job).status().isOpen()).isEqualTo(open);
    }

    @Test
    void aSumThatNamesNeitherJobIsAskedAbout() {
        TicketNumber toilet = accepted("5号楼1单元301我家马桶堵了");
        TicketNumber lock = accepted(LOCK);

        assertThat(fitterZhao.says("通好了 收50 微信转的")).contains("哪一单");
        tapsLink(fitterZhao, fitterZhao.says("马桶那个"), "修好了");

        assertThat(priceOf(toilet).paid()).hasToString("50");
        assertThat(ticket(lock).status()).isEqualTo(TicketStatus.ACCEPTED);
    }

    @Test
    void aRequestBesideAWaitReachesTheOffice() {
        accepted(LOCK);

        assertThat(fitterZhao.says("雨水管太高了要登高车，让经理联系施工队")).contains("也转给工作人员了");
    }

    @Test
    void heReadsHerQuestionWithHerRemark() {
        accepted(LOCK);

        auntLi.says("师傅来了没啊，我刚才出去买菜了");

        assertThat(hears(fitterZhao, "买菜")).contains("来了没");
    }
}
