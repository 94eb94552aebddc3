package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.Map;
import org.bandeng.publishing.DialogPublisher;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.support.Clerk;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The bot learns from a clerk's correction until the clerk withdraws it. */
@Tag(Tags.SLOW)
class LearningIT {

    private final TestProgram program = TestEnvironment.program();
    private final FakeWeChat weChat = TestEnvironment.weChat();
    private final TestResident auntLi = TestResident.of(program);
    private final Clerk clerk = new Clerk(program);

    @BeforeEach
    void aClerkIsAtHerDesk() throws Exception {
        weChat.works();
        clerk.logIn("admin", Staff.PASSWORD);
    }

    @AfterEach
    void allIsForgotten() throws Exception {
        clerk.withdrawsCorrections();
    }

    @Test
    void wordsThatWereMisunderstoodAreUnderstoodTheNextTime() throws Exception {
        TicketNumber number = reportsWhatIsNotUnderstood("3号楼2单元那头老黄牛又歇菜了，我叫李桂芳13800138000", "other");

        correct(number, "category", Map.of("category", "elevator"));

        assertThat(page("/inbox/tickets/" + number).select(".panel-what").text())
                .contains("电梯");
        assertThat(page("/inbox/tickets/" + number).select(".history").text()).contains("改类别", "→");
        awaitCategory("老黄牛又歇菜三天", true);
        assertThat(TestResident.of(program).says("6号楼2单元老黄牛又歇菜三天")).contains("电梯");

        Document corrections = page("/inbox/corrections");
        assertThat(corrections.select(".correction-words").first().text())
                .as("who said it is nobody's business")
                .contains("老黄牛又歇菜了")
                .doesNotContain("李桂芳", "13800138000");
        clerk.submit(
                corrections, corrections.selectFirst("form[action$=/withdraw]").attr("action"), Map.of());
        awaitCategory("老黄牛又歇菜三天", false);
        assertThat(page("/inbox/corrections").select(".correction-withdrawn").text())
                .contains("已撤回");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
    我妈的高龄津贴三个月没到账了, policy-question, 5号楼1单元502，我妈的高龄津贴三个月没到账了
    我妈的高龄津贴三个月没到账了, other, 我是幸福里6号楼的，我妈的高龄津贴三个月没到账了
    3号楼2单元门禁坏了, facilities, 6号楼1单元门禁又坏了
    装修押金什么时候能退？, property-mgmt, 请问装修押金什么时候能退
    """)
    void aCorrectionBeatsKeywordsAndGuesses(String corrected, String category, String next) throws Exception {
        correct(reportsWhatIsNotUnderstood(corrected, "praise"), "category", Map.of("category", category));
        program.bean(DialogPublisher.class).learn().block();

        assertThat(categoryOf(next)).isEqualTo(category);
        assertThat(categoryOf("1号楼3单元楼道灯坏了")).isEqualTo("lighting");
    }

    private String categoryOf(String words) {
        TestResident resident = TestResident.of(program);
        String reply = resident.says(words);
        TicketNumber number = TestResident.numberIn(reply.contains("编号") ? reply : resident.says("6号楼1单元"));
        Staff.wangFang(program).does(TicketAction.WITHDRAW, number, "测试");
        return program.value("select category from ticket where number = " + number)
                .toString();
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void aNameForAPlaceIsKnownTheNextTime() throws Exception {
        TicketNumber number = auntLi.reports("3号楼2单元楼道灯坏了");

        correct(number, "place", Map.of("place", "幸福里5号楼1单元", "name", "老锅炉房"));

        assertThat(page("/inbox/tickets/" + number).select(".panel-place").text())
                .isEqualTo("幸福里5号楼1单元");
        weChat.awaitPush(auntLi.openId(), "地点改成了幸福里5号楼1单元");
        await().untilAsserted(() -> assertThat(TestResident.of(program).says("老锅炉房的楼道灯不亮了"))
                .contains("5号楼1单元")
                .doesNotContain("在哪里", "几号楼"));
    }

    @Test
    void anInvalidCorrectionIsRefusedAndChangesNothing() throws Exception {
        TicketNumber number = auntLi.reports("3号楼2单元楼道灯坏了");

        correct(number, "place", Map.of("place", "幸福里5号楼1单元", "name", "东门"), "problem=name");
        correct(number, "place", Map.of("place", "幸福里5号楼1单元", "name", "3号公寓"), "problem=name");
        correct(number, "place", Map.of("place", "幸福里5号楼1单元", "name", "单元门"), "problem=name");
        correct(number, "place", Map.of("place", "月亮湾9号楼", "name", "月亮楼"), "problem=place");
        correct(number, "category", Map.of("category", "moonlight"), "problem=category");

        assertThat(page("/inbox/tickets/" + number).select(".panel-place").text())
                .isEqualTo("幸福里3号楼2单元");
    }

    @Test
    void aCorrectionFromAStalePageIsRefused() throws Exception {
        TicketNumber number = auntLi.reports("3号楼2单元楼道灯坏了");
        Document page = page("/inbox/tickets/" + number);
        Staff.wangFang(program).does(TicketAction.ACCEPT, number, "");

        assertThat(clerk.submit(page, "/inbox/tickets/%s/category".formatted(number), Map.of("category", "elevator"))
                        .headers()
                        .firstValue("location"))
                .hasValueSatisfying(location -> assertThat(location).contains("problem=changed"));
        assertThat(page("/inbox/corrections").select(".correction-words").eachText())
                .doesNotContain("3号楼2单元楼道灯坏了");
    }

    private TicketNumber reportsWhatIsNotUnderstood(String words, String category) {
        auntLi.says("你好");
        return Staff.wangFang(program).registersFor(auntLi.openId(), category, "3号楼2单元", words);
    }

    private void correct(TicketNumber number, String what, Map<String, String> right) throws Exception {
        correct(number, what, right, "/inbox/tickets/" + number);
    }

    private void correct(TicketNumber number, String what, Map<String, String> right, String then) throws Exception {
        String action = "/inbox/tickets/%s/%s".formatted(number, what);
        assertThat(clerk.submit(page("/inbox/tickets/" + number), action, right)
                        .headers()
                        .firstValue("location"))
                .hasValueSatisfying(location -> assertThat(location).endsWith(then));
    }

    private void awaitCategory(String words, boolean elevator) {
        await().until(() -> program.bean(PublishedDialogs.class)
                        .release()
                        .categoriesOf(words)
                        .get(0)
                        .equals("elevator")
                == elevator);
    }

    private Document page(String path) throws Exception {
        return Jsoup.parse(clerk.get(path).body());
    }
}
