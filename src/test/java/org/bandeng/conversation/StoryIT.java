package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalDateTime;
import java.util.List;
import org.bandeng.TownStories;
import org.bandeng.community.AreaRoleRepository;
import org.bandeng.support.ResidentTickets;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A report and what its writer goes on to say are one ticket, in their own words. */
@Tag(Tags.SLOW)
class StoryIT extends TownStories {

    private static final List<String> COMPLAINT = List.of(
            "3号楼2单元门口的垃圾长期没人清理。", "去年夏天就找过管家，他当时答应得好好的，后来就再也没有了消息。", "难道我们每年交的钱就换来这样的环境吗？", "请你们抓紧派人来处理，给全体住户一个交代。");

    private final TestResident auntLi = TestResident.of(program);

    @Test
    void aStoryIsTheSameWholeOrInPieces() {
        TestResident zhou = TestResident.of(program);
        String whole = String.join("", COMPLAINT).replace("3号楼", "5号楼");

        List<String> replies = COMPLAINT.stream().map(auntLi::says).toList();

        assertThat(zhou.says(whole)).containsOnlyOnce("编号");
        assertThat(replies.subList(1, 3))
                .allSatisfy(reply -> assertThat(reply).contains("记").hasSizeLessThan(30));
        assertThat(tickets(auntLi).each("summary")).containsExactly(String.join("；", COMPLAINT));
        assertThat(tickets(zhou).each("summary")).containsExactly(whole);
        assertThat(tickets(zhou).each("category || priority"))
                .isEqualTo(tickets(auntLi).each("category || priority"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"是声控的那种，麻烦快点来", "是声控的那种，修这个要钱吗", "是声控的那种，今天就得来修", "我把梯子和新灯泡都放在门口了，你们什么时候能来"})
    void aCommandTakesNoWordsOutOfTheText(String piece) {
        auntLi.reports("3号楼2单元楼道灯坏了");
        auntLi.says(piece);

        assertThat(tickets(auntLi).each("summary")).containsExactly("3号楼2单元楼道灯坏了；" + piece);
    }

    @Test
    void aStoryGoesOnPastTheQuestionAboutDanger() {
        auntLi.reports("7号楼1单元楼道堆了好多纸箱");
        assertThat(auntLi.says("万一着火了跑都跑不掉")).contains("有没有人有危险");
        auntLi.says("就是三楼老太太捡的");

        assertThat(tickets(auntLi).each("summary")).containsExactly("7号楼1单元楼道堆了好多纸箱；万一着火了跑都跑不掉；就是三楼老太太捡的");
    }

    @Test
    void aClosingFormulaIsPartOfTheStory() {
        List<String> pieces = List.of(COMPLAINT.get(0), COMPLAINT.get(1), "盼复，谢谢。");
        pieces.forEach(auntLi::says);

        assertThat(tickets(auntLi).each("summary")).containsExactly(String.join("；", pieces));
    }

    @Test
    void aLongStoryLosesNothing() {
        String history = COMPLAINT.get(1).repeat(15);
        List.of(COMPLAINT.get(0), history, COMPLAINT.get(2)).forEach(auntLi::says);

        assertThat(tickets(auntLi).each("summary"))
                .containsExactly(String.join("；", COMPLAINT.get(0), history, COMPLAINT.get(2)));
    }

    @Test
    void aBoughtBulbIsNoRepair() {
        auntLi.reports("3号楼2单元楼道灯坏了");

        assertThat(auntLi.says("灯泡我自己买好了")).contains("记到编号").doesNotContain("？");
    }

    @Test
    void unsureWordsWaitForStaffWhileTheBotGoesOn() throws Exception {
        TicketNumber lamp = auntLi.reports("3号楼2单元楼道灯坏了");
        auntLi.says("是声控的");
        assertThat(page("/inbox").select("#entries").text()).doesNotContain("等待人工", "留言");

        assertThat(auntLi.says("哈哈，那部电影太好看了")).contains("转给工作人员");

        assertThat(page("/inbox").select("#entries").text()).contains("留言", "那部电影");
        assertThat(auntLi.says("查进度")).contains("编号 " + lamp);
    }

    @Test
    void unsureWordsWaitUntilTheTicketIsResolved() throws Exception {
        TicketNumber lamp = auntLi.reports("3号楼2单元楼道灯坏了");
        aMomentPasses();
        assertThat(auntLi.says("哈哈，那部电影太好看了")).contains("转给工作人员");

        wangFang.does(TicketAction.ACCEPT, lamp, "");
        wangFang.does(TicketAction.RESOLVE, lamp, "换了灯泡");
        assertThat(page("/inbox").select("#entries").text()).doesNotContain("等待人工", "留言");
    }

    @ParameterizedTest
    @CsvSource({"我妈八十三了，高龄补贴这个季度咋没到账, other", "老伴的残疾补助两个月没发了是怎么回事, other", "物业强制收取高价电费, property-mgmt"})
    void whatHasGoneWrongGetsATicket(String words, String category) {
        assertThat(auntLi.says(words)).contains("登记好了").doesNotContain("依据");
        assertThat(tickets(auntLi).each("category")).containsExactly(category);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void laterPiecesReplaceAnUnsureCategoryUntilStaffAct(boolean touched) {
        TicketNumber number = auntLi.reports("3号楼2单元一楼新开的那家店严重影响居民生活");
        Object first = tickets(auntLi).each("category").get(0);
        if (touched) {
            wangFang.does(TicketAction.TAG, number, "");
        }

        auntLi.says("他们每天晚上音响开得震天响，噪音一直持续到后半夜，整栋楼的人都被吵得睡不着觉");
        auntLi.says("我们上门说过好几回，请他们把音量调小一点，可是第二天噪音照旧，还是那么吵");

        assertThat(first).isNotEqualTo("noise");
        assertThat(tickets(auntLi).each("category")).containsExactly(touched ? first : "noise");
    }

    @Test
    void personalBusinessStaysOutOfTheText() {
        auntLi.reports("3号楼2单元楼道灯坏了");
        auntLi.says("我家里有点私事想找人工客服单独聊一下可以吗");

        assertThat(tickets(auntLi).each("summary")).containsExactly("3号楼2单元楼道灯坏了");
    }

    @Test
    void aConfidentialTicketKeepsItsCategory() {
        assertThat(auntLi.says("3号楼2单元501那家人太过分了")).contains("不会告诉对方");
        auntLi.says("纸箱子和垃圾袋天天就那么堆着，臭得要命，苍蝇到处飞，说了好几次也不清理");
        auntLi.says("垃圾都发臭了也不扔，汤水流得到处都是，保洁也不来打扫，卫生实在是太差了");

        assertThat(tickets(auntLi).each("category")).containsExactly("neighbour-dispute");
    }

    @ParameterizedTest
    @ValueSource(strings = {"老伴在公园遛弯，家里暖气不热", "孩子在学校门口等我，家里水管漏水了"})
    void aSpotInPassingIsNotThePlace(String words) {
        assertThat(livingAt("4号楼1单元302").says(words)).contains("登记好了", "4号楼1单元302");
    }

    @Test
    void noHintAsksForAPhotoThatHasCome() {
        auntLi.sendsPicture("lamp");

        assertThat(auntLi.says("3号楼2单元楼道灯坏了")).contains("登记好了").doesNotContain("有照片");
        assertThat(TestResident.of(program).says("5号楼2单元楼道灯坏了")).contains("有照片");
    }

    @Test
    void aSecondMatterHasTheSamePlace() {
        auntLi.reports("3号楼2单元楼道灯坏了");

        assertThat(auntLi.says("另外，有人遛狗不牵绳")).contains("登记好了", "3号楼2单元", "改地点");
    }

    @Test
    void aBareOtherMatterKeepsThePlace() {
        auntLi.reports("5号楼1单元楼道灯坏了");
        auntLi.says("另一件事");

        assertThat(auntLi.says("单元门禁坏了")).contains("（门禁，", "5号楼1单元", "改地点");
    }

    @Test
    void aFaultAtTheEndOfALetterIsRegistered() {
        String letter = "你们到底是怎么办事的，说了多少回了，每次都是推来推去，真是太让人失望了。".repeat(9) + "11号楼4单元门口下水道堵了往外冒脏水。";

        assertThat(auntLi.says(letter)).contains("登记好了", "11号楼4单元");
        assertThat(tickets(auntLi).each("summary")).containsExactly(letter);
    }

    @Test
    void theOtherMatterIsOfferedOnce() {
        auntLi.reports("3号楼2单元楼道灯坏了");

        assertThat(auntLi.says("有人在草坪上遛狗从来不牵绳子，那么大的狗见了人就扑，狗屎拉得到处都是")).contains("另一件事");
        assertThat(auntLi.says("垃圾桶满了好几天都没有人来清运，垃圾袋堆了一地，苍蝇到处飞，臭得不敢开窗")).doesNotContain("另一件事");
        assertThat(auntLi.says("另一件事")).contains("（垃圾桶，", "3号楼2单元", "改地点");
    }

    @Test
    void aReplyIsAboutTheQuotedReceipt() {
        TicketNumber lamp = auntLi.reports("3号楼2单元楼道灯坏了");
        auntLi.reports("5号楼1单元电梯有异响");

        assertThat(auntLi.says("「幸福里社区：登记好了，编号 " + lamp + "（照明报修）。」\n- - - - - - - - - - - - - - -\n这个不用修了"))
                .contains("编号 " + lamp, "撤回");
        auntLi.says("是");

        assertThat(tickets(auntLi).each("status")).containsExactly("withdrawn", "dispatched");
    }

    @Test
    void nobodyIsPromisedBeforeADayOff() {
        program.rows("update post set duty = 'mon-fri 9:00-17:00'");
        program.bean(AreaRoleRepository.class).invalidateCache();
        clock.goOn(Duration.between(LocalDateTime.now(clock), LocalDateTime.of(2026, 11, 28, 22, 30)));

        assertThat(auntLi.says("3号楼2单元电梯停了").lines().toList()).satisfies(lines -> {
            assertThat(lines.get(0)).contains("今天没人能接单", "着急请直接联系物业");
            assertThat(lines.get(1)).contains("最晚后天上午接单");
        });
        auntLi.reports("6号楼1单元楼道灯坏了");
        assertThat(auntLi.says("今天就要")).startsWith("今天没人能接单了，着急请直接联系物业").contains("已经加急");
    }

    private static ResidentTickets tickets(TestResident resident) {
        return new ResidentTickets(program, resident);
    }
}
