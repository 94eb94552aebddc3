package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.bandeng.community.ScopeRepository;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.ticket.Ticket;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the pickers offer to the town, to one community and to a company. */
@Tag(Tags.SLOW)
class PickerOffersIT extends CompanyStories {
    private static final String PLACES = "/inbox/places?several=true";
    private static final String PEOPLE = "/inbox/people?among=ACTIVE";

    @Test
    void theFormerParameterStillGetsOptions() throws Exception {
        assertThat(page("/inbox/places?place=金水湾3号楼1").select("option").eachAttr("value"))
                .contains("金水湾3号楼1单元");
    }

    @Test
    void placesAreFoundByPartsOfTheirNames() throws Exception {
        assertThat(names(community, PLACES, "金水3栋")).containsExactly("金水湾3号楼", "金水湾3号楼1单元", "金水湾3号楼2单元");
        assertThat(names(community, PLACES, "三号楼 北苑 二单元")).containsExactly("石油北苑3号楼2单元");
        assertThat(names(community, PLACES, "石油北苑3-2-501")).containsExactly("石油北苑3号楼2单元");
        assertThat(names(community, PLACES, "幸福里社区")).startsWith("幸福里");
        assertThat(names(community, PLACES + "&kinds=BUILDING", "幸福里2栋")).containsExactly("幸福里2号楼");
    }

    @Test
    void aLongListSaysThatThereIsMore() throws Exception {
        Document answer = search(community, "/inbox/places?kinds=", "");

        assertThat(answer.select("[role=option]")).hasSize(50);
        assertThat(answer.select("data").eachText()).startsWith("幸福里", "石油北苑", "金水湾", "家属院");
        assertThat(answer.select("p").text()).startsWith("还有");
    }

    @Test
    void anOrganisationStandsForTheEstatesThatTheAccountSees() throws Exception {
        assertThat(names(community, PLACES, "石油社区")).containsExactly("石油北苑", "家属院");

        restrictCommunityTo("家属院", "金水湾");

        assertThat(names(community, PLACES, "石油社区")).containsExactly("家属院");
    }

    @Test
    void aCommunityIsOfferedOnlyItsArea() throws Exception {
        restrictCommunityTo("石油社区");

        assertThat(names(community, PLACES + "&kinds=COMPOUND", "")).containsOnly("石油北苑", "家属院");
        assertThat(names(community, PLACES, "金水湾3号楼")).isEmpty();
        assertThat(names(community, PEOPLE, ""))
                .startsWith("冯书记")
                .contains("韩经理", "梁师傅", "罗大姐")
                .doesNotContain("胡经理", "林电工", "陈秀英");
    }

    @Test
    void aCompanyIsOfferedOnlyItsEstatesAndWhoWorksThere() throws Exception {
        assertThat(names(company, PLACES + "&kinds=COMPOUND", "")).containsExactly("石油北苑");
        assertThat(names(company, PEOPLE, "")).contains("朱电工", "冯书记", "罗大姐").doesNotContain("胡经理", "林电工", "梁师傅");
        assertThat(search(company, PEOPLE, "冯").text()).doesNotContain("家属院");
        assertThat(company.get("/inbox?person=" + staffId("林电工")).body()).doesNotContain("林电工");
    }

    @Test
    void aCompanySeesNoCountThatMayHoldComplaints() throws Exception {
        assertThat(search(company, "/inbox/people?among=REACHABLE", "朱电工").text())
                .contains("手上");
        assertThat(search(company, "/inbox/people?among=REACHABLE", "冯书记").text())
                .contains("社区书记")
                .doesNotContain("手上");
    }

    @Test
    void peopleAreFoundByTitleEstateAndEmployer() throws Exception {
        assertThat(search(community, PEOPLE, "电工 金水").text()).isEqualTo("林电工 电工 收不到通知 金水湾 · 金地物业");
        assertThat(names(community, PEOPLE, "长庆")).containsExactly("韩经理", "朱电工", "张保安");
    }

    @Test
    void anEmptyPickerDispatchesToNobody() throws Exception {
        Ticket ticket = reports(livingAt("石油北苑3号楼2单元501"), "3号楼2单元楼道灯坏了");

        assertThat(community.fillIn(
                        shown(community, path(ticket)), path(ticket) + "/dispatch", "picked=true", "assignee="))
                .contains("problem=nobody-picked");
        assertThat(ticket(ticket.number()).assignee()).isEqualTo(id("朱电工"));
    }

    private static void restrictCommunityTo(String... areas) {
        program.bean(ScopeRepository.class)
                .restrictTo(id("冯书记"), List.of(areas))
                .block();
    }

    private static List<String> names(Clerk account, String source, String text) throws Exception {
        return search(account, source, text).select("data").eachText();
    }

    private static Document search(Clerk account, String source, String text) throws Exception {
        return shown(account, source + "&text=" + URLEncoder.encode(text, StandardCharsets.UTF_8));
    }
}
