package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpResponse;
import java.time.DayOfWeek;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bandeng.community.DirectoryCache;
import org.bandeng.community.OwnerRepository;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Ticket;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each estate has its own facts, answers and documents. 石油北苑 and 家属院 share a community, and 家属院 has no company. */
@Tag(Tags.SLOW)
class EstateAnswersIT extends CompanyStories {

    private static final String ASKS = "哪个小区";

    @Test
    void aResidentGetsTheNearestFact() throws Exception {
        assertThat(post(clerk, "/inbox/setup/facts", Map.of("parking-fee", "停车每月10元。"))
                        .statusCode())
                .isEqualTo(303);
        enters(clerk, "石油社区", "parking-fee", "停车每月20元。");
        assertThat(asks("石油北苑停车费多少钱")).contains("20元", "石油社区");
        enters(clerk, "长庆物业", "parking-fee", "停车每月30元。");
        assertThat(asks("石油北苑停车费多少钱")).contains("30元", "长庆物业");
        enters(clerk, "石油北苑", "parking-fee", "停车每月40元。");

        assertThat(asks("石油北苑的停车费多少钱")).contains("40元").doesNotContain("编号");
        assertThat(livingAt("石油北苑3号楼1单元").says("停车费多少钱")).contains("40元");
        assertThat(livingAt("家属院3号楼1单元").says("停车费多少钱")).contains("20元");
        assertThat(livingAt("金水湾3号楼1单元").says("停车费多少钱")).contains("10元");
        assertThat(livingAt("金水湾3号楼1单元").says("家属院停车费多少钱")).contains("20元");
    }

    @Test
    void theBotAsksForTheEstateOnlyIfAnswersDiffer() throws Exception {
        for (String estate : List.of("幸福里", "石油北苑", "金水湾", "家属院")) {
            enters(clerk, estate, "door-card", "带身份证来办门禁卡。");
        }
        enters(clerk, "金水湾", "property-fee", "物业费每平方米2.5元。");
        uploads("石油北苑收费标准", "物业费每平方米每月1.2元。\n装修押金每户2000元。");
        TestResident resident = TestResident.of(program);

        assertThat(resident.says("门禁卡怎么办")).contains("带身份证").doesNotContain(ASKS, "幸福里");
        assertThat(resident.says("物业费多少钱")).contains(ASKS).doesNotContain("元");
        assertThat(resident.says("石油北苑")).contains("1.2元").doesNotContain("编号");
        assertThat(resident.says("装修押金多少钱")).contains("2000元");
        assertThat(ticketsOf(resident)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"我住3号楼，物业费多少 | 石油北苑", "物业费多少 | 我住石油北苑3号楼2单元501"})
    void anyAnswerWithTheEstateWillDo(String question, String estate) throws Exception {
        enters(clerk, "石油北苑", "property-fee", "物业费每平方米1.2元。");
        TestResident resident = TestResident.of(program);

        assertThat(resident.says(question)).contains(ASKS);
        assertThat(resident.says(estate)).contains("1.2元").doesNotContain("编号");
    }

    @Test
    void anEstateWithoutAnAnswerGetsItsOwnCompany() throws Exception {
        enters(clerk, "石油北苑", "parking-fee", "停车每月40元。");
        TestResident resident = TestResident.of(program);
        resident.says("停车费多少钱");

        assertThat(resident.says("金水湾")).contains("编号").doesNotContain("40元");
        assertThat(ticketsOf(resident))
                .singleElement()
                .extracting(Ticket::office)
                .isEqualTo("金地物业");
    }

    @Test
    void aQuestionWhoseEstateIsNeverToldReachesStaff() throws Exception {
        enters(clerk, "石油北苑", "parking-fee", "停车每月40元。");
        TestResident resident = TestResident.of(program);
        assertThat(resident.says("停车费多少钱")).contains(ASKS);

        clock.goOn(Duration.ofMinutes(31));

        await().until(() -> !ticketsOf(resident).isEmpty());
        assertThat(ticketsOf(resident))
                .singleElement()
                .extracting(Ticket::place)
                .isNull();
    }

    @Test
    void aReportInsteadOfTheEstateIsRegistered() throws Exception {
        enters(clerk, "石油北苑", "parking-fee", "停车每月40元。");
        TestResident resident = TestResident.of(program);
        resident.says("停车费多少钱");

        assertThat(resident.says("金水湾3号楼2单元楼道灯坏了")).doesNotContain("40元");
        assertThat(ticketsOf(resident)).extracting(Ticket::category).contains("lighting");
    }

    @Test
    void twoEstatesFeeTablesBothAnswer() throws Exception {
        String north = uploads("石油北苑停车收费标准", "地下车位每月150元。");
        uploads("金水湾停车收费标准", "地下车位每月300元。");
        uploads("停车须知", "地下车位每月99元。");

        assertThat(page(north).select("h1 .owner").text()).isEqualTo("石油北苑");
        assertThat(livingAt("石油北苑3号楼1单元").says("地下车位一个月多少钱")).contains("150元");
        assertThat(livingAt("金水湾3号楼1单元").says("地下车位一个月多少钱")).contains("300元");
        assertThat(livingAt("家属院3号楼1单元").says("地下车位一个月多少钱")).contains("99元");
    }

    @Test
    void aCompanysPriceNeverStandsInForTheEstates() throws Exception {
        enters(clerk, "长庆物业", "property-fee", "物业费每平方米1.1元。");
        enters(clerk, "长庆物业", "parking-fee", "停车每月110元。");
        enters(clerk, "长庆物业", "door-card", "到前台办，每张11元。");
        enters(clerk, "长庆物业", "paying-fees", "到前台交。");
        uploads("石油北苑收费表", "物业费每平方米每月1.62元。\n停车费每月162元。\n门禁卡每张26元。");

        assertThat(asks("石油北苑物业费多少钱？停车费多少钱？")).contains("1.62元", "162元");
        assertThat(asks("石油北苑物业费在哪交")).contains("到前台交");
        for (String question : List.of("物业费和停车费分别多少", "想多配一张门禁卡，要多少钱", "门禁卡怎么办")) {
            assertThat(livingAt("石油北苑3号楼1单元").says(question)).doesNotContain("1.1元", "110元", "11元");
        }
    }

    @Test
    void aCompanysPriceHidesBehindNoOtherAnswer() throws Exception {
        enters(clerk, "长庆物业", "property-fee", "物业费每平方米1.3元。");
        enters(clerk, "长庆物业", "bulky-waste", "大件清运每件100元。");
        enters(clerk, "石油北苑", "parking-fee", "停车每月70元。");
        assertThat(asks("石油北苑物业费多少？停车费呢？")).contains("1.3元", "70元", "长庆物业");

        uploads("石油北苑收费表", "物业费每平方米每月0.95元。");
        post(
                clerk,
                "/inbox/faq/entry",
                Map.of("questions", "旧家具怎么处理", "answer", "请预约清运，每件60元。", "owner", code("石油北苑")));

        assertThat(asks("石油北苑物业费多少？停车费呢？")).doesNotContain("1.3元");
        assertThat(livingAt("石油北苑3号楼1单元").says("旧沙发不要了，物业拉走收钱不")).doesNotContain("100元");
    }

    @Test
    void anEstateThatIsOnlyComparedIsNotTaken() throws Exception {
        enters(clerk, "金水湾", "property-fee", "物业费每平方米2.47元。");
        enters(clerk, "石油北苑", "property-fee", "物业费每平方米0.83元。");

        for (TestResident resident : List.of(livingAt("石油北苑3号楼1单元"), TestResident.of(program))) {
            assertThat(resident.says("金水湾物业费2块多，我们这多少钱")).contains(ASKS);
            assertThat(resident.says("石油北苑")).contains("0.83元");
        }
        assertThat(asks("我是金水湾的，物业费多少钱")).contains("2.47元");
    }

    @Test
    void twoQuestionsBeforeTheEstateAreBothAnswered() throws Exception {
        enters(clerk, "金水湾", "property-fee", "物业费每平方米2.5元。");
        enters(clerk, "金水湾", "parking-fee", "停车每月300元。");
        TestResident resident = TestResident.of(program);
        resident.says("物业费多少钱");

        assertThat(resident.says("停车费多少钱")).contains(ASKS).doesNotContain("单上");
        assertThat(resident.says("金水湾") + resident.says("金水湾")).contains("2.5元", "300元");
    }

    @Test
    void aRephrasedQuestionGetsNoFurtherOwnersFee() throws Exception {
        uploads("石油北苑收费标准", "装修押金每户2000元。");
        uploads("装修须知", "装修押金每户999元。");
        TestResident resident = livingAt("石油北苑3号楼1单元");

        assertThat(resident.says("装修押金多少钱")).contains("2000元");
        assertThat(resident.says("请问装修押金要多少")).doesNotContain("999元");
    }

    @Test
    void aFollowUpIsAboutTheEstateNamedLast() throws Exception {
        for (String estate : List.of("金水湾", "石油北苑")) {
            enters(clerk, estate, "property-fee", estate + "物业费每平方米2元。");
            enters(clerk, estate, "paying-fees", "到" + estate + "前台交。");
        }
        TestResident resident = TestResident.of(program);
        resident.says("金水湾物业费多少");

        assertThat(resident.says("那石油北苑呢")).contains("石油北苑物业费");
        assertThat(resident.says("在哪交")).contains("到石油北苑前台交");
    }

    @Test
    void anotherQuestionInsteadOfTheEstateIsAnswered() throws Exception {
        enters(clerk, "金水湾", "property-fee", "物业费每平方米2.5元。");
        enters(clerk, "金水湾", "parking-fee", "停车每月300元。");
        TestResident resident = TestResident.of(program);
        resident.says("物业费多少钱");

        assertThat(resident.says("居住证怎么办")).contains("居住登记", ASKS);
        assertThat(resident.says("金水湾停车费多少")).contains("300元");
    }

    @Test
    void anEstatesFactComesBeforeACommonDocument() throws Exception {
        uploads("收费标准", "物业费每平方米每月1.2元。");
        enters(clerk, "金水湾", "property-fee", "物业费每平方米2.5元。");

        assertThat(asks("金水湾物业费多少钱")).contains("2.5元");
        assertThat(asks("家属院物业费多少钱")).contains("1.2元");
    }

    @Test
    void aCommonFeeThatNamesAnEstateServesNoOther() throws Exception {
        post(clerk, "/inbox/setup/facts", Map.of("parking-fee", "金水湾停车每月300元。"));

        assertThat(asks("金水湾停车费多少钱")).contains("300元");
        assertThat(livingAt("石油北苑3号楼1单元").says("停车费多少钱")).contains("编号").doesNotContain("300元");
    }

    @Test
    void anAnswerServesTheEstateThatItsQuestionNames() throws Exception {
        post(clerk, "/inbox/faq/entry", Map.of("questions", "金水湾门禁卡怎么办", "answer", "到东门岗亭办。"));
        post(clerk, "/inbox/faq/entry", Map.of("questions", "门禁卡怎么办", "answer", "到车棚旁边办。", "owner", code("长庆物业")));

        assertThat(asks("金水湾门禁卡怎么办")).contains("东门岗亭");
        assertThat(livingAt("金水湾3号楼1单元").says("门禁卡怎么办")).contains("东门岗亭");
        assertThat(asks("石油北苑门禁卡怎么办")).contains("车棚旁边");
        assertThat(asks("家属院门禁卡怎么办")).doesNotContain("东门岗亭", "车棚旁边");
    }

    @Test
    void anEarlierDocumentIsProposedAndNotChanged() throws Exception {
        program.rows(
                "insert into document (title, content, updated_at) values ('金水湾收费表', '门禁卡每张20元。', now()) returning id");
        assertThat(page("/inbox").select("#proposed-documents")).hasSize(1);
        Document list = page("/inbox/documents");
        assertThat(list.select("#documents .owner").text()).isEqualTo("所有居民");

        clerk.fillIn(list, list.selectFirst(".proposal").attr("action"), "owner=" + code("金水湾"));

        assertThat(page("/inbox/documents").select("#documents .owner").text()).isEqualTo("金水湾");
        assertThat(page("/inbox").select("#proposed-documents")).isEmpty();
    }

    @Test
    void aManagerWritesOnlyForHisCompany() throws Exception {
        String foreign = uploads("金水湾收费表", "门禁卡每张20元。");
        assertThat(shown(company, "/inbox/facts").select("#whose option").eachText())
                .containsExactly("长庆物业", "石油北苑");

        company.fillIn(
                shown(company, "/inbox/facts"),
                "/inbox/facts",
                "property-fee=物业费每平方米1.2元。",
                "property-phone=0953-2111111");

        assertThat(asks("石油北苑物业费多少钱")).contains("1.2元");
        assertThat(asks("石油北苑物业电话多少")).contains("长庆物业", "0953-2111111");
        assertThat(asks("金水湾物业电话多少")).doesNotContain("2111111");
        assertThat(List.of(
                        post(company, "/inbox/facts", Map.of("owner", code("金水湾"), "property-fee", "免费")),
                        post(company, "/inbox/facts", Map.of("owner", code("石油社区"), "property-fee", "免费")),
                        post(company, foreign + "/delete", Map.of()),
                        post(company, foreign.replace("/doc", "/%64oc") + "/delete", Map.of("allowed[0].x", "1")),
                        post(company, foreign + "/owner", Map.of("owner", code("长庆物业")))))
                .extracting(HttpResponse::statusCode)
                .containsOnly(403);
        HttpResponse<String> named = post(company, "/inbox/documents", Map.of("title", "金水湾新收费", "content", "全部免费。"));
        assertThat(Jsoup.parse(named.body()).select("#owner-in-doubt, textarea").text())
                .contains("还没保存", "全部免费");
    }

    @Test
    void theNightTelephoneIsThatOfTheTicketsEstate() throws Exception {
        enters(clerk, "长庆物业", "night-repairs", "夜里打 0953-2111111。");
        enters(clerk, "金地物业", "night-repairs", "夜里打 0953-2222222。");
        TestResident resident = livingAt("石油北苑3号楼1单元");
        clock.goOn(Duration.ofHours(13));

        assertThat(resident.says("金水湾3号楼2单元电梯停了")).contains("2222222").doesNotContain("2111111");
    }

    @Test
    void deadlinesCountTheHoldersHours() {
        program.value("update organisation set hours = '周三至周五 8:00-18:00' where name = '长庆物业' returning id");
        program.bean(DirectoryCache.class).changed(DirectoryCache.Part.PLACES).block();

        Ticket north = reports(TestResident.of(program), "石油北苑3号楼2单元楼道灯坏了");
        Ticket bay = reports(TestResident.of(program), "金水湾3号楼2单元楼道灯坏了");

        assertThat(north.dueAt().atZone(clock.getZone()).getDayOfWeek()).isEqualTo(DayOfWeek.WEDNESDAY);
        assertThat(bay.dueAt().atZone(clock.getZone()).getDayOfWeek()).isEqualTo(DayOfWeek.MONDAY);
    }

    private static HttpResponse<String> post(Clerk browser, String path, Map<String, String> fields) throws Exception {
        Map<String, String> all = new HashMap<>(fields);
        all.put(
                "_csrf",
                shown(browser, "/inbox/account").selectFirst("[name=_csrf]").val());
        return browser.post(path, all);
    }

    @Test
    void whoeverAsksForAPersonGetsTheirEstatesNumberOnce() throws Exception {
        enters(clerk, "长庆物业", "property-phone", "0953-2111111");
        TestResident resident = livingAt("石油北苑3号楼1单元");

        assertThat(resident.says("人工")).contains("长庆物业的电话：0953-2111111");
        assertThat(resident.says("人工")).isNotBlank().doesNotContain("2111111");
        assertThat(livingAt("金水湾3号楼1单元").says("人工")).doesNotContain("2111111");
    }

    @Test
    void theSecondNoteBringsTheNumberOfTheTicketsOffice() throws Exception {
        enters(clerk, "长庆物业", "property-phone", "0953-2111111");
        TestResident resident = livingAt("金水湾3号楼1单元");
        resident.reports("石油北苑3号楼1单元楼道灯坏了");

        assertThat(resident.says("是声控的那种")).doesNotContain("2111111");
        assertThat(resident.says("灯罩是圆的")).contains("0953-2111111");
        assertThat(resident.says("灯罩是白色的")).doesNotContain("2111111");
    }

    @Test
    void aComplaintNeverBringsTheAccusedCompanysNumber() throws Exception {
        enters(clerk, "长庆物业", "property-phone", "0953-2111111");
        enters(clerk, "石油社区", "community-phone", "0953-2222222");
        TestResident resident = livingAt("石油北苑3号楼1单元");
        resident.reports("我要投诉物业经理私吞电梯广告费");

        assertThat(resident.says("人工")).contains("石油社区的电话：0953-2222222").doesNotContain("2111111");

        resident.says("机器人");
        resident.says("撤回");
        resident.says("是");
        clock.goOn(Duration.ofDays(2));
        assertThat(program.rows("select 1 from ticket where open")).isEmpty();
        assertThat(resident.says("人工")).contains("2222222").doesNotContain("2111111");
    }

    private static String asks(String question) {
        return TestResident.of(program).says(question);
    }

    private static String code(String name) {
        return program.bean(OwnerRepository.class)
                .current()
                .block()
                .named(name)
                .orElseThrow()
                .code();
    }

    private static void enters(Clerk browser, String owner, String fact, String value) throws Exception {
        assertThat(browser.fillIn(
                        shown(browser, "/inbox/facts?owner=" + code(owner)), "/inbox/facts", fact + "=" + value))
                .contains("said=saved");
    }

    private String uploads(String title, String text) throws Exception {
        return clerk.fillIn(page("/inbox/documents"), "/inbox/documents", "title=" + title, "content=" + text)
                .replace("?said=saved", "");
    }
}
