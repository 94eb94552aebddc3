package org.bandeng.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.community.StaffMember.Role.DISPATCHER;
import static org.bandeng.community.StaffMember.Role.HANDLER;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Residents without WeChat, whom we know only by their telephone number. */
@Tag(Tags.SLOW)
class CallersIT {

    private static final AtomicInteger LINES = new AtomicInteger(5_551_000);

    private final TestProgram program = TestEnvironment.program();
    private final ApiClient hotline = ApiClient.as(program, DISPATCHER);
    private final String line = String.valueOf(LINES.incrementAndGet());
    private final String mobile = "1377" + line;

    @AfterEach
    void leave() {
        hotline.leave();
    }

    private ApiClient.Answer calls(String name, String phone) {
        ApiClient.Answer opened = hotline.post(
                "/tickets",
                "{'category':'facilities','place':'7号楼','description':'长椅断了','reporter':{'name':'%s','phone':'%s'}}"
                        .formatted(name, phone));
        assertThat(opened.status()).as("%s", opened.body()).isEqualTo(201);
        return opened;
    }

    private long reporterOf(ApiClient.Answer ticket) {
        return reporterOf(ticket.text("/number"));
    }

    private long reporterOf(String number) {
        return (long) program.value("select resident_id from ticket where number = " + number);
    }

    private Clerk admin() throws Exception {
        Clerk admin = new Clerk(program);
        admin.logIn("admin", Staff.PASSWORD);
        return admin;
    }

    @Test
    void theSameNumberIsTheSameResident() throws Exception {
        long wu = reporterOf(calls("吴女士", mobile));
        program.rows("update resident set erase_at = now() + interval '1 day' where id = " + wu);
        Clerk clerk = admin();
        String number = clerk.fillIn(
                        Jsoup.parse(clerk.get("/inbox/report").body()),
                        "/inbox/report",
                        "words=灯不亮",
                        "category=lighting",
                        "place=幸福里东门",
                        "phone=+86 137-7" + line)
                .replaceAll("\\D", "");
        Staff.wangFang(program)
                .does(TicketAction.WITHDRAW, TicketNumber.parse(number).orElseThrow(), "");
        ApiClient.Answer husband = calls("王先生", "0951-" + line + "/" + mobile);

        assertThat(List.of(reporterOf(number), reporterOf(husband))).containsOnly(wu);
        assertThat(husband.text("/reporter/name")).isEqualTo("吴女士、王先生");
        assertThat(husband.text("/reporter/phone")).isEqualTo(mobile + "、0951" + line);
        assertThat(program.rows("""
                        select erase_at > now() + interval '300 days' as renewed, position('%s'::bytea in phone) as readable
                        from resident where id = %d""".formatted(line, wu))).containsExactly(Map.of("renewed", true, "readable", 0));
    }

    @Test
    void anAccountWithAnAreaNeitherReadsNorChangesAStrangersCard() {
        long wu = reporterOf(calls("吴女士", mobile + "/0951-" + line));
        ApiClient building = ApiClient.as(program, DISPATCHER, "幸福里3号楼");
        String report =
                "{'category':'facilities','place':'幸福里3号楼2单元','description':'扶手松了','reporter':{'name':'某人','phone':'%s'}}";

        ApiClient.Answer claimed = building.post("/tickets", report.formatted(mobile + "/1388" + line));

        assertThat(reporterOf(claimed)).isEqualTo(wu);
        assertThat(claimed.text("/reporter/name") + claimed.text("/reporter/phone"))
                .isEqualTo(mobile);
        assertThat(program.bean(PhoneContacts.class).contact(new ResidentId(wu)).block())
                .isEqualTo(new PhoneContacts.ContactDetails("吴女士", mobile + "、0951" + line));
        assertThat(building.post("/tickets", report.formatted("1399" + line)).text("/reporter/name"))
                .as("a caller of its own")
                .isEqualTo("某人");
        hotline.post("/tickets", report.formatted(mobile));
        assertThat(building.get("/tickets/" + claimed.text("/number")).text("/reporter/name"))
                .as("the hotline has sent the caller to this building")
                .isEqualTo("吴女士、某人");
        building.leave();
    }

    @Test
    void theFirstNameStays() {
        Stream.of("吴女士", "王先生", "李先生", "张先生", "刘先生").forEach(name -> calls(name, mobile));

        assertThat(calls("陈先生", mobile).text("/reporter/name")).isEqualTo("吴女士、李先生、张先生、刘先生、陈先生");
    }

    @Test
    void concurrentFirstCallsAddOneResident() {
        List<CompletableFuture<ApiClient.Answer>> calls = Stream.generate(() ->
                        CompletableFuture.supplyAsync(() -> calls("吴女士", mobile), task -> new Thread(task).start()))
                .limit(4)
                .toList();

        assertThat(calls.stream().map(call -> reporterOf(call.join())).distinct())
                .hasSize(1);
    }

    @Test
    void aClaimedNumberDoesNotLeadToAWeChatResident() {
        TestResident zhang = TestResident.of(program);
        zhang.says("你好");
        ResidentId id = new ResidentId(
                (long) program.value("select id from resident where open_id = '" + zhang.openId() + "'"));
        PhoneContacts contacts = program.bean(PhoneContacts.class);
        contacts.update(id, "张秀兰", mobile).block();

        ApiClient.Answer stranger = calls("某人", mobile);

        assertThat(reporterOf(stranger)).isNotEqualTo(id.value());
        assertThat(stranger.body().toString()).doesNotContain("张秀兰");
        assertThat(contacts.contact(id).block().name()).isEqualTo("张秀兰");
    }

    @Test
    void anErasedCallerStartsAnew() {
        long wu = reporterOf(calls("吴女士", mobile));
        program.bean(ResidentRepository.class).anonymize(new ResidentId(wu)).block();

        ApiClient.Answer again = calls("", mobile);

        assertThat(reporterOf(again)).isNotEqualTo(wu);
        assertThat(again.text("/reporter/name")).isEmpty();
    }

    @Test
    void otherExtensionsAndPlaceholdersAreOtherPeople() {
        assertThat(Stream.of("0951-" + line + "-802", "0951-" + line + "-803", "00000000", "00000000", "", "")
                        .map(phone -> reporterOf(calls("某人", phone))))
                .doesNotHaveDuplicates();
    }

    @Test
    void anExtensionIsShownAndDialled() throws Exception {
        ApiClient.Answer ticket = calls("马会计", "0951-" + line + "-802，" + mobile);

        assertThat(ticket.text("/reporter/phone")).isEqualTo("0951" + line + "转802、" + mobile);
        for (String page :
                List.of("/inbox/tickets/" + ticket.text("/number"), "/inbox/residents/" + reporterOf(ticket))) {
            assertThat(Jsoup.parse(admin().get(page).body())
                            .select("a[href^=tel:]")
                            .eachAttr("href"))
                    .as(page)
                    .contains("tel:0951" + line + ",802", "tel:" + mobile);
        }
        assertThat(ApiClient.as(program, HANDLER)
                        .get("/tickets/" + ticket.text("/number"))
                        .text("/reporter/phone"))
                .isEqualTo("095****%1$s、137****%1$s".formatted(line.substring(3)));
    }

    @Test
    void aResidentWritesTheirExtension() {
        TestResident ma = TestResident.of(program);
        ma.says("我的电话是0951-" + line + "转802");
        long id = (long) program.value("select id from resident where open_id = '" + ma.openId() + "'");

        assertThat(program.bean(PhoneContacts.class)
                        .contact(new ResidentId(id))
                        .block()
                        .phone())
                .isEqualTo("0951" + line + "转802");
    }
}
