package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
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

/** Follows the README's tour word for word in a new sandbox, on a Sunday at 23:00. */
@Tag(Tags.BROWSER)
class ReadmeTourIT {

    private final Path data = PreparedData.directory();
    private final TestProgram program = TestProgram.startWithGuide(
            data,
            List.of(SundayNight.class),
            "--bandeng.admin.initial-password=",
            "--bandeng.dialogs.path=" + ShippedDialogs.copyInto(TestEnvironment.temporary()));
    private final Browser phone = Browser.open(Browser.PHONE);
    private final Browser desk = Browser.open(Browser.DESKTOP);
    private final Browser repairer = Browser.open(Browser.PHONE);

    /** What the test has typed and pressed, in order. */
    private final List<String> followed = new ArrayList<>();

    static class SundayNight {

        @Bean
        @Primary
        Clock sundayNight() {
            return TestTime.runningFrom(
                    OffsetDateTime.parse("2026-11-22T23:00+08:00").toInstant());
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
        assertThat(quotedIn("README.md", "## A five-minute tour")).isEqualTo(followed);
        assertThat(quotedIn("README.zh-CN.md", "## 五分钟走一圈")).isEqualTo(followed);
    }

    private String reportAndCorrect() {
        phone.go(program.address() + "/simulator").says(told("3号楼2单元楼道灯坏了"));
        String number = TestResident.numberIn(phone.awaitWords("#chat", "登记好了")).toString();
        phone.says(told("不是3号楼，是5号楼"));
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
        desk.find("#sandbox a[href='/inbox/setup']");
        desk.click("li[data-ticket='%s'] a".formatted(number));
        desk.press(told("接单"));
        phone.awaitWords("#chat", "已接单");
        desk.awaitWords(".panel-title", "已接单");
        desk.photograph("tour-inbox");
        desk.press(told("办结…"));
        desk.type("#resolve-note", told("换了灯泡"));
        desk.press(told("办结"));
        phone.awaitWords("#chat", "已办结：换了灯泡");
        phone.press(told("非常满意"));
        desk.awaitWords("#panel", "5 分");
    }

    private void linkTheRepairer() {
        desk.follow(told("设置"));
        desk.follow(told("员工"));
        desk.pressBeside(told("赵师傅"), told("邀请码"));
        String code = desk.awaitWords(".invitation", "绑定").replaceFirst("(?s).*绑定 ([^”]+).*", "$1");
        repairer.go(program.address() + "/simulator").says(told("绑定") + " " + code);
        repairer.awaitWords("#chat", "赵师傅，欢迎您");
        phone.says(told("东门的路灯不亮了"));
        assertThat(repairer.awaitWords("#chat", "派给您一单")).contains("东门的路灯不亮了");
    }

    private void rewordAQuestion() {
        desk.follow(told("设置"));
        desk.follow(told("脚本"));
        desk.follow(told("照明报修"));
        desk.awaitWords("#report", "没有错，可以发布");
        assertThat(desk.text("#report")).doesNotContain("不成立");
        desk.press(told("改一句话"));
        desk.fill("#reword textarea", told("灯在哪里？"));
        desk.press(told("写进草稿"));
        desk.press(told("发布"));
        desk.awaitWords("main", "已发布");
        phone.says(told("报修灯"));
        phone.awaitWords("#chat", "灯在哪里？");
        phone.says(told("1号楼1单元"));
        phone.awaitWords("#chat", "幸福里1号楼1单元");
    }

    private void proposeAndVote() {
        phone.says(told("我住3号楼2单元501"));
        phone.awaitWords("#chat", "幸福里3号楼2单元501");
        phone.says(told("我提议把空花廊改成充电桩"));
        phone.awaitWords("#chat", "提议");
        desk.follow(told("议事"));
        desk.follow("把空花廊改成充电桩");
        desk.press(told("问住户（问卷、表决）"));
        desk.fill("[name=options]", told("同意") + "\n" + told("反对"));
        desk.photograph("tour-topic");
        desk.press(told("发起议题"));
        phone.press("同意");
        phone.awaitWords("#chat", "您选的是：同意");
    }

    private String told(String words) {
        followed.add(words);
        return words;
    }

    /** Returns the Chinese in the tour's code spans. */
    private static List<String> quotedIn(String readme, String heading) throws IOException {
        String tour = Files.readString(Path.of(readme)).split(heading, 2)[1].split("\n## ", 2)[0];
        return Pattern.compile("`([^`]*)`")
                .matcher(tour)
                .results()
                .map(span -> span.group(1))
                .filter(words -> words.matches(".*\\p{IsHan}.*"))
                .toList();
    }
}
