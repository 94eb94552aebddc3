package org.bandeng.portal.work.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.tomakehurst.wiremock.client.WireMock;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.community.settings.StoredSettings;
import org.bandeng.conversation.history.Attachments;
import org.bandeng.media.MediaService;
import org.bandeng.notification.staff.WorkLinks;
import org.bandeng.support.Clerk;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.Staff;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.NewTicket;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.wechat.wecom.WeComApp;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** The people, tickets and pages of stories about staff on the phone. */
abstract class PhoneStories {

    static final Pattern LINK = Pattern.compile("/r/w/[\\w-]+");

    static final String SEND = "/wecom/cgi-bin/message/send";
    static final String SETUP = "/inbox/setup/wecom";

    final TestProgram program = TestEnvironment.program();
    final FakeWeChat weChat = TestEnvironment.weChat();
    final StaffRepository staff = program.bean(StaffRepository.class);
    final TicketService service = program.bean(TicketService.class);
    final Actor dispatcher = Actor.staff(Staff.wangFang(program).id());
    final TestResident auntLi = TestResident.of(program);
    final Clerk phone = new Clerk(program);
    final List<StaffId> colleagues = new ArrayList<>();
    final List<TicketNumber> opened = new ArrayList<>();

    @BeforeEach
    void weChatWorks() {
        weChat.works();
        program.bean(StoredSettings.class)
                .save(Map.of(WeComApp.API_BASE_URL, weChat.address() + "/wecom"))
                .block();
        weComAnswers("gettoken", "0,\"access_token\":\"WORK\",\"expires_in\":7200");
        weComAnswers("agent/get", "0,\"name\":\"社区派单\"");
        weComAnswers("user/getuserid", "0,\"userid\":\"ZhaoShiFu\"");
        weComAnswers("message/send", "0");
        auntLi.says("你好");
    }

    /** Other tests share the program, and must meet neither these colleagues nor their tickets. */
    @AfterEach
    void everybodyLeaves() {
        program.bean(StoredSettings.class)
                .save(Map.of(WeComApp.CORP_ID, "", WeComApp.AGENT_ID, "", WeComApp.SECRET, ""))
                .block();
        colleagues.forEach(id -> staff.deactivate(id).block());
        opened.stream()
                .filter(number -> ticket(number).status().isOpen())
                .forEach(number -> service.change(number, TicketCommand.of(TicketAction.WITHDRAW, dispatcher, "测试结束"))
                        .block());
    }

    void weComAnswers(String api, String errcodeAndMore) {
        weChat.on(WireMock.any(WireMock.urlPathEqualTo("/wecom/cgi-bin/" + api))
                .willReturn(WireMock.okJson("{\"errcode\":" + errcodeAndMore + "}")));
    }

    String appMessage(String words) {
        return await(words)
                .until(
                        () -> weChat.postsTo(SEND, "ZhaoShiFu").stream()
                                .map(Object::toString)
                                .filter(body -> body.contains(words))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    StaffId colleague(StaffMember.Role role) {
        StaffId id = role == StaffMember.Role.STEWARD
                ? new StaffId(
                        (long) program.value("insert into staff (name, role) values ('赵师傅', 'steward') returning id"))
                : staff.add("move" + System.nanoTime(), "周明", role, "{noop}never-used")
                        .block()
                        .id();
        colleagues.add(id);
        return id;
    }

    TestResident linked(StaffId id) {
        TestResident chat = TestResident.of(program);
        chat.says("绑定 " + program.bean(LinkCodes.class).issue(id).block());
        return chat;
    }

    TicketNumber report(String category, String words) {
        ResidentId resident = new ResidentId(
                (long) program.value("select id from resident where open_id = '" + auntLi.openId() + "'"));
        program.bean(PhoneContacts.class).update(resident, "李阿姨", "13812345678").block();
        TicketNumber number = service.open(
                        new NewTicket(resident, category, "报修", words, words, null, "5号楼1单元602", false), Actor.RESIDENT)
                .block()
                .number();
        opened.add(number);
        return number;
    }

    long photoOf(TicketNumber number) {
        Ticket ticket = ticket(number);
        long photo = program.bean(MediaService.class)
                .storePicture(ticket.resident(), FakeWeChat.JPEG)
                .block();
        program.bean(Attachments.class)
                .addFromPage(ticket.resident(), ticket.id().value(), "image", "", photo)
                .block();
        return photo;
    }

    TicketNumber assign(TicketNumber number, StaffId to) {
        service.change(
                        number,
                        TicketCommand.of(TicketAction.DISPATCH, dispatcher, "").withAssignee(to))
                .block();
        return number;
    }

    Ticket ticket(TicketNumber number) {
        return program.bean(TicketRepository.class).byNumber(number).block();
    }

    String linkTo(StaffId member, TicketNumber number) {
        return linkIn(
                program.bean(WorkLinks.class).linkTo(member, number.value()).block());
    }

    static String linkIn(String push) {
        return LINK.matcher(push).results().findFirst().orElseThrow().group();
    }

    Document open(String path) throws Exception {
        HttpResponse<String> answer = phone.get(path);
        assertThat(answer.statusCode()).isEqualTo(200);
        return follow(answer);
    }

    Document send(Document page, String action, Map<String, String> typed) throws Exception {
        return follow(phone.submit(page, actionOf(page, action), typed));
    }

    Document resolve(Document page, byte[] photo) throws Exception {
        return follow(phone.upload(page, actionOf(page, "resolve"), "photos", Map.of(), Map.of("after.jpg", photo)));
    }

    static String actionOf(Document page, String action) {
        return page.expectFirst("form[action$=/" + action + "]").attr("action");
    }

    Document follow(HttpResponse<String> answer) throws Exception {
        String next = answer.headers().firstValue("location").orElse("");
        String body = next.isEmpty() ? answer.body() : phone.get(next).body();
        assertThat(body).as("a text is missing").doesNotContain("??");
        return Jsoup.parse(body);
    }
}
