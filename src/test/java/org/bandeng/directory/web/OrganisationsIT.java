package org.bandeng.directory.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.bandeng.support.Clerk;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An administrator edits organisations, and links estates and colleagues to them. */
@Tag(Tags.SLOW)
class OrganisationsIT extends OrganisationStories {

    private static final String STAFF = "/inbox/staff";

    @Test
    @Tag(Tags.MAIN_PATH)
    void listsEstatesTelephonesAndPeople() throws Exception {
        sends(PAGE, "", "id=", "name=梦园社区", "kind=community", "phone=0951-5550123", "hours=工作日 8:30-17:30");
        String community = organisation("梦园社区");
        sends(PAGE, "/community", estate("幸福里"), "community=" + community);
        employs(community, "王芳", "陈秀英");

        assertThat(page(PAGE).select("#organisations li:contains(梦园社区)").text())
                .contains("0951-5550123", "工作日 8:30-17:30", "幸福里", "2 人");
        assertThat(page(PAGE + "?of=" + community).select(".employees").text())
                .contains("王芳", "陈秀英")
                .doesNotContain("赵师傅");
        assertThat(page("/inbox/audit").text()).contains("梦园社区 社区 0951-5550123", "幸福里 → 梦园社区", "王芳、陈秀英");
    }

    @ParameterizedTest
    @CsvSource({
        "name=幸福里物业服务中心, phone=, organisation-taken",
        "name=　, phone=, required",
        "name=长庆物业, phone=问老韩, office-phone",
        "name=长庆物业, hours=看情况, office-hours",
        "name=长庆物业, hours=周一 9:00-10:00, too-few-hours"
    })
    void refusesWrongDetails(String name, String other, String problem) throws Exception {
        String answer = tries(PAGE, "", "id=", name, other);

        assertThat(answer).startsWith(PAGE + "?problem=" + problem);
        assertThat(page(answer).select("#rejected").text()).isNotEmpty();
        assertThat(column("select name from organisation where name is not null"))
                .containsExactly(DEMO);
    }

    @Test
    void refusesTheOwnOfficesName() throws Exception {
        String own = page(PAGE).expectFirst("#organisations strong").text();

        assertThat(tries(PAGE, "", "id=" + organisation(DEMO), "name=" + own)).contains("organisation-own");
    }

    @Test
    void aNewNameReachesPlacesAndTickets() throws Exception {
        TestResident.of(program).reports("3号楼2单元楼道灯坏了");
        given("update ticket set office = '%s', organisation_id = %s".formatted(DEMO, organisation(DEMO)));

        sends(PAGE, "", "id=" + organisation(DEMO), "name=长庆物业");

        assertThat(column("select name from organisation where name is not null"))
                .containsExactly("长庆物业");
        assertThat(column("select office from ticket union select office from place where office is not null"))
                .containsExactly("长庆物业");
        assertThat(column("select office from ticket_event where office is not null"))
                .doesNotContain("长庆物业");
    }

    @Test
    void aKindMustFitTheEstates() throws Exception {
        String community = add("梦园社区", "community");
        sends(PAGE, "/community", estate("幸福里"), "community=" + community);

        assertThat(tries(PAGE, "", "id=" + community, "kind=company")).contains("organisation-is-community");
        assertThat(tries(PAGE, "", "id=" + organisation(DEMO), "kind=contractor"))
                .contains("organisation-is-office");
    }

    @ParameterizedTest
    @CsvSource({"company, not-a-company", "community, not-a-community"})
    void aContractorHasNoEstate(String field, String problem) throws Exception {
        String contractor = add("迅达电梯", "contractor");
        String estate = estate("幸福里").replace("estate=", "");

        assertThat(clerk.submit(page(PAGE), PAGE + "/" + field, Map.of("estate", estate, field, contractor))
                        .headers()
                        .firstValue("location"))
                .hasValueSatisfying(next -> assertThat(next).contains(problem));
    }

    @Test
    void theUpdatesGuessIsCorrectedOrConfirmed() throws Exception {
        add("长庆物业", "company");
        given("update organisation set checked = false where name is not null");
        assertThat(page("/inbox").select("#unchecked-organisations").text()).contains("2 个单位");

        sends(PAGE, "", "id=" + organisation(DEMO), "kind=community");

        assertThat(column("select office from place where name = '幸福里'")).containsExactly(DEMO);
        assertThat(page("/inbox").select("#unchecked-organisations").text()).contains("1 个单位");
        sends(PAGE, "/checked");
        assertThat(page("/inbox").select("#unchecked-organisations")).isEmpty();
    }

    @Test
    void deletesOnlyWhatNothingRefersTo() throws Exception {
        String unused = add("长庆物业", "company");
        String former = add("迅达电梯", "contractor");
        employs(former, "赵师傅");
        sends(STAFF, "/" + staffId("赵师傅") + "/left");

        sends(PAGE, "/delete-organisation", "id=" + unused);

        assertThat(tries(PAGE, "/delete-organisation", "id=" + former)).contains("organisation-in-use");
        assertThat(column("select name from organisation where name is not null"))
                .containsExactlyInAnyOrder(DEMO, "迅达电梯");
    }

    @Test
    void aNewCompanyEndsTheOldOnesRolesThere() throws Exception {
        imports("""
                compound,building,office,grid
                梦园,,长庆物业,
                梦园,1号楼,长庆物业,梦园支部/第一网格
                梦园,2号楼,金水物业,
                怡园,,长庆物业,
                怡园,1号楼,,梦园支部/第二网格
                """, """
                name,role,scope
                韩经理,物业经理,梦园
                韩经理,物业经理,怡园
                韩经理,保安,梦园支部/第一网格
                韩经理,保安,梦园支部
                马网格,网格员,梦园1号楼
                """);
        employs(organisation("长庆物业"), "韩经理");

        String next = sends(PAGE, "/company", estate("梦园"), "company=" + add("新华物业", "company"));

        assertThat(page(next).select("[role=status].alert").text()).contains("还没有人负责");
        assertThat(column("select name || office from place where office is not null and name <> '幸福里'"))
                .containsExactlyInAnyOrder("梦园新华物业", "2号楼金水物业", "怡园长庆物业");
        assertThat(column("""
                select s.name || coalesce(p.name, g.name) from post join staff s on s.id = staff_id
                left join place p on p.id = place_id left join grid g on g.id = post.grid_id where s.name in ('韩经理', '马网格')""")).containsExactlyInAnyOrder("韩经理怡园", "韩经理梦园支部", "马网格1号楼");
    }

    @Test
    void aCompanyOnEachBuildingIsReplacedToo() throws Exception {
        given("update place set office = case when kind = 'building' then '长庆物业' end");
        employs(organisation(DEMO), "赵师傅");

        assertThat(sends(PAGE, "/company", estate("幸福里"), "company=" + organisation(DEMO)))
                .endsWith("said=company");
        assertThat(column("select office from place where office is not null")).containsExactly(DEMO);

        sends(PAGE, "/company", estate("幸福里"), "company=");
        assertThat(column("select office from place where office is not null")).isEmpty();
    }

    @Test
    void theInboxAsksForEmployersWhileThereIsACompany() throws Exception {
        assertThat(page("/inbox").select("#without-employer").text()).contains("1 个账号");
        employs(organisation(DEMO), "王芳");
        assertThat(page("/inbox").select("#without-employer")).isEmpty();
        employs("none", "王芳");
        assertThat(page("/inbox").select("#without-employer")).hasSize(1);

        sends(PAGE, "", "id=" + organisation(DEMO), "kind=community");

        assertThat(page("/inbox").select("#without-employer")).isEmpty();
    }

    @Test
    void anAccountsFormSetsKeepsAndRemovesItsEmployer() throws Exception {
        sends(
                STAFF,
                "",
                "username=han",
                "name=韩经理",
                "password=" + Staff.PASSWORD,
                "role=dispatcher",
                "employer=" + organisation(DEMO));
        String account = "/" + staffId("韩经理");

        clerk.submit(page(STAFF), STAFF + account, Map.of("role", "handler"));
        assertThat(page(STAFF).select(".employer").eachText()).containsExactly(DEMO);
        Clerk han = new Clerk(program);
        han.logIn("han", Staff.PASSWORD);
        assertThat(han.get(PAGE).statusCode()).isEqualTo(403);

        sends(STAFF, account, "employer=");
        assertThat(page(STAFF).select(".employer")).isEmpty();
    }

    @Test
    void anAdministratorWorksForNoFirm() throws Exception {
        String community = add("梦园社区", "community");
        String account = STAFF + "/" + staffId("王芳");
        employs(community, "管理员");
        employs(organisation(DEMO), "王芳");
        Document staff = page(STAFF);

        assertThat(employs(organisation(DEMO), "管理员", "赵师傅")).contains("admin-firm");
        assertThat(tries(PAGE, "", "id=" + community, "kind=company")).contains("admin-firm");
        assertThat(clerk.submit(staff, account, Map.of("role", "admin"))
                        .headers()
                        .firstValue("location"))
                .contains(STAFF + "?said=admin-firm");
        assertThat(clerk.submit(
                                staff,
                                STAFF,
                                Map.of(
                                        "username",
                                        "han",
                                        "name",
                                        "韩经理",
                                        "password",
                                        Staff.PASSWORD,
                                        "role",
                                        "admin",
                                        "employer",
                                        organisation(DEMO)))
                        .body())
                .contains("不能是物业公司");
        assertThat(
                        column(
                                "select s.name || o.kind from staff s left join organisation o on o.id = employer_id where role = 'admin' or employer_id is not null"))
                .containsExactlyInAnyOrder("管理员community", "王芳company");
        assertThat(column("select name from staff where role = 'admin'")).containsExactly("管理员");
    }
}
