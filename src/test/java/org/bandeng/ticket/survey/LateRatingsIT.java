package org.bandeng.ticket.survey;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ticket.chat.TicketLinks;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A rating counts for the resolution that it was asked about, also after a reopening. */
@Tag(Tags.SLOW)
class LateRatingsIT extends SurveyStories {

    @ParameterizedTest
    @CsvSource({"5, 赵师傅 5", "4分，师傅很客气, 赵师傅 4 师傅很客气", "1, 赵师傅 1"})
    void aRatingOutlastsANeighboursReopening(String words, String survey) {
        TestResident neighbour = follower();
        resolvedBy("赵师傅", "换了灯泡");
        assertThat(neighbour.says("又坏了")).contains("已经重新打开");
        int version = ticket(lamp).version();

        assertThat(resident.says(words)).containsAnyOf("分", "您的意见记下了").doesNotContain("往上报");

        assertThat(surveys()).containsExactly(survey);
        assertThat(ticket(lamp).status()).isEqualTo(TicketStatus.DISPATCHED);
        assertThat(program.rows("select 1 from ticket_event where type <> 'add' and version > " + version))
                .isEmpty();
    }

    @Test
    void aGoodRatingUndoesNoLowOnes() {
        List<TestResident> neighbours = List.of(follower(), follower());
        resolvedBy("赵师傅", "换了灯泡");
        neighbours.forEach(each -> taps(each, "换了灯泡", "非常不满意"));

        assertThat(taps(resident, "换了灯泡", "非常满意")).contains("5 分");

        assertThat(surveys()).containsExactly("赵师傅 5");
        assertThat(ticket(lamp).status().isOpen()).isTrue();
    }

    @Test
    void eachButtonRatesItsOwnResolution() {
        resolvedTwice();

        assertThat(taps(resident, "换了灯泡", "非常不满意")).contains("您的意见记下了");
        resident.says("没有");
        assertThat(ticket(lamp).status()).isEqualTo(TicketStatus.RESOLVED);
        taps(resident, "换了开关", "非常满意");

        assertThat(surveys()).containsExactly("赵师傅 1", "陈秀英 5");
        assertThat(ticket(lamp).status()).isEqualTo(TicketStatus.CLOSED);
    }

    @ParameterizedTest
    @CsvSource({"10, 赵师傅 1", "70, 赵师傅 3"})
    void anOldButtonCorrectsOnlyItsOwnRating(int minutesLater, String first) {
        resolvedTwice();
        taps(resident, "换了灯泡", "一般");
        resident.says("没有");
        clock.goOn(Duration.ofMinutes(minutesLater));
        taps(resident, "换了开关", "非常满意");
        resident.says("没有");

        taps(resident, "换了灯泡", "非常不满意");

        assertThat(surveys()).containsExactly(first, "陈秀英 5");
        assertThat(ticket(lamp).status()).isEqualTo(TicketStatus.CLOSED);
    }

    @Test
    void aTypedCorrectionIsAboutTheRatingJustGiven() {
        resolvedTwice();
        taps(resident, "换了灯泡", "非常不满意");

        resident.says("打错了，5分");

        assertThat(surveys())
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("赵师傅 5"),
                        second -> assertThat(second).isEqualTo("陈秀英"));
    }

    @Test
    void aMergedTicketKeepsItsRatingAndRemark() throws Exception {
        resolvedBy("赵师傅", "换了灯泡");
        reopenedByStaff();
        TestResident neighbour = TestResident.of(program);
        neighbour.says("你好");
        TicketNumber other = wangFang.registersFor(neighbour.openId(), "lighting", "5号楼2单元", "楼道灯坏了");
        sends("/inbox/tickets/" + lamp, "/merge", "other=" + other);

        assertThat(taps(resident, "换了灯泡", "非常不满意")).contains("编号 " + lamp);
        resident.says("师傅态度很差");

        assertThat(surveys()).containsExactly("赵师傅 1 师傅态度很差");
    }

    private void resolvedTwice() {
        resolvedBy("赵师傅", "换了灯泡");
        reopenedByStaff();
        // WeChat takes only a few menus until the resident writes again.
        resident.says("查进度");
        resolvedBy("陈秀英", "换了开关");
    }

    @Test
    void aTypedScoreRatesTheLatestResolution() {
        resolvedBy("赵师傅", "换了灯泡");
        reopenedByStaff();
        resolvedBy("陈秀英", "换了开关");

        resident.says("5");
        resident.says("没有");
        resident.says("4");
        assertThat(surveys()).containsExactly("赵师傅", "陈秀英 5");

        taps(resident, "换了灯泡", "一般");
        assertThat(surveys()).containsExactly("赵师傅 3", "陈秀英 5");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void thePageRatesWhatItHasShown(boolean resolvedAgain) throws Exception {
        resolvedBy("赵师傅", "换了灯泡");
        Clerk phone = new Clerk(program);
        String path = URI.create(
                        program.bean(TicketLinks.class).pageOf(ticket(lamp)).orElseThrow())
                .getPath();
        Document page = shown(phone, path);
        reopenedByStaff();
        assertThat(shown(phone, path).text()).contains("上一次办得怎么样");
        if (resolvedAgain) {
            resolvedBy("陈秀英", "换了开关");
        }
        TicketStatus before = ticket(lamp).status();

        assertThat(phone.fillIn(page, path + "/rating", "score=5", "words=师傅很客气"))
                .contains("rated");

        assertThat(surveys()).first().isEqualTo("赵师傅 5 师傅很客气");
        assertThat(ticket(lamp).status()).isEqualTo(before);
    }

    @Test
    void noGuessRatesAReopenedTicket() {
        resolvedBy("赵师傅", "换了灯泡");
        reopenedByStaff();

        assertThat(resident.says("挺好的")).doesNotContain("分");
        assertThat(surveys()).containsExactly("赵师傅");
    }

    @Test
    void anUndoneResolutionHasAskedNothing() {
        resolvedBy("赵师傅", "换了灯泡");

        service.change(lamp, reopening().because(ChangeReason.UNDONE)).block();

        assertThat(surveys()).isEmpty();
    }

    private void reopenedByStaff() {
        service.change(lamp, reopening()).block();
        hears(resident, "又接着办了");
        aMomentPasses();
    }

    private static TicketCommand reopening() {
        return TicketCommand.of(TicketAction.REOPEN, Actor.staff(wangFang.id()), "还在闪");
    }
}
