package org.bandeng.ticket;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import org.bandeng.TownStories;
import org.bandeng.community.StaffId;
import org.bandeng.inbox.StaffReplyService;
import org.bandeng.notification.staff.WorkLinks;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.appointment.Appointment;
import org.bandeng.ticket.appointment.AppointmentService;
import org.bandeng.ticket.appointment.Proposal;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A resident and a repairer agree on a visit without a clerk, and an outside party answers without a login. Each week begins on Monday at 9:00. */
@Tag(Tags.SLOW)
class AppointmentStoriesIT extends TownStories {

    private final TestResident auntLi = TestResident.of(program);

    private TicketNumber leakAt(String home) throws Exception {
        return leakAt(home, auntLi);
    }

    private TicketNumber leakAt(String home, TestResident resident) throws Exception {
        TicketNumber number = resident.reports(home + "我家厨房水龙头坏了");
        String page = "/inbox/tickets/" + number;
        if (!fitterZhao.says("我的任务").contains(number.toString())) {
            sends(page, "/dispatch", "assignee=" + staffId("赵师傅"));
        }
        hears(fitterZhao, "派给您一单，编号 " + number);
        return number;
    }

    private Ticket stored(TicketNumber number) {
        return program.bean(TicketRepository.class).byNumber(number).block();
    }

    private static Appointment in(int days, int hour) {
        LocalDateTime time = today().plusDays(days).atTime(hour, 0);
        return Appointment.of(time, time, clock.getZone());
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void bothSidesAgreeAndAreReminded() throws Exception {
        TicketNumber number = leakAt("3号楼2单元501");
        assertThat(auntLi.says("明天上午十点来吧")).contains("上午10点", "还要等");
        assertThat(hears(fitterZhao, "居民想约")).contains("原话：明天上午十点来吧");
        assertThat(stored(number).appointment()).isNull();

        assertThat(fitterZhao.says("上午不行，下午三点吧")).contains("下午3点", "还没定");
        assertThat(hears(auntLi, "想约")).contains("赵师傅", "下午3点", "上午不行");
        assertThat(auntLi.says("好的")).contains("约好了", "下午3点");
        hears(fitterZhao, "约好了");

        assertThat(stored(number).appointment()).isEqualTo(in(1, 15));
        assertThat(auntLi.says("查进度")).contains("约好明天", "下午3点上门");
        assertThat(auntLi.says("师傅几点来")).contains("下午3点");
        assertThat(fitterZhao.says("我的任务")).contains("下午3点上门");
        assertThat(page("/inbox").select("[data-ticket=" + number + "]").text()).contains("15:00 上门");
        assertThat(page("/inbox/tickets/" + number).select("#appointment").text())
                .contains("15:00");
        assertThat(clerk.get("/inbox/tickets.csv").body().lines())
                .anyMatch(line -> line.startsWith(number + ",") && line.contains(today().plusDays(1) + " 15:00,"));

        clock.goOn(Duration.ofHours(28));
        assertThat(hears(auntLi, "提醒您")).contains("下午3点");
        hears(fitterZhao, "要上门，编号 " + number);
    }

    @Test
    void anAgreedTimeStandsUntilBothAgreeOnAnother() throws Exception {
        TicketNumber number = leakAt("3号楼1单元402");
        fitterZhao.says("周五上午九点上门");
        String first = choice(auntLi, "上午9点", "这个时间可以");
        assertThat(auntLi.taps(first, "这个时间可以")).contains("约好了");
        assertThat(stored(number).dueAt()).isAfter(in(4, 9).end());
        assertThat(TestResident.of(program).taps(first, "这个时间可以")).doesNotContain("约好了");

        assertThat(auntLi.says("能不能换个时间")).contains("还没有动");
        assertThat(auntLi.says("周四我有事，家里没人")).doesNotContain("取消了");
        hears(fitterZhao, "家里没人");
        assertThat(fitterZhao.says("改到周六下午两点")).contains("还按原来约的");
        hears(auntLi, "下午2点");
        assertThat(auntLi.taps(first, "这个时间可以")).contains("没有记");
        assertThat(stored(number).appointment()).isEqualTo(in(4, 9));

        assertThat(auntLi.says("同意改时间")).contains("约好了", "下午2点");
        assertThat(auntLi.says("取消上门")).contains("还接着办");
        hears(fitterZhao, "这次上门取消了");
        assertThat(stored(number).appointment()).isNull();
        assertThat(stored(number).status()).isEqualTo(TicketStatus.ACCEPTED);
    }

    @Test
    void aBusyRepairerAndAResidentMoveAndCallOffAVisitInTheirOwnWords() throws Exception {
        TicketNumber other = leakAt("7号楼2单元301", TestResident.of(program));
        TicketNumber number = leakAt("6号楼2单元601");
        clock.goOn(Duration.ofMinutes(1));
        fitterZhao.says("接单 " + other);
        assertThat(fitterZhao.says("后天上午九点过去")).contains(other.toString());
        clock.goOn(Duration.ofMinutes(1));
        auntLi.says("明天上午九点来行吗");
        hears(fitterZhao, "明天上午九点来行吗");

        assertThat(fitterZhao.says("九点有活，十点半吧")).contains(number.toString(), "10点半");
        hears(auntLi, "九点有活");
        assertThat(auntLi.says("行，我在家等着")).contains("约好了");
        assertThat(auntLi.says("挪到周四同一时间吧")).contains("10点半", "还按原来约的");
        hears(fitterZhao, "同一时间");
        assertThat(fitterZhao.says("没问题，就这么定")).contains("约好了");
        assertThat(stored(number).appointment().start())
                .isEqualTo(in(3, 10).start().plusSeconds(1800));

        assertThat(auntLi.says("周四先别来了，我回头再约")).contains("上门取消了");
        hears(fitterZhao, "我回头再约");
        assertThat(stored(number).appointment()).isNull();
        assertThat(stored(number).status().isOpen()).isTrue();
        assertThat(stored(other).proposal().time()).isEqualTo(in(2, 9));
    }

    @Test
    void aTimeEndsTheQuestionWhichJobIsMeant() throws Exception {
        leakAt("9号楼2单元301", TestResident.of(program));
        TicketNumber number = leakAt("10号楼1单元403");
        assertThat(fitterZhao.says("接单")).contains("哪一单");

        assertThat(fitterZhao.says("403那家明天下午三点我过去"))
                .contains(number.toString(), "下午3点")
                .doesNotContain("哪一单");
    }

    @Test
    void aClerkSetsATimeThatANewAssigneeMustConfirm() throws Exception {
        TicketNumber number = leakAt("5号楼1单元201");
        String page = "/inbox/tickets/" + number;
        assertThat(tries(page, "/appointment", "start=2020-01-01 10:00")).contains("problem=appointment");
        sends(page, "/appointment", "start=" + today().plusDays(1) + " 10:00");
        hears(auntLi, "约好了");
        hears(fitterZhao, "上午10点上门，编号 " + number);

        sends(page, "/dispatch", "assignee=" + staffId("陈秀英"));
        hears(auntLi, "换了人办");
        assertThat(stored(number).appointment()).isNull();
        stewardChen.says("接单 " + number);
        assertThat(taps(stewardChen, "居民想约", "这个时间不行")).contains("去不了");
        hears(auntLi, "陈秀英来不了");
    }

    @Test
    void aLaterAssigneeGetsTheWordsAndAMergeKeepsTheVisit() throws Exception {
        TicketNumber number = leakAt("5号楼2单元201");
        TicketNumber other = TestResident.of(program).reports("8号楼2单元楼道灯坏了");
        program.bean(AppointmentService.class)
                .propose(number, Actor.RESIDENT, in(1, 10), "明天十点，钥匙在门卫")
                .block();
        sends("/inbox/tickets/" + number, "/dispatch", "assignee=" + staffId("陈秀英"));
        stewardChen.says("接单 " + number);
        assertThat(taps(stewardChen, "钥匙在门卫", "这个时间可以")).contains("约好了");

        TicketRelations relations = program.bean(TicketRelations.class);
        relations.merge(number, stored(number).version(), other, wangFang.id()).block();
        assertThat(stored(number).appointment()).isEqualTo(in(1, 10));
        assertThat(stored(other).mergedInto()).isEqualTo(stored(number).id());
    }

    private TicketNumber agreedWithZhao(String home, TestResident resident, Appointment time) throws Exception {
        TicketNumber number = leakAt(home, resident);
        fitterZhao.says("接单 " + number);
        AppointmentService visits = program.bean(AppointmentService.class);
        visits.propose(number, Actor.steward(stored(number).assignee()), time, "")
                .block();
        assertThat(resident.says("同意改时间")).contains("约好了");
        return number;
    }

    @Test
    void theDeadlineFollowsTheVisitAndComesBack() throws Exception {
        TicketNumber number = agreedWithZhao("8号楼1单元501", auntLi, in(50, 10));
        Instant limit = stored(number).assignment().limitAt();
        assertThat(stored(number).dueAt()).isEqualTo(in(50, 14).end());
        assertThat(limit).isBefore(in(4, 0).end());

        program.bean(AppointmentService.class)
                .set(number, Actor.steward(stored(number).assignee()), in(10, 9), "")
                .block();
        assertThat(stored(number).dueAt()).isEqualTo(in(10, 13).end());
        assertThat(hears(auntLi, "下周四下午办好")).contains("上午9点");

        assertThat(auntLi.says("取消上门")).contains("这一单现在最晚");
        assertThat(stored(number).dueAt()).isEqualTo(limit);
    }

    @Test
    void aRestoredTicketAsksForItsVisitAgain() throws Exception {
        TicketNumber number = agreedWithZhao("8号楼1单元502", auntLi, in(2, 10));
        auntLi.says("撤回 " + number);
        auntLi.says("恢复");

        assertThat(hears(auntLi, "要重新确认")).contains("上午10点");
        assertThat(stored(number).proposal()).isEqualTo(Proposal.of(Proposal.Side.RESIDENT, in(2, 10)));
    }

    @Test
    void aColleagueWhoAcceptsDoesNotDropTheVisitSilently() throws Exception {
        TicketNumber number = leakAt("8号楼2单元502");
        String page = "/inbox/tickets/" + number;
        sends(page, "/appointment", "start=" + today().plusDays(1) + " 10:00");
        sends(page, "/accept");

        assertThat(hears(auntLi, "换了人办")).contains("上午10点");
    }

    @Test
    void twoVisitsAtOneTimeGetAWarning() throws Exception {
        TicketNumber first = agreedWithZhao("9号楼1单元501", TestResident.of(program), in(2, 15));
        TicketNumber second = leakAt("9号楼1单元502");

        assertThat(fitterZhao.says(second + " 后天下午三点半上门")).contains("还约了编号 " + first);
        assertThat(page("/inbox/tickets/" + second)
                        .select("#appointment .alert")
                        .text())
                .contains(first.toString());
        assertThat(shown(new Clerk(program), linkTo(second)).select("#clash").text())
                .contains(first.toString());
        assertThat(fitterZhao.says(second + " 改到后天下午五点上门")).contains("下午5点").doesNotContain("还约了");
    }

    @ParameterizedTest
    @ValueSource(strings = {"明天上午我不在家，下午三点以后行吗", "改到后天下午两点吧", "那个时间我要上班，来不了", "那个时间可以，我在家等"})
    void anAnswerToAProposalReachesTheRepairerAfterAClerksReply(String answer) throws Exception {
        TicketNumber number = leakAt("10号楼2单元501");
        fitterZhao.says(number + " 明天上午十点上门");
        hears(auntLi, "想约");
        program.bean(StaffReplyService.class)
                .sendText(stored(number).resident(), wangFang.id(), "王芳", "师傅跟您约时间了", null, false)
                .block();
        hears(auntLi, "师傅跟您约时间了");

        assertThat(auntLi.says("好的")).doesNotContain("约好了");
        assertThat(auntLi.says(answer)).contains(number.toString());
        hears(fitterZhao, answer);
    }

    @Test
    void theRepairerHearsOfANewAddressAndKeepsHisCredit() throws Exception {
        TicketNumber number = leakAt("7号楼1单元501");
        auntLi.says("不是7号楼，是6号楼1单元501");
        assertThat(hears(fitterZhao, "地点改了：编号 " + number)).contains("6号楼1单元");
        StaffId zhao = stored(number).assignee();

        sends("/inbox/tickets/" + number, "/resolve", "note=换好了水龙头");
        assertThat(stored(number).assignee()).isEqualTo(zhao);
        hears(fitterZhao, "记在您名下：换好了水龙头");
    }

    @Test
    void aVisitThatHasTakenPlaceNoLongerStands() throws Exception {
        TicketNumber number = leakAt("3号楼2单元301");
        AppointmentService visits = program.bean(AppointmentService.class);
        Actor zhao = Actor.steward(stored(number).assignee());
        visits.set(number, zhao, in(0, 10), "").block();
        clock.goOn(Duration.ofHours(2));

        program.bean(TicketService.class)
                .change(
                        number,
                        TicketCommand.hold(zhao, OnHold.Reason.PARTS, in(2, 18).start(), "等阀芯"))
                .block();
        assertThat(shown(new Clerk(program), linkTo(number)).select("#later").text())
                .contains("301");
        visits.propose(number, zhao, in(2, 15), "").block();
        assertThat(hears(auntLi, "想约")).doesNotContain("原来约的");
        assertThat(auntLi.says("查进度")).contains("下午3点上门，还没定");
    }

    @Test
    void theRepairersLinkLastsTenDays() throws Exception {
        TicketNumber number = leakAt("3号楼1单元302");
        // A far visit keeps the ticket with him.
        program.bean(AppointmentService.class)
                .set(number, Actor.steward(stored(number).assignee()), in(20, 10), "")
                .block();
        String link = linkTo(number);
        Clerk phone = new Clerk(program);

        clock.goOn(Duration.ofDays(10).minusHours(1));
        shown(phone, link);
        clock.goOn(Duration.ofHours(2));
        assertThat(phone.get(link).body()).contains("不能用了").doesNotContain("水龙头");
        shown(phone, linkTo(number));
    }

    private String linkTo(TicketNumber number) {
        return URI.create(program.bean(WorkLinks.class)
                        .linkTo(stored(number).assignee(), number.value())
                        .block())
                .getPath();
    }

    @Test
    void theBotAsksOnceForANumberAndDoesNotWait() {
        assertThat(auntLi.says("6号楼1单元301我家厨房水龙头坏了")).contains("登记好了", "电话号码");
        assertThat(auntLi.says("6号楼1单元301我家窗户关不上")).contains("登记好了").doesNotContain("电话号码");
        assertThat(auntLi.says("13800001234")).contains("记下了");

        TestResident known = TestResident.of(program);
        known.says("我的电话是13800005678");
        assertThat(known.says("7号楼1单元301我家暖气不热")).contains("登记好了").doesNotContain("电话号码");
        assertThat(TestResident.of(program).says("8号楼1单元楼道灯坏了")).doesNotContain("电话号码");
    }

    @Test
    void anOutsidePartyAnswersUntilTheLinkEnds() throws Exception {
        TicketNumber number = leakAt("4号楼1单元601");
        String page = "/inbox/tickets/" + number;
        assertThat(tries(page, "/referrals", "party=自来水公司", "request=查水压", "days=0"))
                .contains("problem=referral-days");
        sends(page, "/referrals", "party=自来水公司", "request=请查一下这个单元的水压", "days=1");
        sends(page, "/referrals", "party=市政", "request=请看一下", "days=30");
        List<String> links = page(page).select("#referrals input[readonly]").eachAttr("value").stream()
                .map(link -> URI.create(link).getPath())
                .toList();
        String link = links.get(0);
        Clerk party = new Clerk(program);
        assertThat(shown(party, link).text()).contains("自来水公司", "水压", "4号楼1单元").doesNotContain("601", "水龙头", "市政");
        assertThat(party.postForm(link, "words=+").body()).contains("还没有发出去");

        party.fillIn(shown(party, link), link, "words=下午派人");
        fitterZhao.says("我的任务");
        party.post(link, Map.of("words", "阀门换好了", "done", "true"));
        hears(fitterZhao, "自来水公司说编号 " + number);
        assertThat(weChat.awaitPush(fitterZhao.openId(), "自来水公司说编号").toString()).contains("/r/w/");
        assertThat(shown(party, linkTo(number)).select(".remark").text())
                .contains("自来水公司", "阀门换好了")
                .doesNotContain("水压");
        assertThat(shown(party, link).text()).contains("已经记为办好了");
        assertThat(page(page).text()).contains("自来水公司：下午派人", "说办好了");
        assertThat(heard(auntLi, "")).noneMatch(text -> text.contains("阀门"));

        sends(page, page(page).select("#referrals form").last().attr("action").substring(page.length()));
        assertThat(party.get(links.get(1)).statusCode()).isEqualTo(404);
        assertThat(party.post(links.get(1), Map.of("words", "晚了")).statusCode()).isEqualTo(404);
        clock.goOn(Duration.ofHours(25));
        assertThat(party.get(link).body()).contains("不能用了");
    }
}
