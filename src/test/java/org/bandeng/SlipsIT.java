package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.ScopeRepository;
import org.bandeng.community.StaffMember.Role;
import org.bandeng.community.StaffRepository;
import org.bandeng.directory.importer.DirectoryImportService.NamedFile;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A community prints the slips with which its own people link their WeChat. */
@Tag(Tags.SLOW)
class SlipsIT extends CompanyStories {

    private static final String STAFF = "/inbox/staff";
    private static final String QR_CODES = "/cgi-bin/qrcode/create";

    @BeforeEach
    void theCommunitiesHaveStewards() {
        imports(new NamedFile("stewards.csv", """
                name,role,scope,rank,duty
                金大姐,红管家,金水湾3号楼,1,
                家大姐,红管家,家属院3号楼,1,
                家大姐,红管家,家属院4号楼,1,
                两头跑,电工,家属院,1,
                两头跑,电工,金水湾,1,
                """));
        program.bean(ScopeRepository.class)
                .restrictTo(id("冯书记"), List.of("石油社区"))
                .block();
    }

    @Test
    void aCommunityPrintsOneEstate() throws Exception {
        Document list = shown(community, STAFF + "?unlinked=true&place=" + placeId("家属院"));
        assertThat(list.select(".people strong").eachText()).containsExactlyInAnyOrder("梁师傅", "家大姐", "两头跑");
        assertThat(list.text()).contains("打印 2 人的邀请码", "另有 1 人");

        Document sheet = print(community, "家属院");

        assertThat(sheet.select(".invitation-area").eachText()).containsExactly("家属院", "家属院3号楼、4号楼");
        assertThat(sheet.select(".invitations svg")).hasSize(2);
        assertThat(print(community, "金水湾").select(".invitations section")).isEmpty();
    }

    @Test
    void aDispatcherManagesNobody() throws Exception {
        Document list = shown(community, STAFF);

        assertThat(list.select(".people").text()).contains("罗大姐").doesNotContain("金大姐", "管理员");
        assertThat(list.select("main form[method=post]").eachAttr("action"))
                .allMatch(path -> path.contains("invitation"));
        assertThat(post(community, STAFF + "/" + staffId("罗大姐") + "/left")).isEqualTo(403);
        for (String name : List.of("金大姐", "两头跑", "管理员", "朱电工")) {
            assertThat(post(community, STAFF + "/" + staffId(name) + "/invitation"))
                    .as(name)
                    .isEqualTo(404);
        }
        assertThat(post(company, STAFF + "/" + staffId("罗大姐") + "/invitation")).isEqualTo(404);
        assertThat(program.rows("select 1 from link_code")).isEmpty();
    }

    @Test
    void nobodyGainsASeatInAMediationByASlip() throws Exception {
        String printed = codeOf("罗大姐", print(community, "石油北苑"));
        String topic = sends("/inbox/topics", "/closed", "title=空调滴水", "parties=楼上\n楼下");
        sends(topic, "/colleagues", "colleague=" + staffId("罗大姐"));

        assertThat(post(community, STAFF + "/" + staffId("罗大姐") + "/invitation"))
                .isEqualTo(404);
        assertThat(TestResident.of(program).says("绑定 " + printed)).doesNotContain("欢迎您");
    }

    @Test
    void aReprintKeepsCodesUntilOneIsUsed() throws Exception {
        String first = codeOf("罗大姐", print(community, "石油北苑"));
        String second = codeOf("罗大姐", print(community, "石油北苑"));

        assertThat(TestResident.of(program).says("绑定 " + first)).contains("罗大姐，欢迎您");
        assertThat(TestResident.of(program).says("绑定 " + first)).contains("没有对上");
        assertThat(TestResident.of(program).says("绑定 " + second)).contains("没有对上");
    }

    @Test
    void aReplacedOrExpiredCodeFails() throws Exception {
        Document sheet = print(community, "家属院");

        assertThat(post(community, STAFF + "/" + staffId("家大姐") + "/invitation"))
                .isEqualTo(200);
        assertThat(scans("SCAN", "", codeOf("家大姐", sheet))).contains("不能用了");
        clock.goOn(LinkCodes.VALIDITY.plus(Duration.ofMinutes(1)));
        assertThat(scans("SCAN", "", codeOf("梁师傅", sheet))).contains("不能用了");
    }

    @Test
    void aScanLinksFollowersAndNewcomers() throws Exception {
        Document sheet = print(community, "家属院");
        String code = codeOf("家大姐", sheet);
        assertThat(weChat.postsTo(QR_CODES).stream().map(call -> call.getBodyAsString()))
                .anyMatch(body -> body.contains(LinkCodes.sceneOf(code)) && body.contains("\"QR_STR_SCENE\""));

        assertThat(secretaryFeng.event("SCAN", LinkCodes.sceneOf(code))).contains("已经绑定了冯书记");
        assertThat(program.rows("select m::text from message m union all select c::text from link_code c")
                        .toString())
                .doesNotContain(code, code.replace("-", ""));
        assertThat(scans("subscribe", "qrscene_", code)).contains("家大姐，欢迎您");
        assertThat(scans("SCAN", "", codeOf("梁师傅", sheet))).contains("梁师傅，欢迎您");
        assertThat(shown(community, STAFF + "?unlinked=true").select(".people").text())
                .contains("罗大姐")
                .doesNotContain("家大姐", "梁师傅");
    }

    @Test
    void typedCodesRemainWhenWeChatFails() throws Exception {
        weChat.answers(QR_CODES, 40052, "invalid action name");

        Document sheet = print(community, "石油北苑");

        assertThat(sheet.select(".invitations svg")).isEmpty();
        assertThat(sheet.text()).contains("没有给出全部二维码");
        assertThat(TestResident.of(program).says("绑定 " + codeOf("罗大姐", sheet))).contains("欢迎您");
    }

    @Test
    void aPromotionEndsADispatchersCode() throws Exception {
        String dispatchers = codeOf("罗大姐", print(community, "石油北苑"));
        String administrators = codeOf("罗大姐", print(clerk, "石油北苑"));

        program.bean(StaffRepository.class)
                .addLogin(id("罗大姐"), "luo", Role.HANDLER, "")
                .block();

        assertThat(scans("SCAN", "", dispatchers)).contains("不能用了");
        assertThat(scans("SCAN", "", administrators)).contains("欢迎您");
    }

    @Test
    void pagesListEverybodyOnce() throws Exception {
        imports(new NamedFile("more.csv", "name,role,scope\n王大姐,红管家,金水湾1号楼\n李大姐,红管家,金水湾2号楼\n"));
        Document first = page(STAFF);
        Document second = page(first.expectFirst("a[rel=next]").attr("href"));

        assertThat(second.select("a[rel=next]")).isEmpty();
        assertThat(first.select(".people strong").size()
                        + second.select(".people strong").size())
                .isEqualTo(program.rows("select 1 from staff where left_at is null")
                        .size());
    }

    @Test
    void doorCodesAreListedByEstateToo() throws Exception {
        assertThat(page("/inbox/qr").select("main").text()).contains("金水湾").doesNotContain("3号楼");
        assertThat(page("/inbox/qr?estate=" + placeId("金水湾")).text())
                .contains("金水湾3号楼")
                .doesNotContain("家属院3号楼");
    }

    private static String scans(String event, String prefix, String code) {
        return TestResident.of(program).event(event, prefix + LinkCodes.sceneOf(code));
    }

    private static Document print(Clerk browser, String estate) throws Exception {
        Document list = shown(browser, STAFF + "?place=" + placeId(estate));
        return Jsoup.parse(
                browser.submit(list, STAFF + "/invitations", Map.of()).body());
    }

    private static String codeOf(String name, Document sheet) {
        return found(sheet.select("section:contains(%s) strong".formatted(name)).text(), "绑定 (\\S+)");
    }

    private static int post(Clerk browser, String path) throws Exception {
        String token = shown(browser, STAFF).expectFirst("input[name=_csrf]").val();
        return browser.post(path, Map.of("_csrf", token)).statusCode();
    }
}
