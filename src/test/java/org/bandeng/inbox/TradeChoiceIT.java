package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.support.Clerk;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** 以后这类事都给他, from the staff import to the undo. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(Tags.SLOW)
class TradeChoiceIT {

    private final TestProgram program = TestEnvironment.program();
    private final Clerk clerk = new Clerk(program);
    private Document imported;

    @BeforeAll
    void theOfficeImportsItsStaff() throws Exception {
        TestEnvironment.weChat().works();
        clerk.logIn("admin", Staff.PASSWORD);
        Document preview = Jsoup.parse(clerk.upload(
                        page("/inbox/directory"),
                        "/inbox/directory/preview",
                        "files",
                        Map.of("员工.csv", "姓名,职务,负责区域\n张德福,电工,幸福里\n郭长顺,综合维修,幸福里\n"))
                .body());
        imported =
                Jsoup.parse(clerk.submit(preview, "/inbox/directory", Map.of()).body());
        program.rows(
                "update staff set username = 'worker' || id, password_hash = 'none', role = 'handler' where name in ('张德福', '郭长顺')");
    }

    @Test
    void theImportShowsWhoGetsWhat() {
        assertThat(imported.select("#trades tbody tr").eachText()).contains("照明报修 张德福* 电工", "公共设施 郭长顺* 综合维修");
        assertThat(imported.select("#trades-open").text())
                .contains("环境卫生", "问政策和办事")
                .doesNotContain("照明");
    }

    @Test
    void oneClickTeachesAndOneUndoes() throws Exception {
        String before = rules();
        String path = reported("3号楼2单元楼道灯坏了");
        assertThat(page(path).select("#trade-form")).isEmpty();
        reassign(path, "郭长顺");
        assertThat(page(path).select("#trade-form").toString()).contains("以后这类事都给他", "“照明报修”的事先派给郭长顺");

        clerk.submit(page(path), path + "/trade", Map.of());

        assertThat(page(path).select("#trade-form")).isEmpty();
        assertThat(page(reported("5号楼1单元楼道灯不亮")).select(".panel-owner").text()).contains("郭长顺");
        assertThat(page("/inbox/routing").select("#table-trades [value=郭长顺]")).hasSize(1);

        clerk.submit(page(path), path + "/trade/undo", Map.of());

        assertThat(rules()).isEqualTo(before);
        assertThat(page(reported("6号楼1单元楼道灯不亮")).select(".panel-owner").text()).contains("张德福");
    }

    @Test
    void anEmergencyTeachesNothing() throws Exception {
        String path = reported("1号楼1单元电梯困人了");
        reassign(path, "张德福");

        assertThat(page(path).select(".panel-owner").text()).contains("张德福");
        assertThat(page(path).select("#trade-form")).isEmpty();
    }

    @Test
    void aDispatcherWithAnAreaChangesNoRule() throws Exception {
        String path = reported("2号楼1单元楼道灯坏了");
        reassign(path, "郭长顺");
        clerk.submit(
                page("/inbox/staff"),
                "/inbox/staff",
                Map.of(
                        "username",
                        "zhou",
                        "name",
                        "周敏",
                        "role",
                        "dispatcher",
                        "scope",
                        "幸福里2号楼",
                        "password",
                        Staff.PASSWORD));
        Clerk zhou = new Clerk(program);
        zhou.logIn("zhou", Staff.PASSWORD);
        Document seen = Jsoup.parse(zhou.get(path).body());

        assertThat(seen.select("#trade-form")).isEmpty();
        assertThat(zhou.post(
                                path + "/trade",
                                Map.of(
                                        "_csrf",
                                        seen.expectFirst("[name=_csrf]").val(),
                                        "version",
                                        seen.expectFirst("[name=version]").val()))
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    void takingAColleaguesTicketAsksFirst() throws Exception {
        TestResident li = TestResident.of(program);
        TicketNumber number = li.reports("4号楼1单元楼道灯坏了");
        li.says("我叫李秀兰，电话13812340987");

        Element row = page("/inbox").expectFirst("[data-ticket=" + number + "]");

        assertThat(row.expectFirst(".entry-facts").ownText()).contains("李秀兰 · 照明报修");
        assertThat(row.expectFirst("button").attr("data-confirm")).contains("张德福");
        assertThat(page("/inbox/tickets/" + number)
                        .select("#accept-form button")
                        .attr("data-confirm"))
                .contains("张德福");
    }

    private String reported(String words) {
        return "/inbox/tickets/" + TestResident.of(program).reports(words);
    }

    private void reassign(String path, String name) throws Exception {
        Object id = program.value("select id from staff where name = '%s'".formatted(name));
        clerk.submit(page(path), path + "/dispatch", Map.of("assignee", id.toString()));
    }

    private String rules() {
        return program.bean(PublishedDialogs.class).release().texts().get("routing.yaml");
    }

    private Document page(String path) throws Exception {
        return Jsoup.parse(clerk.get(path).body());
    }
}
