package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.price.Price;
import org.bandeng.ticket.price.PriceRepository;
import org.bandeng.ticket.price.Quote;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A price stays with the company whose job it is, also where another has a job at the same door number. */
@Tag(Tags.SLOW)
class QuotesInTwoCompaniesIT extends CompanyStories {

    private final TestResident north = TestResident.of(program);
    private final TestResident bay = TestResident.of(program);

    @Test
    void eachReporterAnswersTheirOwnQuote() {
        TestResident electricianLin = linked("林电工");
        Ticket own = quoted(north, "石油北苑", electricianZhu, 45);
        Ticket other = quoted(bay, "金水湾", electricianLin, 185);

        bay.taps(choice(north, "报价 45 元", "同意报价"), "同意报价");
        taps(bay, "报价 185 元", "不同意报价");

        hears(electricianLin, "居民不同意报价");
        assertThat(priceOf(own).quote().status()).isEqualTo(Quote.Status.OPEN);
        assertThat(priceOf(other).quote().status()).isEqualTo(Quote.Status.DECLINED);
        assertThat(pushedTo(electricianZhu) + pushedTo(managerHan)).doesNotContain("185 元");
    }

    @Test
    void anotherCompanyChangesNoPrice() throws Exception {
        Ticket other = quoted(bay, "金水湾", linked("林电工"), 185);
        Price before = priceOf(other);
        Map<String, String> form = Map.of(
                "_csrf",
                shown(company, "/inbox").select("[name=_csrf]").val(),
                "amount",
                "20",
                "subject",
                "换开关",
                "answer",
                "accept",
                "quote",
                "" + before.quote().version());

        for (String step : List.of("/quote", "/quote/answer", "/payment")) {
            assertThat(company.post(path(other) + step, form).statusCode()).isEqualTo(404);
        }
        electricianZhu.says("报价 " + other.number() + " 20 换开关");
        electricianZhu.says(other.number() + " 收了20");
        electricianZhu.says("是");

        assertThat(priceOf(other)).isEqualTo(before);
    }

    @Test
    void aJobThatHasBecomeAComplaintTakesNoPayment() throws Exception {
        Ticket job = quoted(north, "石油北苑", electricianZhu, 45);
        electricianZhu.says("办结 " + job.number() + " 换了灯盘");
        community.fillIn(shown(community, path(job)), path(job) + "/category", "category=property-mgmt");
        assertThat(ticket(job.number()).aboutCompany()).isTrue();

        electricianZhu.says(job.number() + " 收了45");
        electricianZhu.says("是");

        assertThat(priceOf(job).paid()).isNull();
    }

    private static Ticket quoted(TestResident resident, String estate, TestResident electrician, int amount) {
        Ticket job = reports(resident, estate + "2号楼1单元101我家卧室灯不亮了");
        hears(electrician, "派给您一单，编号 " + job.number());
        aMomentPasses();
        electrician.says("收到");
        aMomentPasses();
        electrician.says("报价 " + amount + " 换灯盘");
        hears(resident, "报价 " + amount + " 元");
        aMomentPasses();
        return job;
    }

    private static Price priceOf(Ticket job) {
        return program.bean(PriceRepository.class).of(job.id()).block();
    }
}
