package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A repair goes on with the company, while private words in the same talk stay with the community. */
@Tag(Tags.SLOW)
class RepairsBesideComplaintsIT extends CompanyStories {
    private static final String HOME = "石油北苑3号楼2单元501";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3号楼2单元楼道灯坏了，还有物业的电工上次私下问我要了两包烟 | 楼道灯坏了
            你好，3号楼2单元楼道灯坏了，电工上次私下要了两包烟 | 楼道灯坏了
            3号楼2单元楼道灯坏了，唉，我失业大半年了，房贷也还不上 | 楼道灯坏了
            3号楼2单元楼道灯坏了 / 我老伴得了癌症，每周要去化疗，麻烦快点 | 麻烦快点
            我家厨房灯坏了老伴得了癌症儿子也不管我们 | 厨房灯坏了
            3号楼2单元楼道灯坏了 / 师傅说要换件，收了三十块材料费 | 材料费
            """)
    void theCompanyStillReadsWhatIsAboutItsRepair(String messages, String needed) throws Exception {
        TestResident resident = livingAt(HOME);
        List.of(messages.split(" / ", -1)).forEach(resident::says);

        Ticket repair = ticketsOf(resident).get(ticketsOf(resident).size() - 1);
        assertThat(repair.assignee()).isEqualTo(id("朱电工"));
        assertThat(shown(company, path(repair)).text()).contains(needed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3号楼2单元，楼道灯坏了，电工上次私下要了两包烟 | 两包烟
            3号楼2单元楼道灯坏了，我老伴得了癌症，我要投诉物业 | 癌症
            我家停电了，上次维修工私下要了两百块红包 | 红包
            我家停电了，上次维修工私下要了两百块红包，我要投诉物业 | 红包
            3号楼2单元楼道灯坏了 / 师傅说要换个件，不然就得私下给他两百 | 两百
            3号楼2单元楼道灯坏了 / 不用修了，你们师傅私下要红包，我自己找人 / 是 | 红包
            4号楼1单元门口垃圾桶盖子坏了 / 收垃圾的师傅因为我没把纸壳给他，故意把脏水泼我家门口，还指着鼻子骂我 | 纸壳
            4号楼2单元楼梯扶手松动 / 还想问下，我爱人瘫在床上三年了，我自己腰也坏了，护理补贴能申请不 | 护理补贴
            """)
    void theCompanyGetsTheRepairAndTheCommunityTheRest(String messages, String secret) throws Exception {
        TestResident resident = livingAt(HOME);
        List.of(messages.split(" / ", -1)).forEach(resident::says);

        Map<String, Ticket> byOffice =
                ticketsOf(resident).stream().collect(Collectors.toMap(Ticket::office, each -> each));
        assertThat(byOffice).containsOnlyKeys("长庆物业", "石油社区");
        assertThat(byOffice.get("石油社区").summary()).contains(secret);
        assertThat(shown(company, path(byOffice.get("长庆物业"))).text() + pushedTo(electricianZhu))
                .doesNotContain(secret);
    }

    @Test
    void fearOfANeighbourStaysOnTheComplaintAboutHim() {
        TestResident resident = livingAt(HOME);
        List.of("5号楼2单元楼上那狗又叫了一宿", "别跟他说是我投诉的 上回他来砸我门").forEach(resident::says);

        assertThat(ticketsOf(resident))
                .singleElement()
                .extracting(Ticket::summary)
                .asString()
                .contains("别跟他说");
    }

    @Test
    void anIllnessAfterARepairGetsTheNumberToCall() {
        TestResident resident = livingAt(HOME);
        reports(resident, "3号楼2单元楼道灯坏了");

        assertThat(resident.says("我老伴这几天不吃不喝，人没精神")).contains("120", "转给工作人员");
    }

    @Test
    void anUrgeWithAnAccusationUrgesWithoutIt() throws Exception {
        TestResident resident = livingAt(HOME);
        Ticket repair = reports(resident, "3号楼2单元楼道灯坏了");
        clock.goOn(Duration.ofHours(1));

        assertThat(resident.says("你们师傅私下要红包还骂人，赶紧催一下")).contains("催", "石油社区");

        assertThat(shown(company, path(repair)).text() + pushedTo(electricianZhu))
                .doesNotContain("红包");
    }

    @Test
    void anAccusationInsteadOfTheAddressLosesNeitherMatter() {
        TestResident resident = TestResident.of(program);
        List.of("楼道灯坏了", "对了，你们经理上回指着我鼻子骂", "石油北苑3号楼2单元").forEach(resident::says);

        assertThat(ticketsOf(resident))
                .extracting(Ticket::office, Ticket::summary)
                .containsExactly(tuple("长庆物业", "楼道灯坏了"), tuple("石油社区", "对了，你们经理上回指着我鼻子骂"));
    }

    @ParameterizedTest
    @CsvSource({"门岗老李收现金放外面的车进来，钱自己揣着, 石油社区", "跟孩子他爸闹离婚，他天天来家里吵, 石油社区", "有车停在我的车位上, 长庆物业"})
    void theResidentsPageKeepsTheSameWordsFromTheCompany(String words, String office) throws Exception {
        TestResident resident = livingAt(HOME);
        Clerk phone = phoneOf(resident);

        phone.upload(shown(phone, "/r/report"), "/r/report", "picture", Map.of("text", words, "place", HOME), Map.of());

        assertThat(ticketsOf(resident)).extracting(Ticket::office).containsExactly(office);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            4 / 师傅张口就要两百现金，还叫我别跟公司说 | 两百 | CLOSED
            5 / 我老伴瘫痪在床，家里困难，想申请救助 | 瘫痪 | CLOSED
            4分，不过我要举报物业经理贪污维修基金 | 贪污 | CLOSED
            1分，师傅私下跟我要了两百块钱，不给就不修 | 两百 | DISPATCHED
            没修好，师傅还私下收了我两百块钱，我要举报 | 两百 | DISPATCHED
            灯还是不亮，师傅还私下收了我两百 | 两百 | DISPATCHED
            又不行了，那个师傅还私下收了我两百块钱 / 是 | 两百 | DISPATCHED
            修是修好了，但是师傅偷拿了我家一条项链 | 项链 | RESOLVED
            """)
    void aSurveyIsAnsweredWithoutThePrivateWords(String messages, String secret, TicketStatus status) throws Exception {
        TestResident resident = livingAt(HOME);
        Ticket repair = reports(resident, "3号楼2单元楼道灯坏了");
        electricianZhu.says("接单 " + repair.number());
        electricianZhu.says("办结 " + repair.number() + " 换了灯泡");
        hears(resident, "已办结");
        aMomentPasses();

        List.of(messages.split(" / ", -1)).forEach(resident::says);

        assertThat(ticket(repair.number()).status()).isEqualTo(status);
        assertThat(ticketsOf(resident).get(1).summary()).contains(secret);
        assertThat(ticketsOf(resident).get(1).office()).isEqualTo("石油社区");
        assertThat(shown(company, path(repair)).text() + pushedTo(electricianZhu))
                .doesNotContain(secret);
    }

    @Test
    void laterWordsFindTheirTicket() throws Exception {
        TestResident resident = livingAt(HOME);
        Ticket repair = reports(resident, "我家灯坏了");
        Ticket complaint = reports(resident, "我要举报物业王主管收装修队的钱");

        List.of("师傅几点能到", "就是上个月的事，4号楼好几家都看见了", "催一下", "王主管那事快点查", "三点以后来吧", "千万别让他知道是我说的")
                .forEach(resident::says);

        assertThat(shown(company, path(repair)).text()).contains("催一下", "三点以后").doesNotContain("王主管", "都看见了", "别让他知道");
        assertThat(ticket(complaint.number()).summary()).contains("都看见了", "别让他知道");
    }

    @Test
    void aShortAccusationSwallowsNoRepair() {
        TestResident resident = livingAt(HOME);
        List.of("我要举报物业收黑钱", "还有我家灯坏了").forEach(resident::says);

        assertThat(ticketsOf(resident)).extracting(Ticket::office).containsExactly("石油社区", "长庆物业");
    }
}
