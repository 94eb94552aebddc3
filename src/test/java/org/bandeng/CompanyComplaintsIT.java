package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.bandeng.community.Organisation.Kind;
import org.bandeng.community.settings.OfficeFacts;
import org.bandeng.community.settings.StoredSettings;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What residents tell the community does not reach the property company. */
@Tag(Tags.SLOW)
class CompanyComplaintsIT extends CompanyStories {
    private static final String HOME = "石油北苑3号楼2单元501";
    private static final String ACCUSATION = "我要向社区举报长庆物业的韩经理 收了停车费不开票 别让物业知道是我说的";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            我要向社区举报长庆物业的韩经理 收了停车费不开票 别让物业知道是我说的 | 不开票
            物业收了停车费不开票，别让他们知道是我说的 | 不开票
            我要向社区举报物业 / 停车费不开票 | 不开票
            举报物业经理把地下室租给别人堆货 消防通道都堵了 | 堵了
            物业的人把绿地改成车位卖钱，我要举报 | 卖钱
            长庆物业的保安夜里睡觉，请替我保密 | 睡觉
            3号楼2单元楼道灯坏了 / 我要投诉物业经理 | 我要投诉
            3号楼2单元楼道灯坏了 / 你们物业的电工上次私下收了我50块钱 我要跟社区反映 别让他知道 | 私下
            我要投诉物业经理吃回扣 / 说错了，是电梯的事 | 回扣
            物业费多扣了我一个月 / 我要举报物业的韩经理吃回扣 | 回扣
            电梯年检是假的，物业花钱买的合格证，我要举报 | 合格证
            门口保安天天夜里喝酒睡大觉，还动手推过我爸 | 喝酒
            保安收了钱就放外面的车进来，给两包烟就行 | 两包烟
            3号楼2单元楼道灯坏了 / 对了 韩经理上次骂我妈是老不死的，我要向社区投诉他 | 老不死
            我家厨房下水道堵了 / 上回来的那个师傅偷拿了我家一条项链，别让他知道是我说的 | 项链
            我家灯坏了 / 人工 / 我想说韩经理私下收装修押金不退，这话只跟社区说 | 私下
            我要投诉物业经理吃回扣 / 查进度 / 他还收了我家两条烟 | 两条烟
            投诉物业恶意断水。上个月楼上的水管没有封堵，总闸那里也没有任何提示，被人拧开以后把我家泡了。我找他们理论，他们反而把我家的水停了三天。请主持公道。 | 理论
            投诉前台姓周的，去办个停车证让我跑了四趟 | 四趟
            实名举报物业项目负责人，绿化外包给他小舅子，树没种几棵，钱照样结 | 小舅子
            投诉！！保洁把我放门口的纸箱连里面的东西一块拿去卖了，找她还死不承认 | 纸箱
            我老伴得了癌症，家里没收入了 | 癌症
            家里没人，物业的人拿备用钥匙自己开门进来转了一圈 | 备用钥匙
            装修押金三千块，验收完都一年了还扣着不退，每回去都换个理由打发我 | 打发
            3号楼2单元502厨房下水堵了 / 刚才来的师傅张口就要两百现金，还叫我别跟公司说 | 两百现金
            3号楼2单元楼道灯坏了 / 刚才来的师傅张口就要两百现金 / 他还在我家抽烟 | 抽烟
            3号楼2单元楼道灯坏了，还有物业的电工上次私下问我要了两包烟 | 两包烟
            停车的事 / 门岗老李收现金放外面的车进来，钱自己揣着 | 揣着
            3号楼2单元楼道灯坏了，唉，我失业大半年了，房贷也还不上 | 失业
            3号楼2单元楼道灯坏了 / 唉，我失业大半年了，房贷也还不上 | 失业
            3号楼2单元楼道灯坏了 / 再打听个事，前夫一年没给抚养费了，我该找哪里 | 抚养费
            我老伴得了癌症，家里没收入了 / 我家厨房灯坏了 | 癌症
            怀孕两个多月，男朋友把我拉黑了，爸妈还不知道 | 拉黑
            3号楼2单元楼道灯坏了 / 另外想私下问问，老公喝了酒会动手，以前有过几次，妇联电话是多少 | 动手
            """)
    void theCompanyNeverReadsTheWords(String messages, String secret) throws Exception {
        TestResident resident = livingAt(HOME);
        List.of(messages.split(" / ", -1)).forEach(resident::says);

        List<Ticket> told = ticketsOf(resident).stream()
                .filter(ticket -> ticket.summary().contains(secret))
                .toList();
        assertThat(told).extracting(Ticket::office).containsExactly("石油社区");
        assertThat(company.get(path(told.get(0))).statusCode()).isEqualTo(404);
        assertThat(shown(community, path(told.get(0))).text()).contains(secret);
        for (String page : List.of("/inbox", "/inbox/tickets.csv", "/inbox/residents/" + idOf(resident))) {
            assertThat(company.get(page).body()).as(page).doesNotContain(secret);
        }
        assertThat(pushedTo(managerHan) + pushedTo(guardZhang) + pushedTo(electricianZhu))
                .doesNotContain(secret, told.get(0).number().toString());
    }

    @ParameterizedTest
    @CsvSource({"物业费多扣了我一个月, 韩经理", "物业费我已经交过了怎么又发催缴单, 韩经理", "物业门口的路灯坏了，不用留我名字, 朱电工", "保安让我在这里报修，2号楼1单元旁边的路灯一闪一闪的, 朱电工"})
    void aWrongBillOrARepairGoesToTheCompany(String words, String assignee) throws Exception {
        Ticket ticket = reports(livingAt(HOME), words);

        assertThat(ticket.office()).isEqualTo("长庆物业");
        assertThat(ticket.assignee()).isEqualTo(id(assignee));
        assertThat(shown(company, path(ticket)).text()).contains(words);
    }

    @Test
    void aDangerAfterAComplaintGetsItsOwnTicket() {
        TestResident resident = livingAt(HOME);
        reports(resident, "我要投诉物业经理，他把3号楼2单元的楼道租出去堆货");
        resident.says("那堆货着火了");

        assertThat(hears(guardZhang, "着火")).doesNotContain("投诉", "租出去");
    }

    @ParameterizedTest
    @CsvSource({"举报保安私收停车费，别让他们知道, property-mgmt", "老伴得了癌症，想请社区帮帮忙, other", "有车停在我的车位上, parking"})
    void aCallersWordsSuggestACategoryThatSuitsThem(String words, String category) throws Exception {
        String query = "?words=" + URLEncoder.encode(words, StandardCharsets.UTF_8);

        assertThat(community.get("/inbox/report-suggestion" + query).body()).contains("\"" + category + "\"");
    }

    @Test
    void recategorisingEndsTheCompanysAccess() throws Exception {
        TestResident resident = livingAt(HOME);
        Ticket repair = reports(resident, "3号楼2单元楼道灯坏了");
        assertThat(company.get(path(repair)).statusCode()).isEqualTo(200);

        community.fillIn(shown(community, path(repair)), path(repair) + "/category", "category=property-mgmt");

        assertThat(ticket(repair.number()))
                .extracting(Ticket::office, Ticket::assignee)
                .containsExactly("石油社区", null);
        assertThat(company.get(path(repair)).statusCode()).isEqualTo(404);
        assertThat(hears(electricianZhu, "不在您手上")).contains("照明报修").doesNotContain("物业服务");
    }

    @Test
    void aBillThatStaffCallAComplaintStaysWithTheCommunity() throws Exception {
        Ticket bill = reports(livingAt(HOME), "物业费多扣了我一个月");

        posts(bill, "/category", Map.of("category", "property-mgmt"));
        posts(bill, "/place", Map.of("place", "石油北苑3号楼"));

        assertThat(ticket(bill.number()))
                .extracting(Ticket::office, Ticket::placeText)
                .containsExactly("石油社区", "石油北苑3号楼");
        assertThat(company.get(path(bill)).statusCode()).isEqualTo(404);
    }

    @Test
    void aComplaintThatStaffCallABillGoesToTheCompany() throws Exception {
        TestResident resident = livingAt(HOME);
        Ticket complaint = reports(resident, "我要投诉，物业费我已经交过了怎么又发催缴单");

        posts(complaint, "/bill", Map.of());

        assertThat(ticket(complaint.number()))
                .extracting(Ticket::office, Ticket::assignee)
                .containsExactly("长庆物业", id("韩经理"));
        resident.says("收费的小王还私下收现金，自己揣兜里了");
        assertThat(shown(company, path(complaint)).text()).contains("催缴单").doesNotContain("揣兜里");
    }

    @Test
    void aComplaintIsNeitherDispatchedNorMergedToTheCompany() throws Exception {
        Ticket complaint = reports(livingAt(HOME), ACCUSATION);
        Ticket repair = reports(livingAt(HOME), "3号楼2单元楼道灯坏了");

        assertThat(posts(complaint, "/dispatch", Map.of("assignee", staffId("韩经理"))))
                .endsWith("about-company");
        assertThat(posts(complaint, "/dispatch", Map.of("level", "compound"))).endsWith("about-company");
        assertThat(posts(complaint, "/merge", Map.of("other", repair.number().toString(), "sure", "true")))
                .endsWith("merge-complaint");
    }

    private String posts(Ticket ticket, String action, Map<String, String> fields) throws Exception {
        return community
                .submit(shown(community, path(ticket)), path(ticket) + action, fields)
                .headers()
                .firstValue("location")
                .orElseThrow()
                .replaceFirst("&.*", "");
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void theCompanyGetsOnlyTheCommunitysWords() throws Exception {
        TestResident resident = livingAt(HOME);
        Ticket complaint = reports(resident, ACCUSATION);
        assertThat(posts(complaint, "/hand-over", Map.of("note", "3号楼2单元501说没有发票")))
                .endsWith("hand-over-words");

        posts(complaint, "/hand-over", Map.of("note", "请自查停车费的票据"));

        String push = hears(managerHan, "请自查停车费的票据");
        Ticket handed = ticket(TicketNumber.parse(found(push, "编号 (\\d+)")).orElseThrow());
        assertThat(push + shown(company, path(handed)).text())
                .contains("石油北苑")
                .doesNotContain("501", "3号楼", "举报", complaint.number().toString());
        assertThat(company.get(path(complaint)).statusCode()).isEqualTo(404);
        hears(resident, "已经请长庆物业处理");

        assertThat(company.fillIn(shown(company, path(handed)), path(handed) + "/withdraw", "note=不用办"))
                .contains("with-community");
        managerHan.says("接单 " + handed.number());
        assertThat(managerHan.says("告诉住户发票明天就补")).doesNotContain("居民了");
        assertThat(managerHan.says("转给居民")).contains("没有转成");
        managerHan.says("办结 " + handed.number() + " 已经补开发票");

        hears(secretaryFeng, "长庆物业说编号 " + complaint.number());
        assertThat(shown(community, path(complaint)).text()).contains("已经补开发票");
    }

    @Test
    void aComplaintLeavesSomebodyWhoTurnsOutToWorkForTheCompany() throws Exception {
        Ticket complaint = reports(livingAt(HOME), ACCUSATION);
        community.submit(
                shown(community, path(complaint)), path(complaint) + "/dispatch", Map.of("assignee", staffId("赵师傅")));
        assertThat(ticket(complaint.number()).assignee()).isEqualTo(id("赵师傅"));

        employ("长庆物业", Kind.COMPANY, "赵师傅");

        await().until(() -> ticket(complaint.number()).assignee() == null);
    }

    @Test
    void theCompanyCannotAnswerForTheCommunity() throws Exception {
        TestResident resident = livingAt(HOME);
        Ticket repair = reports(resident, "3号楼2单元楼道灯坏了");
        resident.says("人工");
        resident.says("想问问低保的事");
        String conversation = "/inbox/residents/" + idOf(resident);

        assertThat(shown(company, path(repair)).text()).doesNotContain("低保");
        assertThat(company.submit(shown(company, path(repair)), conversation + "/messages", Map.of("text", "马上来修"))
                        .headers()
                        .firstValue("location")
                        .orElseThrow())
                .contains("community-conversation");
        assertThat(shown(community, conversation).text()).contains("低保").doesNotContain("马上来修");
    }

    @Test
    void theCompanyReadsOnlyTheAnswersToItsOwnPeople() throws Exception {
        TestResident resident = livingAt(HOME);
        Ticket repair = reports(resident, "3号楼2单元楼道灯坏了");
        String conversation = "/inbox/residents/" + idOf(resident);
        company.submit(shown(company, path(repair)), conversation + "/messages", Map.of("text", "请问贵姓"));
        resident.says("免贵姓欧阳");
        company.submit(shown(company, conversation), conversation + "/done", Map.of());

        resident.says("人工");
        resident.says("想问问低保的事");

        assertThat(shown(company, conversation).text()).contains("欧阳").doesNotContain("低保");
    }

    @Test
    void theCompanyPutsOnlyItsOwnPeopleOnLeave() throws Exception {
        assertThat(company.offered(shown(company, "/inbox/leave"), "person", "").text())
                .contains("朱电工")
                .doesNotContain("冯书记", "罗大姐", "林电工");
        assertThat(company.submit(
                                shown(company, "/inbox/leave"),
                                "/inbox/leave",
                                Map.of(
                                        "person",
                                        staffId("冯书记"),
                                        "back",
                                        today().plusDays(3).toString()))
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    void aCompanyThatRunsTheInstallationReadsEverything() throws Exception {
        program.bean(StoredSettings.class)
                .save(Map.of(OfficeFacts.SPEAKER, "property"))
                .block();

        Ticket complaint = reports(livingAt(HOME), "我要投诉物业的保安夜里睡觉");

        assertThat(complaint.assignee()).isEqualTo(id("韩经理"));
        assertThat(shown(company, path(complaint)).text()).contains("夜里睡觉");
    }
}
