package org.bandeng.dialog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.dialog.ReplyPart.Kind.ADVICE;
import static org.bandeng.dialog.ReplyPart.Kind.ANSWER;
import static org.bandeng.dialog.ReplyPart.Kind.DANGER;
import static org.bandeng.dialog.ReplyPart.Kind.HINT;
import static org.bandeng.dialog.ReplyPart.Kind.LEAD_IN;
import static org.bandeng.dialog.ReplyPart.Kind.LINKS;
import static org.bandeng.dialog.ReplyPart.Kind.PROMISE;
import static org.bandeng.dialog.ReplyPart.Kind.QUESTION;
import static org.bandeng.dialog.ReplyPart.Kind.RECEIPT;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplyComposerTest {

    private static final NotificationTexts TEXTS = new NotificationTexts(Map.of(
            "same-ticket", new Template("这一单"),
            "same-office", new Template("他们"),
            "promises", new Template("有进展我告诉您/有进展我给您留言"),
            "promise-on-request", new Template("请回复“消息”。"),
            "promise-for-two-days", new Template("两天后请来问。")));

    private static final String REGISTERED = "登记好了，编号 {ticket.number}（{ticket.title}）。{ticket.office}明天接单。";

    @Test
    void partsStandInTheOrderOfTheirKinds() {
        assertThat(reply(
                        QUESTION.of("在哪里？"),
                        ADVICE.of("绕开走。"),
                        RECEIPT.of("记下了。"),
                        ANSWER.of("不收钱。"),
                        DANGER.of("快打 119。")))
                .isEqualTo("快打 119。\n不收钱。\n记下了。\n绕开走。\n在哪里？");
    }

    @Test
    void onlyTheLastQuestionIsAsked() {
        assertThat(reply(LEAD_IN.of("先说灯。"), QUESTION.of("电话多少？"), LEAD_IN.of("再说门。"), QUESTION.of("哪个门？")))
                .isEqualTo("再说门。\n哪个门？");
    }

    @Test
    void aLeadInNeedsItsQuestion() {
        assertThat(reply(LEAD_IN.of("一件一件来。"), RECEIPT.of("都记下了。"))).isEqualTo("都记下了。");
    }

    @Test
    void numberAndOfficeStandOnce() {
        assertThat(reply(
                        lamp(RECEIPT, "记到编号 {ticket.number}（{ticket.title}）上了，{ticket.office}看得到。"),
                        lamp(ANSWER, "编号 {ticket.number}（{ticket.title}）由{ticket.office}负责。")))
                .isEqualTo("编号 1013（照明）由物业负责。\n记到这一单上了，他们看得到。");
    }

    @Test
    void aStatusLineRepeatsNeither() {
        assertThat(reply(lamp(RECEIPT, "编号 {ticket.number} 催了{ticket.office}。{ticket.line}。")))
                .isEqualTo("编号 1013 催了物业。照明已派单，明天接单。");
    }

    @Test
    void aStatusEndsWithAFullStop() {
        assertThat(reply(lamp(ANSWER, "{ticket.line}"))).isEqualTo("编号 1013，照明已派单，物业明天接单。");
    }

    @Test
    void noBareOkIsLeftOfARepeatedReceipt() {
        assertThat(reply(
                        lamp(ANSWER, "已经记到编号 {ticket.number} 上，请工作人员答复您。"),
                        lamp(RECEIPT, "好的，已经记到编号 {ticket.number}。")))
                .isEqualTo("已经记到编号 1013 上，请工作人员答复您。");
    }

    @Test
    void aNumberIsRepeatedBesideAnotherTicket() {
        assertThat(reply(
                        lamp(ANSWER, "编号 {ticket.number} 在{ticket.office}。"),
                        about("1021", "噪音", "居委会", ANSWER, "编号 {ticket.number} 在{ticket.office}。"),
                        lamp(RECEIPT, "编号 {ticket.number} 催了{ticket.office}。")))
                .endsWith("编号 1013 催了物业。");
    }

    @Test
    void ticketsOfOneOfficeShareOneSentence() {
        assertThat(reply(
                        lamp(RECEIPT, REGISTERED),
                        PROMISE.of("有进展我告诉您。"),
                        about("1021", "停车", "物业", RECEIPT, REGISTERED),
                        PROMISE.of("有进展我告诉您。"),
                        about("1039", "绿化", "物业", RECEIPT, REGISTERED)))
                .isEqualTo("登记好了，编号 1013（照明）、编号 1021（停车）、编号 1039（绿化）。物业明天接单，有进展我告诉您。");
    }

    @Test
    void eachTicketKeepsItsOwnOffice() {
        assertThat(reply(
                        lamp(RECEIPT, REGISTERED),
                        about("1021", "噪音", "居委会", RECEIPT, REGISTERED),
                        about("1039", "绿化", "物业", RECEIPT, REGISTERED)))
                .isEqualTo("登记好了，编号 1013（照明）。物业明天接单。\n编号 1021（噪音）。居委会明天接单。\n编号 1039（绿化）。物业明天接单。");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    我把您的问题记上了，请他们答复。 | 费用我说不准，您的问题记上了，请他们答复。 | 费用我说不准。
                    您的问题记上了。                 | 费用我说不准。我把您的问题记上了。         | 费用我说不准。
                    还没有撤回来。                   | 撤回来。                                   | 撤回来。
                    3点上门来。                      | 13点上门来。                               | 13点上门来。
                    """)
    void aClauseIsDroppedOnlyIfItAddsNothing(String first, String second, String left) {
        assertThat(reply(lamp(ANSWER, first), lamp(ANSWER, second))).isEqualTo(first + "\n" + left);
    }

    @Test
    void adviceIsNeverCutInHalf() {
        assertThat(reply(lamp(ADVICE, "冒烟了，马上打 119。"), lamp(ADVICE, "有人被困，马上打 119。")))
                .endsWith("有人被困，马上打 119。");
    }

    @Test
    void aLongReplyLosesHintsAndNothingElse() {
        String answer = "答".repeat(ReplyComposer.ORDINARY_LENGTH) + "。";

        assertThat(reply(ANSWER.of(answer), HINT.of("可以发照片。"), ADVICE.of("绕开走。")))
                .isEqualTo(answer + "\n绕开走。");
    }

    @Test
    void linksDoNotCountTowardsTheLength() {
        String receipt = "<a href=\"https://example.org/" + "x".repeat(200) + "\">看进度</a>记下了。";

        assertThat(reply(LINKS.of("改".repeat(200)), RECEIPT.of(receipt), HINT.of("可以发照片。")))
                .contains("可以发照片");
    }

    @ParameterizedTest
    @CsvSource({"ANY_TIME, 记下了，有进展我告诉您。", "FOR_TWO_DAYS, 记下了，有进展我告诉您。/两天后请来问。", "NEVER, 记下了，有进展我给您留言。/请回复“消息”。"})
    void aPromiseFitsTheAccountInOldScriptsToo(PushRights rights, String lines) {
        assertThat(reply(rights, RECEIPT.of("记下了。"), PROMISE.of("有进展我告诉您。")))
                .isEqualTo(reply(rights, RECEIPT.of("记下了，有进展我告诉您。")))
                .isEqualTo(lines.replace('/', '\n'));
    }

    @Test
    void aPromiseWithoutAnotherWordingIsNotMade() {
        assertThat(reply(PushRights.NEVER, RECEIPT.of("记下了。"), PROMISE.of("修好了我叫您。")))
                .isEqualTo("记下了。\n请回复“消息”。");
    }

    @Test
    void aResidentsWordsAreNeverReworded() {
        ReplyPart quoting =
                new ReplyPart(RECEIPT, new Template("您说：{words}"), Map.of("words", "有进展我告诉您 {ticket.office}"));

        assertThat(reply(PushRights.NEVER, quoting)).startsWith("您说：有进展我告诉您 {ticket.office}");
    }

    private static ReplyPart lamp(ReplyPart.Kind kind, String wording) {
        return about("1013", "照明", "物业", kind, wording);
    }

    private static ReplyPart about(String number, String title, String office, ReplyPart.Kind kind, String wording) {
        String line = "编号 %s，%s已派单，%s明天接单".formatted(number, title, office);
        return new ReplyPart(
                kind,
                new Template(wording),
                Map.of("ticket.number", number, "ticket.title", title, "ticket.office", office, "ticket.line", line));
    }

    private static String reply(ReplyPart... parts) {
        return reply(PushRights.ANY_TIME, parts);
    }

    private static String reply(PushRights rights, ReplyPart... parts) {
        return ReplyComposer.join(new ReplyComposer(TEXTS, rights).compose(List.of(parts)));
    }
}
