package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bandeng.api.ApiClient;
import org.bandeng.community.ChangeFeed;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ScopeRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.support.Clerk;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.http.HttpMethod;
import org.springframework.security.crypto.password.PasswordEncoder;

/**
 * Staff restricted to one building cannot see another through lists, search, exports, streams or URLs. The pages are
 * read from the request mappings, so new pages are tested automatically.
 */
@Tag(Tags.SLOW)
class ScopesIT {

    private static final String SECRET = "梯灯坏了摔跤";

    private final TestProgram program = TestEnvironment.program();
    private final FakeWeChat weChat = TestEnvironment.weChat();
    private final TestResident auntLi = TestResident.of(program);
    private final Clerk clerk = new Clerk(program);
    private TicketNumber elsewhere;
    private long resident;
    private long medium;

    @BeforeEach
    void somethingHappensInBuildingThree() {
        weChat.works();
        elsewhere = auntLi.reports("3号楼2单元楼" + SECRET);
        auntLi.sendsPicture("media-of-a-secret");
        resident = (long) program.value("select id from resident where open_id = '" + auntLi.openId() + "'");
        await("the picture")
                .until(() -> program.value(
                                "select count(*) from media where status = 'stored' and resident_id = " + resident)
                        .equals(1L));
        medium = (long) program.value("select id from media where resident_id = " + resident);
        theBenchOfBuildingThree();
    }

    /** Creates a topic and an activity in building three, each with the ticket number as its ID. */
    private void theBenchOfBuildingThree() {
        String place = "(select place_id from ticket where number = %s)".formatted(elsewhere);
        for (String row : List.of(
                "topic (id, forum, place_id, title, status, updated_at) values (%s, 'bench', %s, '%s', 'open', now())",
                "activity (id, kind, place_id, title, venue, starts_at, ends_at) values (%s, 'event', %s, '%s', '门口', now(), now())")) {
            program.rows("insert into " + row.formatted(elsewhere, place, SECRET) + " returning id");
        }
    }

    private StaffId logsIn(StaffMember.Role role, String... scope) throws Exception {
        String username = "who" + System.nanoTime();
        StaffRepository accounts = program.bean(StaffRepository.class);
        StaffMember member = accounts.add(
                        username,
                        "周明",
                        role,
                        program.bean(PasswordEncoder.class).encode(Staff.PASSWORD))
                .block();
        assertThat(program.bean(ScopeRepository.class)
                        .restrictTo(member.id(), List.of(scope))
                        .block())
                .isEmpty();
        assertThat(clerk.logIn(username, Staff.PASSWORD).headers().firstValue("location"))
                .contains("/inbox");
        return member.id();
    }

    @ParameterizedTest
    @CsvSource({"HANDLER, 幸福里11号楼, false", "VIEWER, 幸福里3号楼, false", "HANDLER, 幸福里3号楼, true"})
    void roleAndScopeAlsoApplyInWeChat(StaffMember.Role role, String scope, boolean allowed) throws Exception {
        TestResident phone = TestResident.of(program);
        phone.says(
                "绑定 " + program.bean(LinkCodes.class).issue(logsIn(role, scope)).block());

        phone.says("接单 " + elsewhere);

        assertThat(program.value(
                        "select count(*) = 1 from ticket t join staff s on s.id = t.assignee_id where s.name = '周明' and t.number = "
                                + elsewhere))
                .isEqualTo(allowed);
    }

    @Test
    void aDispatcherOfOneBuildingOnlyReadsWhatAllShare() throws Exception {
        logsIn(StaffMember.Role.DISPATCHER, "幸福里3号楼");
        Document page = Jsoup.parse(clerk.get("/inbox/documents").body());
        Map<String, String> form =
                Map.of("_csrf", page.expectFirst("[name=_csrf]").val(), "title", "办事须知", "content", "周末不办公。");

        assertThat(page.select("#read-only")).hasSize(1);
        assertThat(page.select("#paste, #upload")).isEmpty();
        assertThat(Jsoup.parse(clerk.get("/inbox/faq").body()).select("#read-only, #settings > fieldset[disabled]"))
                .hasSize(2);
        for (String path : List.of(
                "documents",
                "documents/1",
                "documents/1/delete",
                "faq",
                "faq/entry",
                "answers",
                "answers/1/delete",
                "tickets/" + elsewhere + "/faq")) {
            assertThat(clerk.post("/inbox/" + path, form).statusCode()).as(path).isEqualTo(403);
        }
        assertThat(clerk.fillIn(
                        Jsoup.parse(clerk.get("/inbox/tickets/" + elsewhere).body()),
                        "/inbox/tickets/" + elsewhere + "/place",
                        "place=幸福里5号楼",
                        "name=小红楼"))
                .endsWith("problem=name-area");
    }

    @Test
    void aClaimedNumberOpensNoContactCard() throws Exception {
        ApiClient hotline = ApiClient.as(program, StaffMember.Role.DISPATCHER);
        hotline.post(
                "/tickets",
                "{'category':'facilities','place':'7号楼','description':'长椅断了','reporter':{'name':'闵秀英','phone':'13705550194/13705550195'}}");
        logsIn(StaffMember.Role.DISPATCHER, "幸福里3号楼");
        Document form = Jsoup.parse(clerk.get("/inbox/report").body());
        String number = clerk.fillIn(
                        form,
                        "/inbox/report",
                        "words=扶手松了",
                        "category=facilities",
                        "place=幸福里3号楼2单元",
                        "phone=13705550194")
                .replaceAll("\\D", "");
        String card = "/inbox/residents/" + program.value("select resident_id from ticket where number = " + number);

        for (String page : List.of(card, "/inbox/tickets/" + number, "/inbox/tickets.csv?view=all")) {
            assertThat(clerk.get(page).body()).as(page).contains(number).doesNotContain("闵秀英", "13705550195");
        }
        for (String list : List.of("/inbox/residents", "/inbox?view=all&text=13705550194")) {
            assertThat(clerk.get(list).body()).as(list).doesNotContain("闵秀英");
        }
        assertThat(clerk.post(
                                card + "/contact",
                                Map.of("_csrf", form.expectFirst("[name=_csrf]").val(), "name", "某人"))
                        .statusCode())
                .isEqualTo(403);
        Staff.wangFang(program)
                .does(TicketAction.WITHDRAW, TicketNumber.parse(number).orElseThrow(), "");
        hotline.leave();
    }

    @Test
    void onlyWhoMayChangeTheFaqIsOfferedTo() throws Exception {
        program.rows("""
                update message set author = 'staff' where resident_id = %d and direction = 'out' and kind = 'text' returning id""".formatted(resident));
        Clerk admin = new Clerk(program);
        admin.logIn("admin", Staff.PASSWORD);
        logsIn(StaffMember.Role.DISPATCHER, "幸福里3号楼");
        String page = "/inbox/tickets/" + elsewhere;

        assertThat(Jsoup.parse(admin.get(page).body()).select("form[action$=/faq]"))
                .isNotEmpty();
        assertThat(clerk.get(page).body()).contains(SECRET).doesNotContain("/faq\" method");
    }

    @Test
    void anAreaForAnAdministratorIsRefused() throws Exception {
        StaffId handler = logsIn(StaffMember.Role.HANDLER, "幸福里3号楼");
        Clerk admin = new Clerk(program);
        admin.logIn("admin", Staff.PASSWORD);
        Document page = Jsoup.parse(admin.get("/inbox/staff").body());
        Map<String, String> form = Map.of(
                "username", "boss", "name", "周明", "password", Staff.PASSWORD, "role", "admin", "scope", "幸福里3号楼");

        assertThat(admin.submit(page, "/inbox/staff", form).body()).contains("不能限定地方");
        assertThat(admin.submit(page, "/inbox/staff/" + handler.value(), form)
                        .headers()
                        .firstValue("location"))
                .contains("/inbox/staff?said=admin-area");
        assertThat(program.rows("select 1 from staff where role = 'admin' and (username = 'boss' or id = %d)"
                        .formatted(handler.value())))
                .isEmpty();
    }

    /** Returns the inbox URLs for the HTTP method, with path variables that refer to building three. */
    private List<String> addresses(HttpMethod method) {
        return new ArrayList<>(new Routes(elsewhere, resident, medium, 1, 1).under("/inbox", method, program));
    }

    @ParameterizedTest
    @EnumSource(
            value = StaffMember.Role.class,
            names = {"VIEWER", "HANDLER", "DISPATCHER"})
    void noPageShowsAnythingOfAnotherBuilding(StaffMember.Role role) throws Exception {
        logsIn(role, "幸福里11号楼");

        List<String> tried = addresses(HttpMethod.GET);
        tried.addAll(List.of(
                "/inbox?text=" + elsewhere,
                "/inbox?place=3",
                "/inbox/rows?view=open",
                "/inbox/tickets.csv?text=" + elsewhere,
                "/inbox?view=hot",
                "/inbox/residents?text=3",
                // Other ways to write the same address.
                "/%69nbox/tickets/" + elsewhere,
                "/inbox/ticket%73/" + elsewhere,
                "/inbox/residents/+" + resident,
                "/inbox/residents/0" + resident,
                "/inbox/residents/%EF%BC%90" + resident,
                "/inbox/residents/0x" + Long.toHexString(resident),
                "/inbox/media/+" + medium,
                "/%69nbox/media/" + medium));
        assertThat(tried).hasSizeGreaterThan(25);
        for (String address : tried) {
            HttpResponse<String> answer = clerk.get(address);
            assertThat(answer.body()).as(role + " " + address).doesNotContain(SECRET, "/inbox/tickets/" + elsewhere);
            assertThat(answer.statusCode())
                    .as("a page that does not work shows nothing, too: " + role + " " + address)
                    .isLessThan(500);
            if (address.contains("/residents/") || address.contains("/media/")) {
                assertThat(answer.statusCode()).as(role + " " + address).isIn(400, 403, 404);
            }
            if (address.contains("/" + elsewhere)
                    || address.contains("/residents/" + resident)
                    || address.endsWith("/media/" + medium)) {
                assertThat(answer.statusCode()).as(role + " " + address).isIn(403, 404);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(
            value = StaffMember.Role.class,
            names = {"VIEWER", "HANDLER", "DISPATCHER"})
    void noFormChangesAnythingOfAnotherBuilding(StaffMember.Role role) throws Exception {
        logsIn(role, "幸福里11号楼");
        Object before = state();
        Map<String, String> typed = Map.of(
                "_csrf",
                Jsoup.parse(clerk.get("/inbox/account").body())
                        .selectFirst("input[name=_csrf]")
                        .val(),
                "note",
                "不关我的事",
                "words",
                "不关我的事",
                "text",
                "不关我的事",
                "office",
                "供电所",
                "category",
                "noise",
                "tags",
                "别的",
                "other",
                elsewhere.toString());

        List<String> tried = addresses(HttpMethod.POST).stream()
                .filter(address -> address.contains("/" + elsewhere) || address.contains("/residents/" + resident))
                .toList();
        assertThat(tried).hasSizeGreaterThan(12);
        for (String address : tried) {
            assertThat(clerk.post(address, typed).statusCode())
                    .as(role + " " + address)
                    .isIn(403, 404);
        }
        assertThat(state()).isEqualTo(before);
    }

    private Object state() {
        return program.rows("""
                select t.version, (select count(*) from message where resident_id = t.resident_id) as messages,
                    (select a::text from activity a where a.id = t.number) as activity,
                    (select p::text from topic p where p.id = t.number) as topic
                from ticket t where number = """ + " " + elsewhere);
    }

    @Test
    void assigneesSeeTheirTicketsOutsideTheirScope() throws Exception {
        logsIn(StaffMember.Role.HANDLER, "幸福里11号楼");
        long me = (long) program.value("select max(id) from staff");
        program.rows("update ticket set assignee_id = %d where number = %s returning id".formatted(me, elsewhere));

        assertThat(clerk.get("/inbox/tickets/" + elsewhere).body()).contains(SECRET);
        assertThat(clerk.get("/inbox?view=mine").body()).contains(elsewhere.toString());
    }

    @Test
    void aViewerSeesTicketsInScopeButNoConversationsOrMedia() throws Exception {
        logsIn(StaffMember.Role.VIEWER, "幸福里3号楼2单元");

        assertThat(clerk.get("/inbox/tickets/" + elsewhere).body())
                .contains(SECRET)
                .as("what residents say to each other and to us is not theirs")
                .doesNotContain("id=\"thread\"", "/inbox/media/" + medium);
        assertThat(clerk.get("/inbox/residents/" + resident).statusCode()).isEqualTo(403);
        assertThat(clerk.get("/inbox/media/" + medium).statusCode()).isEqualTo(403);
        assertThat(clerk.get("/inbox?view=open").body()).contains(elsewhere.toString());
    }

    @Test
    void aViewerChangesNothing() throws Exception {
        logsIn(StaffMember.Role.VIEWER);
        String token = Jsoup.parse(clerk.get("/inbox/account").body())
                .selectFirst("input[name=_csrf]")
                .val();

        assertThat(clerk.get("/inbox/tickets/" + elsewhere).body())
                .contains(SECRET)
                .doesNotContain("<form class=\"action");
        for (String address : addresses(HttpMethod.POST)) {
            if (!address.startsWith("/inbox/account") && !address.startsWith("/inbox/views")) {
                assertThat(clerk.post(address, Map.of("_csrf", token)).statusCode())
                        .as(address)
                        .isEqualTo(403);
            }
        }
    }

    @Test
    void handlersAreOfferedReassignmentOnlyForTheirOwnTickets() throws Exception {
        logsIn(StaffMember.Role.HANDLER);
        String page = clerk.get("/inbox/tickets/" + elsewhere).body();
        assertThat(page).contains("/accept\"").doesNotContain("/dispatch\"", "/merge\"", "/withdraw\"");

        clerk.submit(Jsoup.parse(page), "/inbox/tickets/" + elsewhere + "/accept", Map.of());

        assertThat(clerk.get("/inbox/tickets/" + elsewhere).body()).contains("/dispatch\"", "/withdraw\"");
    }

    @Test
    void theLiveStreamOmitsChangesInAnotherBuilding() throws Exception {
        TestResident neighbour = TestResident.of(program);
        neighbour.reports("11号楼1单元楼道灯坏了");
        long near = (long) program.value("select id from resident where open_id = '" + neighbour.openId() + "'");
        logsIn(StaffMember.Role.HANDLER, "幸福里11号楼");
        List<String> heard = new CopyOnWriteArrayList<>();
        try (AutoCloseable stream = clerk.listen("/inbox/live", heard::add)) {
            await("the stream").until(() -> !heard.isEmpty());
            ChangeFeed feed = program.bean(ChangeFeed.class);
            feed.publish(new ResidentId(resident)).block();
            feed.publish(new ResidentId(near)).block();

            await("what happens in building eleven")
                    .until(() -> heard.stream().anyMatch(line -> line.contains("changed")));
            assertThat(heard.stream().filter(line -> line.contains("changed"))).hasSize(1);
        }
    }

    @Test
    void aRoleChangeEndsTheSession() throws Exception {
        logsIn(StaffMember.Role.DISPATCHER);
        long me = (long) program.value("select max(id) from staff");
        assertThat(clerk.get("/inbox").statusCode()).isEqualTo(200);

        program.bean(StaffRepository.class)
                .changeRole(new org.bandeng.community.StaffId(me), StaffMember.Role.VIEWER)
                .block();

        await("the login").until(() -> clerk.get("/inbox").statusCode() == 302);
    }

    @Test
    void aHandlerSeesTheFullPhoneNumberOnlyAsAssignee() throws Exception {
        long caller = program.bean(PhoneContacts.class)
                .add("李阿姨", "13812345678")
                .block()
                .value();
        String openId = (String) program.value("select open_id from resident where id = " + caller);
        TicketNumber rang = Staff.wangFang(program).registersFor(openId, "lighting", "3号楼2单元", "灯不亮");

        logsIn(StaffMember.Role.HANDLER);
        assertThat(clerk.get("/inbox/tickets/" + rang).body())
                .contains("138****5678")
                .doesNotContain("13812345678");
        long me = (long) program.value("select max(id) from staff");
        program.rows("update ticket set assignee_id = %d where number = %s returning id".formatted(me, rang));
        assertThat(clerk.get("/inbox/tickets/" + rang).body()).contains("13812345678");
    }
}
