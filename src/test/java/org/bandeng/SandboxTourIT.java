package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.List;
import org.bandeng.data.RewindableClock;
import org.bandeng.support.Browser;
import org.bandeng.support.PreparedData;
import org.bandeng.support.ShippedDialogs;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.support.TestTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

/** Corrects a report, links a phone by its code, rewords a script and opens a poll in a new sandbox, on a Sunday at 23:00. */
@Tag(Tags.BROWSER)
class SandboxTourIT {

    private final Path data = PreparedData.directory();
    private final TestProgram program = TestProgram.startWithGuide(
            data,
            List.of(SundayNight.class),
            "--bandeng.admin.initial-password=",
            "--bandeng.dialogs.path=" + ShippedDialogs.copyInto(TestEnvironment.temporary()));
    private final Browser phone = Browser.open(Browser.PHONE);
    private final Browser desk = Browser.open(Browser.DESKTOP);
    private final Browser repairer = Browser.open(Browser.PHONE);

    static class SundayNight {

        @Bean
        @Primary
        RewindableClock sundayNight() {
            return new RewindableClock(TestTime.runningFrom(
                    OffsetDateTime.parse("2026-11-22T23:00+08:00").toInstant()));
        }
    }

    @AfterEach
    void stop() {
        List.of(phone, desk, repairer).forEach(Browser::close);
        program.close();
    }

    @Test
    void theTourWorksOnASundayNight() throws IOException {
        String number = reportAndCorrect();
        acceptResolveAndRate(number);
        linkTheRepairer();
        rewordAQuestion();
        proposeAndVote();

        assertThat(desk.complaints()).isEmpty();
    }

    private String reportAndCorrect() {
        phone.go(program.address() + "/simulator").says("3号楼2单元楼道灯坏了");
        String number = TestResident.numberIn(phone.awaitWords("#chat", "登记好了")).toString();
        phone.says("不是3号楼，是5号楼");
        phone.awaitWords("#chat", "幸福里5号楼2单元");
        assertThat(phone.text("body")).doesNotContain("place =", "%");
        phone.photograph("tour-simulator-phone");
        phone.resize(Browser.DESKTOP).photograph("tour-simulator-desktop");
        phone.resize(Browser.PHONE);
        return number;
    }

    private void acceptResolveAndRate(String number) throws IOException {
        desk.go(program.address() + "/inbox");
        desk.fill("#username", "admin");
        desk.fill("#password", Files.readString(data.resolve("first-password")));
        desk.press("登录");
        desk.click("#sandbox summary");
        desk.find("#sandbox a[href='/inbox/setup']");
        desk.click("#sandbox summary");
        desk.click("li[data-ticket='%s'] a".formatted(number));
        desk.press("接单");
        phone.awaitWords("#chat", "已接单");
        desk.awaitWords(".panel-title", "已接单");
        desk.photograph("tour-inbox");
        desk.click("#more-resolve > summary");
        desk.type("#resolve-note", "换了灯泡");
        desk.press("办结");
        phone.awaitWords("#chat", "已办结：换了灯泡");
        phone.press("非常满意");
        desk.awaitWords("#panel", "5 分");
    }

    private void linkTheRepairer() {
        desk.follow("设置");
        desk.follow("员工");
        desk.pressBeside("赵师傅", "邀请码");
        String code = desk.awaitWords(".invitation", "绑定").replaceFirst("(?s).*绑定 ([^”]+).*", "$1");
        repairer.go(program.address() + "/simulator").says("绑定" + " " + code);
        repairer.awaitWords("#chat", "赵师傅，欢迎您");
        phone.says("东门的路灯不亮了");
        assertThat(repairer.awaitWords("#chat", "派给您一单")).contains("东门的路灯不亮了");
    }

    private void rewordAQuestion() {
        desk.follow("设置");
        desk.follow("脚本");
        desk.follow("照明报修");
        desk.awaitWords("#report", "没有错，可以发布");
        assertThat(desk.text("#report")).doesNotContain("不成立");
        desk.fill("#lines textarea", "灯在哪里？");
        desk.press("发布");
        desk.awaitWords("main", "已发布");
        phone.says("报修灯");
        phone.awaitWords("#chat", "灯在哪里？");
        phone.says("1号楼1单元");
        phone.awaitWords("#chat", "幸福里1号楼1单元");
    }

    private void proposeAndVote() {
        phone.says("我住3号楼2单元501");
        phone.awaitWords("#chat", "幸福里3号楼2单元501");
        phone.says("我提议把空花廊改成充电桩");
        phone.awaitWords("#chat", "提议");
        desk.follow("议事");
        desk.follow("把空花廊改成充电桩");
        desk.press("问住户（问卷、表决）");
        desk.fill("[name=options]", "同意" + "\n" + "反对");
        desk.photograph("tour-topic");
        desk.press("发起议题");
        phone.press("同意");
        phone.awaitWords("#chat", "您选的是：同意");
    }
}
