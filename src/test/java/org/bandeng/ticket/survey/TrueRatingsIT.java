package org.bandeng.ticket.survey;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.TownStories;
import org.bandeng.api.TicketResourceMapper;
import org.bandeng.community.StaffId;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketService;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A rating counts for the person whose work it is about, with all its words. */
@Tag(Tags.SLOW)
class TrueRatingsIT extends TownStories {

    private final TestResident resident = TestResident.of(program);
    private TicketNumber leak;

    @BeforeEach
    void theLeakIsRepaired() {
        leak = resident.reports("5号楼2单元201厨房水龙头滴水");
        resolvedBy("赵师傅", "换了阀芯");
    }

    @Test
    void eachRatingCountsForItsResolver() throws Exception {
        assertThat(resident.says("1")).contains("哪里没办好");
        assertThat(resident.says("没有")).contains("记下了");
        resolvedBy("陈秀英", "换了龙头");
        assertThat(resident.says("5")).contains("5 分");

        var rows = page("/inbox/figures").select("tr");
        assertThat(rows.select("tr:contains(赵师傅)").text()).containsPattern("\\b0 ?%");
        assertThat(rows.select("tr:contains(陈秀英)").text()).doesNotContain("50");
        assertThat(page("/inbox/tickets/" + leak).select(".rating p").eachText())
                .satisfiesExactly(
                        last -> assertThat(last).contains("5 分", "陈秀英"),
                        first -> assertThat(first).contains("1 分", "赵师傅"));
        assertThat(clerk.get("/inbox/tickets.csv?view=all&text=" + leak).body()).contains("赵师傅 1、陈秀英 5");
        assertThat(program.bean(TicketResourceMapper.class)
                        .map(ticket(leak), same -> same, (_, price) -> price)
                        .block()
                        .ratedResolutions())
                .map(rating -> rating.resolver().name() + rating.score())
                .containsExactly("赵师傅1", "陈秀英5");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 / | 还在滴水，师傅也没穿鞋套
            2 / | 态度不好，而且根本没修好
            2 / | 还是漏，地上弄得全是水，也不收拾
            1分， | 还在滴水，师傅也没穿鞋套
            """)
    void theWholeCommentReachesTheResolver(String rating, String comment) throws Exception {
        for (String message : (rating + comment).split(" /", -1)) {
            resident.says(message);
        }

        assertThat(page("/inbox/tickets/" + leak).select(".rating q").text()).isEqualTo(comment);
        hears(fitterZhao, "打了低分");
        hears(fitterZhao, comment);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "还没顾上看呢",
                "还没回家呢",
                "没来得及试",
                "还不知道 晚上回去看看",
                "人在外地还没验",
                "还没看还漏不漏",
                "我还没开水试呢",
                "还没用过",
                "不知道还漏不漏",
                "还未查看"
            })
    void notHavingLookedReopensNothing(String words) {
        resident.says(words);
        resident.says(words);

        assertThat(ticket(leak).status().isOpen()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            嗯 还没看呢 | false
            是的 还没看 | false
            对，我也不清楚 | false
            是 | true
            对 没错 | true
            是的，没修好 | true
            嗯 还是滴 | true
            """)
    void onlyAWholeYesReopens(String answer, boolean reopens) {
        assertThat(resident.says("还没修好吧")).contains("没弄好吗");
        resident.says(answer);

        assertThat(ticket(leak).status().isOpen()).isEqualTo(reopens);
    }

    @Test
    void aScoreCountsWhileTheBotAsksWhetherToReopen() {
        assertThat(resident.says("还没修好吧")).contains("没弄好吗");

        assertThat(resident.says("5")).contains("5 分").doesNotContain("没弄好吗");
    }

    @ParameterizedTest
    @ValueSource(strings = {"又坏了", "水龙头还在滴水"})
    void theResolverReadsWhyItWasReopened(String words) {
        assertThat(resident.says(words)).contains("已经重新打开");

        assertThat(hears(fitterZhao, "没办好")).contains(words);
    }

    private void resolvedBy(String name, String result) {
        StaffId person = new StaffId(Long.parseLong(staffId(name)));
        TicketService service = program.bean(TicketService.class);
        service.change(
                        leak,
                        TicketCommand.of(TicketAction.DISPATCH, Actor.staff(wangFang.id()), "")
                                .withAssignee(person))
                .then(service.change(leak, TicketCommand.of(TicketAction.ACCEPT, Actor.steward(person), "")))
                .then(service.change(leak, TicketCommand.fixed(Actor.steward(person), result)))
                .block();
        hears(resident, result);
        aMomentPasses();
    }
}
