package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.support.Browser;
import org.bandeng.support.PreparedData;
import org.bandeng.support.ShippedDialogs;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Dimension;

/** Follows the README's tour word for word in a new sandbox, on a Sunday at 23:00. */
@Tag(Tags.BROWSER)
class ReadmeTourIT {

    private final Path data = PreparedData.directory();
    private final TestProgram program = TestProgram.startWithGuide(
            data,
            List.of(SandboxTourIT.SundayNight.class),
            "--bandeng.admin.initial-password=",
            "--bandeng.dialogs.path=" + ShippedDialogs.copyInto(TestEnvironment.temporary()));
    private final Browser phone = Browser.open(Browser.DESKTOP);
    private final Browser desk = Browser.open(new Dimension(1366, 768));

    /** What the test has typed and pressed, in order. */
    private final List<String> followed = new ArrayList<>();

    @AfterEach
    void stop() {
        List.of(phone, desk).forEach(Browser::close);
        program.close();
    }

    @Test
    void theEnglishTourNeedsNoChinese() throws IOException {
        desk.prefer("en-US");
        phone.prefer("en-US").go(program.address() + "/simulator");
        tap("The light in building 3, unit 2 is broken", "Registered as ticket");
        tap("Repairer", "赵师傅");
        tap("Accept the job", "接单了，编号");
        tap("Done: repaired and tested", "办结了");
        tap("Resident", "How did we do?");
        tap("Any news?", "Any news?");
        phone.awaitWords("#chat > :last-child", "is resolved");
        tap("Very satisfied", "a score of 5");
        phone.photograph("readme-phone-en");

        openTheOwnTicket("README.md", "Log in", "The light in building 3, unit 2 is broken");
        loadTheSample("Inbox", "Load a sample month");
        assertReadableAtAGlance(
                program.value("select number from ticket where words like 'The light%'")
                        .toString(),
                "glance-en");
        desk.follow(told("The kitchen tap is dripping"));
        desk.awaitWords("#writes-english", "Writes English");
        desk.script("rows.scrollTop = 0");
        desk.photograph("readme-inbox-en");
        desk.resize(Browser.PHONE).photograph("readme-inbox-en-phone");
        desk.resize(Browser.DESKTOP);
        browse("Community", "Figures");
        desk.awaitWords("main", "Overdue now");

        assertThat(quotedIn("README.md", "## A five-minute tour"))
                .isEqualTo(followed)
                .noneMatch(words -> words.matches(".*\\p{IsHan}.*"));

        desk.follow("Monthly report");
        desk.awaitWords("body", "Invented sample");
        vote("Neighbour", "I live in building 3, unit 2, flat 302", "Show the open polls", "Vote for the first option");
    }

    @Test
    void theChineseTourTakesTheSameSteps() throws IOException {
        phone.go(program.address() + "/simulator");
        tap("3号楼2单元楼道灯坏了", "登记好了");
        String number = TestResident.numberIn(phone.text("#chat")).toString();
        tap("维修师傅", "赵师傅");
        phone.press(told("接单") + " " + number);
        phone.awaitWords("#chat", "接单了，编号");
        phone.press(told("办结") + " " + number + " 已经修好了，试过没问题");
        phone.awaitWords("#chat", "办结了");
        tap("居民", "办得怎么样");
        phone.says(told("查进度"));
        phone.awaitWords("#chat", "等您评价");
        tap("非常满意", "5 分");

        openTheOwnTicket("README.zh-CN.md", "登录", "3号楼2单元楼道灯坏了");
        loadTheSample("收件箱", "载入一个月的示例");
        assertReadableAtAGlance(number, "glance-zh");
        desk.follow("电梯按钮不灵，要按好几下");
        desk.awaitWords("#thread", "电梯维保");
        desk.script("rows.scrollTop = 0");
        desk.photograph("readme-inbox-zh");
        desk.resize(Browser.PHONE);
        for (String pane : List.of("conversation", "panel", "queue")) {
            desk.click("[data-set-pane=" + pane + "]");
            desk.photograph("readme-phone-" + pane);
        }
        desk.resize(Browser.DESKTOP);
        browse("议事", "数字");
        desk.follow(told("月报"));
        desk.awaitWords("body", "虚构示例");
        vote("邻居", "我住3号楼2单元302", "投票", "1");

        assertThat(quotedIn("README.zh-CN.md", "## 五分钟走一圈")).isEqualTo(followed);
    }

    /** Opens the tour's own ticket beside the sample's queue, on a small laptop. */
    private void assertReadableAtAGlance(String ticket, String picture) {
        desk.go(program.address() + "/inbox/tickets/" + ticket).find(".entry");
        desk.find("#alert-waiting");
        desk.photograph(picture);
        String inView = """
                const inView = (css, pane) => [...document.querySelectorAll(css)].filter(each => {
                  const box = each.getBoundingClientRect();
                  const frame = document.querySelector(pane).getBoundingClientRect();
                  return each.checkVisibility({ visibilityProperty: true }) && box.height > 1 && box.top >= frame.top && box.bottom <= frame.bottom;
                });
                """;
        String controls = inView
                + "return inView('a, button, summary, input, select, textarea', 'body').map(each => each.textContent.trim() || each.name)";

        assertThat((long) desk.script(inView + "return inView('.entry', '#rows').length"))
                .isGreaterThanOrEqualTo(8);
        assertThat((List<?>) desk.script(controls)).hasSizeLessThanOrEqualTo(50);
        assertThat((long) desk.script(inView + "return inView('#panel .btn-primary', 'body').length"))
                .isLessThanOrEqualTo(1);
        assertThat(
                        desk.script(
                                inView
                                        + "return inView('.said-resident', '#thread').includes([...document.querySelectorAll('.said-resident')].pop())"))
                .isEqualTo(true);
        assertThat(desk.find(".banners").getRect().height).isLessThan(32);

        desk.go(program.address() + "/inbox").click("[data-reason=LATE] a");
        desk.find("#panel .btn-primary");
        assertThat((List<?>) desk.script(controls)).hasSizeLessThanOrEqualTo(50);
        desk.hover("[data-reason=LATE]");
        desk.find("[data-reason=LATE] .entry-actions");
        desk.photograph(picture + "-late");
        desk.hover(".top-brand");
    }

    private void vote(String neighbour, String home, String polls, String option) {
        phone.press(told(neighbour));
        tap(home, "幸福里3号楼2单元302");
        tap(polls, "全部换新");
        tap(option, "您选的是：全部换新");
    }

    private void tap(String caption, String reply) {
        phone.press(told(caption));
        phone.awaitWords("#chat", reply);
    }

    private void openTheOwnTicket(String readme, String logIn, String report) throws IOException {
        Matcher path = Pattern.compile("/inbox/tickets/[0-9]+").matcher(Files.readString(Path.of(readme)));
        assertThat(path.find()).isTrue();
        desk.go(program.address() + path.group());
        desk.fill("#username", told("admin"));
        desk.fill("#password", Files.readString(data.resolve("first-password")));
        desk.press(logIn);
        desk.awaitWords("#thread", report);
        desk.photograph("own-ticket-" + readme);
    }

    private void loadTheSample(String inbox, String load) {
        desk.follow(told(inbox));
        assertThat(desk.find("#sample-offer button").getRect().x).isBetween(683, 1000);
        desk.photograph("empty-inbox");
        desk.press(told(load));
        desk.find("progress");
        await().atMost(Duration.ofMinutes(3)).until(() -> !desk.address().contains("/sample"));
    }

    private void browse(String topics, String figures) {
        desk.follow(told(topics));
        desk.awaitWords("main", "充电桩要不要换新");
        desk.follow(told(figures));
        assertThat(desk.complaints()).isEmpty();
    }

    private String told(String words) {
        followed.add(words);
        return words;
    }

    /** Returns the tour's code spans without the addresses. */
    private static List<String> quotedIn(String readme, String heading) throws IOException {
        String tour = Files.readString(Path.of(readme)).split(heading, 2)[1].split("\n## ", 2)[0];
        return Pattern.compile("`([^`]*)`")
                .matcher(tour)
                .results()
                .map(span -> span.group(1))
                .filter(words -> !words.contains("/"))
                .toList();
    }
}
