package org.bandeng.activity;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipInputStream;
import org.bandeng.TownStories;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Who is invited, what a sign-up books, and what the report for the 街道 says of it. */
@Tag(Tags.SLOW)
class NeighbourlyWorkIT extends TownStories {

    private static final String ACTIVITIES = "/inbox/activities";

    private String announces(String kind, String title, String... more) throws Exception {
        List<String> fields = new ArrayList<>(List.of("kind=" + kind, "title=" + title, "place=7号楼", "venue=小广场"));
        fields.addAll(
                kind.equals("DUTY")
                        ? List.of("start=09:00", "end=11:00", "weekday=3")
                        : List.of("start=" + today() + "T10:00", "end=" + today() + "T17:00"));
        fields.addAll(List.of(more));
        return sends(ACTIVITIES, "", fields.toArray(String[]::new));
    }

    private String reach(String kind, String place) throws Exception {
        return page(ACTIVITIES + "/reach?kind=" + kind + "&place=" + URLEncoder.encode(place, StandardCharsets.UTF_8))
                .text();
    }

    @Test
    void whoeverReportedFromThereIsInvitedAndCanJoin() throws Exception {
        assertThat(reach("DUTY", "7号楼")).contains("没有人会收到");
        assertThat(reach("DUTY", "没有这个地方")).contains("填好");
        TestResident reporter = TestResident.of(program);
        TestResident unwilling = TestResident.of(program);
        TestResident elsewhere = livingAt("8号楼1单元101");
        reporter.reports("7号楼1单元楼道灯坏了");
        unwilling.reports("7号楼2单元电梯坏了");
        elsewhere.reports("7号楼2单元楼道垃圾没人清");
        unwilling.says("退订");
        assertThat(reach("DUTY", "7号楼")).contains("会发给 1 位");
        assertThat(reach("WORKS", "7号楼")).contains("会发给 2 位");
        clock.goOn(Duration.ofHours(2));
        String duty = announces("DUTY", "门岗");
        hears(reporter, "哪天方便");
        assertThat(reporter.says("周三")).contains("每周三");
        assertThat(page(duty).text()).contains("邀请了 1 人");
    }

    @Test
    void aCoupleBooksTwoPlacesAndPassesNobody() throws Exception {
        TestResident auntLi = livingAt("7号楼1单元101");
        TestResident zhou = livingAt("7号楼1单元102");
        announces("EVENT", "便民服务日", "slots=理发 3\n磨刀 5");
        hears(auntLi, "便民服务日");
        hears(zhou, "便民服务日");
        assertThat(auntLi.says("我和老伴两个人都要理发")).contains("留了 2 个名额");
        assertThat(zhou.says("理发")).contains("留了 1 个名额");
        assertThat(auntLi.says("一共三位")).contains("留了 2 个名额", "还有 1 位在候补");
        assertThat(zhou.says("改成磨刀")).contains("磨刀");
        hears(auntLi, "一共有 3 个名额");

        assertThat(auntLi.says("一共两个人")).contains("留了 2 个名额");
        assertThat(auntLi.says("改成磨刀吧")).contains("磨刀", "留了 2 个名额");
        assertThat(auntLi.says("那天有事，我去不了了")).contains("是去不了了吗");
        assertThat(auntLi.says("是")).contains("取消了");
        assertThat(program.rows("select 1 from activity_sign_up")).hasSize(1);
    }

    @Test
    void aNumberAfterAReportChangesNoSignUp() throws Exception {
        TestResident auntLi = livingAt("7号楼1单元101");
        announces("EVENT", "便民服务日", "slots=理发 3\n磨刀 5");
        hears(auntLi, "便民服务日");
        auntLi.says("理发");
        auntLi.says("7号楼1单元电梯里困人了");

        assertThat(auntLi.says("一共三个人")).doesNotContain("名额");
        assertThat(program.rows("select 1 from activity_sign_up")).hasSize(1);
    }

    @Test
    void aSecondPledgeIsAdded() throws Exception {
        TestResident auntLi = livingAt("7号楼1单元101");
        String collection = announces("COLLECTION", "冬衣回收");
        hears(auntLi, "冬衣回收");
        auntLi.says("我捐三件棉衣");
        assertThat(auntLi.says("再加两件大衣")).contains("三件棉衣", "两件大衣").doesNotContain("名额");
        assertThat(page(collection).select("#sign-ups").text()).contains("三件棉衣", "两件大衣");
    }

    private TicketNumber takenBy(TestResident volunteer, TestResident reporter) throws Exception {
        TicketNumber tap = reporter.reports("6号楼2单元501 水龙头一直滴水");
        sends("/inbox/tickets/" + tap, "/volunteers", "volunteer=" + idOf(volunteer));
        hears(volunteer, "需要帮忙");
        volunteer.says("我去");
        return tap;
    }

    @Test
    void theReporterHearsWhetherAVolunteerComes() throws Exception {
        TestResident wu = volunteer("6号楼1单元101", "老吴", "修水管");
        TestResident auntLi = livingAt("6号楼2单元501");
        TicketNumber tap = takenBy(wu, auntLi);
        assertThat(hears(auntLi, "志愿者答应过来")).contains(tap.toString(), "地点", "老吴");
        wu.says("去不了");
        hears(auntLi, "不用等了");
    }

    @Test
    void theReportCountsNeighbourlyWorkAndNamesNobody() throws Exception {
        TestResident auntLi = livingAt("7号楼1单元101");
        announces("EVENT", "便民服务日", "slots=理发 3\n磨刀 5");
        hears(auntLi, "便民服务日");
        auntLi.says("我和老伴两个人都要理发");
        auntLi.says("签到");
        sends(announces("COLLECTION", "冬衣回收"), "/items", "in=12", "out=5");
        sends(announces("EVENT", "讲座"), "/cancel", "reason=下雪");
        String duty = announces("DUTY", "门岗");
        sends(duty, "/sign-ups", "name=老孙");
        sends(duty, "/shifts", "name=老孙");
        TestResident wu = volunteer("6号楼1单元101", "老吴", "修水管");
        takenBy(wu, livingAt("6号楼2单元501"));
        wu.says("修好了，用了一个半小时");
        clock.goOn(Duration.ofDays(3));

        String[] told = {"便民服务日", "冬衣回收", "门岗", "1 位志愿者承担服务 1 次", "1.5 小时"};
        assertThat(page("/inbox/figures/week?of=" + today()).text())
                .contains(told)
                .contains("日 2 2", "冬衣回收 0 12 5", "门岗 1 1 0")
                .doesNotContain("讲座", "老吴", "老孙");
        assertThat(wordText("/inbox/figures/week.docx?of=" + today())).contains(told);
        assertThat(page("/inbox/figures/week?of=" + today().minusWeeks(1)).text())
                .doesNotContain("便民服务日", "冬衣回收", "门岗");
    }

    private String wordText(String path) throws Exception {
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(clerk.download(path)))) {
            while (!zip.getNextEntry().getName().equals("word/document.xml")) {
                zip.closeEntry();
            }
            return Jsoup.parse(new String(zip.readAllBytes(), StandardCharsets.UTF_8))
                    .text();
        }
    }
}
