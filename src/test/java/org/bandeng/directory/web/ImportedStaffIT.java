package org.bandeng.directory.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bandeng.TownStories;
import org.bandeng.directory.importer.DirectoryImportService;
import org.bandeng.directory.importer.DirectoryImportService.Upload;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tags.SLOW)
class ImportedStaffIT extends TownStories {

    @AfterEach
    void theyLeave() {
        program.rows("update staff set left_at = now(), resident_id = null where name like '欧阳%'");
    }

    @Test
    void aLoginGoesToTheImportedColleague() throws Exception {
        imports("欧阳春");
        assertThat(page("/inbox/staff?login=" + staffId("欧阳春"))
                        .select("#new-name")
                        .val())
                .isEqualTo("欧阳春");
        addLogin("chun", "欧阳春");

        assertThat(program.rows("select username from staff where name = '欧阳春'"))
                .containsExactly(Map.of("username", "chun"));
    }

    @Test
    void aLinkedNamesakeMustBeChosen() throws Exception {
        imports("欧阳冬");
        Document sheet = Jsoup.parse(post("/inbox/staff/invitations", ""));
        TestResident.of(program)
                .says(sheet.select("section:contains(欧阳冬) strong").text());

        addLogin("dong", "欧阳冬");
        assertThat(program.rows("select role from staff where name = '欧阳冬'"))
                .containsExactly(Map.of("role", "steward"));

        clerk.fillIn(
                page("/inbox/staff?login=" + staffId("欧阳冬")),
                "/inbox/staff",
                "username=dong",
                "password=a-long-Passw0rd-7");
        assertThat(program.rows("select username from staff where name = '欧阳冬'"))
                .containsExactly(Map.of("username", "dong"));
    }

    @Test
    void anImportFindsAnEarlierLogin() throws Exception {
        addLogin("xia", "欧阳夏");
        imports("欧阳夏");

        assertThat(program.rows("select code from staff where name = '欧阳夏'")).containsExactly(Map.of("code", "欧阳夏"));
    }

    @Test
    void oneSheetInvitesAllWhoAreNotLinked() throws Exception {
        imports("欧阳秋");
        Document sheet = Jsoup.parse(post("/inbox/staff/invitations", ""));

        assertThat(sheet.select(".invitations").text()).doesNotContain("赵师傅");
        assertThat(TestResident.of(program)
                        .says(sheet.select("section:contains(欧阳秋) strong").text()))
                .contains("欧阳秋，欢迎您");
    }

    @Test
    void aNewcomerInheritsNothingFromANamesake() throws Exception {
        imports("欧阳修");
        addLogin("xiu", "欧阳修");
        linked("欧阳修");
        String leaver = staffId("欧阳修");
        post("/inbox/staff/" + leaver + "/left", "");

        clerk.submit(page("/inbox/staff"), "/inbox/staff/roles", Map.of("name", "欧阳修", "role", "绿化"));
        assertThat(page("/inbox/staff?text=欧阳修").select(".people").text())
                .contains("绿化", "未绑定")
                .doesNotContain("xiu", "保洁");

        post("/inbox/staff/" + leaver + "/back", "");
        assertThat(page("/inbox/staff?text=欧阳修").select(".people > li")).hasSize(2);
    }

    @Test
    void anImportAsksAboutALeaversName() throws Exception {
        imports("欧阳询");
        post("/inbox/staff/" + staffId("欧阳询") + "/left", "");
        DirectoryImportService service = program.bean(DirectoryImportService.class);
        var files = List.of(new DirectoryImportService.NamedFile("员工.csv", "姓名,职务\n欧阳询,绿化"));
        var asked = service.preview(new Upload(files, Set.of(), Map.of())).block();
        assertThat(asked.changes()).isEmpty();

        Upload answered = new Upload(
                files, Set.of(), Map.of(asked.reading().questions().get(0).id(), "newcomer"));
        service.confirm(answered, service.preview(answered).block().digest()).block();
        imports("欧阳询");

        assertThat(program.rows("select left_at is null as active from staff where name = '欧阳询' order by id"))
                .containsExactly(Map.of("active", false), Map.of("active", true));
    }

    @Test
    void whoUnfollowsIsNotShownAsLinked() throws Exception {
        imports("欧阳锋");
        TestResident phone = linked("欧阳锋");

        phone.event("unsubscribe", "");
        await().untilAsserted(() -> assertThat(page("/inbox/staff?text=欧阳锋").text())
                .contains("已取消关注")
                .doesNotContain("已绑定"));

        phone.event("subscribe", "");
        await().untilAsserted(
                        () -> assertThat(page("/inbox/staff?text=欧阳锋").text()).contains("已绑定"));
    }

    private static void imports(String name) {
        program.bean(DirectoryImportService.class)
                .importFiles(List.of(new DirectoryImportService.NamedFile("员工.csv", "姓名,职务\n" + name + ",保洁")))
                .block();
    }

    private void addLogin(String username, String name) throws Exception {
        post(
                "/inbox/staff",
                "&role=handler&password=a-long-Passw0rd-7&username=" + username + "&name="
                        + URLEncoder.encode(name, StandardCharsets.UTF_8));
    }

    private String post(String path, String fields) throws Exception {
        return clerk.postForm(
                        path,
                        "_csrf="
                                + page("/inbox/staff")
                                        .select("input[name=_csrf]")
                                        .val() + fields)
                .body();
    }
}
