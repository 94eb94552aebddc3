package org.bandeng.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.community.PlaceRepository;
import org.bandeng.support.Clerk;
import org.bandeng.support.PreparedData;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.chat.TicketLinks;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A sandbox is started again with an account in the environment, so nobody has agreed to delete anything. */
@Tag(Tags.SLOW)
class SandboxLeftoversIT {

    private static final String PAGE = "/inbox/setup/sandbox";

    @Test
    void realTicketsOutliveTheSandboxsData() throws Exception {
        Path data = PreparedData.directory();
        String link;
        try (TestProgram sandbox = TestProgram.start(data)) {
            SandboxPlay.leaveTraces(sandbox);
            Ticket played = sandbox.bean(TicketRepository.class)
                    .byNumber(new TicketNumber((long) sandbox.value("select number from ticket")))
                    .block();
            enterRealThings(sandbox);
            link = URI.create(sandbox.bean(TicketLinks.class).pageOf(played).orElseThrow())
                    .getPath();
            assertThat(new Clerk(sandbox).get(link).statusCode()).isEqualTo(200);
        }
        String[] account = Stream.of(TestEnvironment.arguments("--bandeng.wechat.compatible=true"))
                .filter(argument -> !argument.startsWith("--bandeng.community.import"))
                .toArray(String[]::new);
        TestEnvironment.weChat().works();

        try (TestProgram program = TestProgram.start(data, account)) {
            assertThat(program.value("select count(resident_id) + (select count(*) from place_qr) from staff"))
                    .isEqualTo(0L);
            assertThat(program.value("select count(*) from ticket")).isEqualTo(1L);
            assertThat(new Clerk(program).get(link).statusCode())
                    .as("the sandbox has signed it")
                    .isNotEqualTo(200);
            TicketNumber real = TestResident.of(program).reports("5号楼1单元电梯总是抖");
            Clerk admin = new Clerk(program);
            admin.logIn("admin", Staff.PASSWORD);
            assertThat(admin.get("/inbox/setup").body()).contains("step-leftovers");
            assertThat(admin.get("/inbox/directory").body()).contains("demo-offer");
            assertThat(admin.get("/inbox/setup/account").body())
                    .contains("以那里的为准")
                    .doesNotContain("name=\"secret\"");

            assertThat(Jsoup.parse(admin.get(PAGE).body()).select("[name=demo][checked], [name=entered]"))
                    .as("a real resident has reported from the demo compound")
                    .isEmpty();

            admin.submit(
                    Jsoup.parse(admin.get(PAGE).body()), PAGE, Map.of("agreed", "on", "demo", "on", "entered", "on"));

            assertThat(program.value("select array_agg(number)::text from ticket"))
                    .isEqualTo("{" + real + "}");
            assertThat(program.rows("select title from topic union all select title from activity"))
                    .map(row -> row.get("title"))
                    .containsExactlyInAnyOrder("加装电梯", "外墙维修");
            assertThat(program.bean(PlaceRepository.class).directory().block().places())
                    .isEmpty();
            assertThat(program.rows("select name from organisation where name is not null"))
                    .isEmpty();
            assertThat(admin.get("/inbox/tickets/" + real).body()).contains("5号楼1单元");
            assertThat(admin.get("/inbox/setup").body()).doesNotContain("step-leftovers");
            assertThat(admin.get("/inbox/directory").body()).doesNotContain("demo-offer");
        }
    }

    @Test
    void theChecklistOffersToRemoveTheDemoBesideAnOwnEstate() throws Exception {
        try (TestProgram sandbox = TestProgram.start(PreparedData.directory())) {
            Clerk admin = new Clerk(sandbox);
            admin.logIn("admin", Staff.PASSWORD);
            String places = "/inbox/directory/places";
            admin.fillIn(Jsoup.parse(admin.get(places).body()), places, "compound=望月台", "buildings=1", "units=1");
            assertThat(admin.get("/inbox/setup").body()).contains("step-demo");

            admin.submit(Jsoup.parse(admin.get(PAGE).body()), PAGE, Map.of("agreed", "on", "demo", "on"));

            assertThat(admin.get("/inbox/setup").body()).doesNotContain("step-demo");
            assertThat(sandbox.value("select string_agg(name, ',') from place where parent_id is null"))
                    .isEqualTo("望月台");
        }
    }

    @ParameterizedTest
    @CsvSource({"长庆物业, 0", "幸福里物业服务中心, 1"})
    void ownPlacesAndPeopleOutliveTheDemoCompany(String office, long employed) throws Exception {
        try (TestProgram sandbox = TestProgram.start(PreparedData.directory())) {
            Clerk admin = new Clerk(sandbox);
            admin.logIn("admin", Staff.PASSWORD);
            Staff.wangFang(sandbox);
            sandbox.rows("insert into place (kind, name, office) values ('compound', '望月台', '%s') returning id"
                    .formatted(office));
            sandbox.rows(
                    "update staff set employer_id = (select id from organisation where name = '幸福里物业服务中心') where name = '王芳' returning id");

            admin.submit(Jsoup.parse(admin.get(PAGE).body()), PAGE, Map.of("agreed", "on", "demo", "on"));

            assertThat(sandbox.value("select string_agg(name, ',') from organisation"))
                    .isEqualTo(office);
            assertThat(sandbox.value("select string_agg(name || office, ',') from place"))
                    .isEqualTo("望月台" + office);
            assertThat(
                            sandbox.rows(
                                    "select count(employer_id) as employed from staff where name = '王芳' and left_at is null group by id"))
                    .containsExactly(Map.of("employed", employed));
        }
    }

    /** Staff's own topic and works, which are tied to the demo and to a simulated resident. */
    private static void enterRealThings(TestProgram sandbox) {
        sandbox.rows("""
                with own as (
                    insert into topic (forum, title, status, updated_at, place_id, chair_id)
                    select 'community', '加装电梯', 'open', now(), place_id, (select id from staff where name = '周桂芳') from ticket
                    returning id),
                remark as (
                    insert into topic_entry (topic_id, kind, resident_id, content, at)
                    select own.id, 'for', resident_id, '同意', now() from own, ticket)
                insert into activity (kind, title, venue, starts_at, ends_at, place_id, supervisor_id)
                select 'works', '外墙维修', '', now(), now() + interval '9 days', place_id, resident_id from ticket returning id""");
    }
}
