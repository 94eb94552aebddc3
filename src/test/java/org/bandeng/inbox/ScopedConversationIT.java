package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ScopeRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember.Role;
import org.bandeng.community.StaffRepository;
import org.bandeng.support.Clerk;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.security.crypto.password.PasswordEncoder;

/** A resident of 3号楼 complains about 5号楼. The handler of 3号楼 learns nothing of it. */
@Tag(Tags.SLOW)
class ScopedConversationIT {

    private final TestProgram program = TestEnvironment.program();
    private final TestResident auntLi = TestResident.of(program);
    private final Staff wangFang = Staff.wangFang(program);
    private final Clerk handler = new Clerk(program);
    private final Clerk office = new Clerk(program);
    private TicketNumber lamp;
    private long resident;

    @BeforeEach
    void sheReportsALampInHerBuilding() throws Exception {
        TestEnvironment.weChat().works();
        logIn(handler, List.of("幸福里3号楼"));
        logIn(office, List.of());
        lamp = auntLi.reports("3号楼2单元楼道灯坏了");
        auntLi.says("没有");
        resident = idOf(auntLi);
    }

    /** Reports of noise are grouped across the compound, and other tests share the program. */
    @AfterEach
    void theComplaintsLeaveTheirCategory() {
        program.rows(
                "update ticket set category = 'other' where category = 'noise' and words ~ '架子鼓|萨克斯|二胡' returning id");
    }

    @Test
    void theComplaintIsNeitherShownNorFound() throws Exception {
        assertThat(auntLi.says("对面楼半夜敲架子鼓太吵了")).doesNotContain("编号");
        assertThat(everythingOf(handler, "架子鼓")).as("before the ticket exists").doesNotContain("架子鼓", "噪音");
        TicketNumber noise = auntLi.reports("5号楼1单元");
        auntLi.sendsPicture("the-drums");
        auntLi.says("查进度");
        wangFang.does(TicketAction.ACCEPT, noise, "");
        wangFang.does(TicketAction.NOTE, noise, "已经找架子鼓那家谈过");
        auntLi.says("人工");
        auntLi.says("敲架子鼓的是老胡家的儿子");
        wangFang.writes(noise, "架子鼓的事我们保密");
        program.bean(NoteRepository.class)
                .add(new ResidentId(resident), wangFang.id(), "她怕架子鼓那家报复", List.of())
                .block();

        assertThat(everythingOf(office, "架子鼓")).contains("半夜敲架子鼓", "老胡", "我们保密", "报复", "谈过");
        assertThat(everythingOf(handler, "架子鼓"))
                .contains("楼道灯坏了", "编号 " + lamp)
                .doesNotContain("架子鼓", "5号楼", "噪音", "编号 " + noise);
        assertThat(search(office, "老胡家的儿子")).contains("/inbox/residents/" + resident);
        assertThat(search(handler, "老胡家的儿子")).doesNotContain("/inbox/residents/" + resident);
    }

    @Test
    void itsPicturesAndDeliveriesAreNotFound() throws Exception {
        auntLi.sendsPicture("the-lamp");
        TicketNumber noise = auntLi.reports("5号楼1单元半夜敲架子鼓太吵了");
        auntLi.sendsPicture("the-drums");
        wangFang.writes(noise, "我们保密");
        await().until(() -> program.rows("select id from media where status = 'stored' and resident_id = " + resident)
                        .size()
                == 2);
        String drums = "/inbox/media/" + program.value("select max(id) from media where resident_id = " + resident);
        String attempts = "/inbox/residents/%d/messages/%s/attempts"
                .formatted(
                        resident,
                        program.value("select id from message where author = 'staff' and resident_id = " + resident));

        for (String address : List.of(drums, attempts)) {
            assertThat(office.get(address).statusCode()).as(address).isEqualTo(200);
            assertThat(handler.get(address).statusCode()).as(address).isEqualTo(404);
        }
        assertThat(handler.get("/inbox/media/"
                                + program.value("select min(id) from media where resident_id = " + resident))
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void theQueueQuotesNoHiddenMessage() throws Exception {
        wangFang.does(TicketAction.WITHDRAW, lamp, "自己修好了");
        auntLi.reports("5号楼1单元半夜吹萨克斯太吵了");
        auntLi.says("人工");

        assertThat(handler.get("/inbox/rows?view=open&rows=1000").body())
                .contains("/inbox/residents/" + resident)
                .doesNotContain("萨克斯", "楼道灯坏了</a>");
        program.rows(
                "update message set created_at = created_at - interval '1 hour' where content like '%楼道灯%' and resident_id = "
                        + resident + " returning id");
        assertThat(handler.get("/inbox/rows?view=open&rows=1000").body()).doesNotContain("萨克斯");
    }

    @Test
    void oneMessageWithTwoReportsIsHidden() throws Exception {
        String reply = auntLi.says("3号楼1单元电梯按钮坏了，另外5号楼1单元半夜拉二胡太吵了");
        for (int i = 0; i < 3 && ticketCount() < 3; i++) {
            reply = auntLi.says(reply.contains("已经报过了") ? "不是" : "没有");
        }

        assertThat(ticketCount()).isEqualTo(3);
        assertThat(everythingOf(handler, "二胡")).contains("电梯按钮").doesNotContain("二胡");
    }

    @Test
    void theHandlerStillTalksToHerAboutTheLamp() throws Exception {
        auntLi.reports("5号楼1单元半夜敲架子鼓太吵了");
        handler.submit(
                Jsoup.parse(handler.get("/inbox/tickets/" + lamp).body()),
                "/inbox/residents/" + resident + "/messages",
                Map.of("text", "您什么时候方便"));
        auntLi.says("我接完外孙女就回来");

        assertThat(everythingOf(handler, "外孙女")).contains("您什么时候方便", "我接完外孙女就回来");
        assertThat(search(handler, "接完外孙女")).contains("/inbox/residents/" + resident);
    }

    @Test
    void aColleaguesJobsElsewhereAreHidden() throws Exception {
        StaffId herself = logIn(new Clerk(program), List.of());
        TicketNumber elsewhere = TestResident.of(program).reports("5号楼1单元半夜敲架子鼓太吵了");
        auntLi.says("绑定 " + program.bean(LinkCodes.class).issue(herself).block());
        auntLi.says("接单 " + elsewhere);
        assertThat(auntLi.says("我的任务")).contains("5号楼");
        auntLi.says("办结 " + elsewhere + " 那家答应不敲架子鼓了");
        program.bean(StaffRepository.class).deactivate(herself).block();

        assertThat(everythingOf(handler, "架子鼓")).doesNotContain("架子鼓", "5号楼", "编号 " + elsewhere);
    }

    private long ticketCount() {
        return (long) program.value("select count(*) from ticket where resident_id = " + resident);
    }

    /** Returns the resident's conversation and the rows that a search finds for her. */
    private String everythingOf(Clerk clerk, String words) throws Exception {
        return Jsoup.parse(clerk.get("/inbox/residents/" + resident).body())
                        .select("#conversation")
                        .text()
                + Jsoup.parse(clerk.get("/inbox/residents/" + resident + "/thread")
                                .body())
                        .text()
                + Jsoup.parse(search(clerk, words))
                        .select("a[href^=/inbox/residents/], a[href^=/inbox/tickets/]")
                        .text()
                + Jsoup.parse(search(clerk, "居民 " + resident))
                        .select("a[href^=/inbox/tickets/]")
                        .text();
    }

    private static String search(Clerk clerk, String words) throws Exception {
        return clerk.get("/inbox/rows?text=" + URLEncoder.encode(words, StandardCharsets.UTF_8))
                .body();
    }

    private long idOf(TestResident who) {
        return (long) program.value("select id from resident where open_id = '" + who.openId() + "'");
    }

    private StaffId logIn(Clerk clerk, List<String> scope) throws Exception {
        String username = "scoped" + System.nanoTime();
        StaffId id = program.bean(StaffRepository.class)
                .add(
                        username,
                        "吴敏",
                        Role.HANDLER,
                        program.bean(PasswordEncoder.class).encode(Staff.PASSWORD))
                .block()
                .id();
        program.bean(ScopeRepository.class).restrictTo(id, scope).block();
        clerk.logIn(username, Staff.PASSWORD);
        return id;
    }

    @Test
    void aVoiceMessageThatTheBotCannotReadIsShown() throws Exception {
        auntLi.posts(auntLi.message(
                "voice",
                "<MediaId>a-voice</MediaId><Format>amr</Format><MsgId>" + TestResident.nextMsgId() + "</MsgId>"));

        assertThat(Jsoup.parse(handler.get("/inbox/tickets/" + lamp).body()).select("#thread .voice"))
                .hasSize(1);
    }

    @Test
    void aCorrectedTranscriptIsFoundAndStaysInItsScope() throws Exception {
        auntLi.posts(auntLi.message(
                "voice",
                "<MediaId>a-voice</MediaId><Recognition>5号楼1单元半夜敲架子鼓太吵了</Recognition><MsgId>%d</MsgId>"
                        .formatted(TestResident.nextMsgId())));
        String path = "/inbox/residents/%d/messages/%s/transcript"
                .formatted(
                        resident,
                        program.value("select id from message where kind = 'voice' and resident_id = " + resident));
        String page = "/inbox/residents/" + resident;
        String token = Jsoup.parse(handler.get(page).body())
                .selectFirst("[name=_csrf]")
                .val();

        assertThat(handler.post(path, Map.of("words", "没事", "_csrf", token)).statusCode())
                .isEqualTo(404);
        office.submit(Jsoup.parse(office.get(page).body()), path, Map.of("words", "5号楼半夜敲扬琴"));
        office.submit(Jsoup.parse(office.get(page).body()), path, Map.of("words", " "));

        assertThat(search(office, "半夜敲扬琴")).contains(page);
        assertThat(everythingOf(handler, "扬琴")).doesNotContain("扬琴", "架子鼓");
    }
}
