package org.bandeng.conversation.reply;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.bandeng.conversation.reply.CombinedReply.Occasion;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.Template;
import org.bandeng.notification.HeldMessage;
import org.junit.jupiter.api.Test;

class CombinedReplyTest {

    private static final NotificationTexts TEXTS = new NotificationTexts(
            Map.of("held-more", new Template("还有{count}条"), "held-more-after-answer", new Template("后面还有{count}条")));

    private static final HeldMessage NEWS = new HeldMessage(1, "已接单", false, false, false, false);
    private static final HeldMessage SURVEY = new HeldMessage(2, "请评价", true, false, false, false);
    private static final HeldMessage ALARM = new HeldMessage(3, "着火了", true, false, true, false);
    private static final HeldMessage LONG = new HeldMessage(4, "长".repeat(650), false, false, false, false);

    @Test
    void asksOnlyOneQuestion() {
        assertThat(text("不客气", Occasion.FREE, NEWS, SURVEY, SURVEY)).isEqualTo("不客气|已接单|请评价|后面还有1条");
    }

    @Test
    void aClerksWordsComeAtOnceAndWithoutAQuestion() {
        HeldMessage question = new HeldMessage(5, "您出来了吗", false, false, false, true);

        assertThat(text("", Occasion.FREE, question, SURVEY)).isEqualTo("您出来了吗|还有1条");
        assertThat(text("快打 119", Occasion.EMERGENCY, question)).isEqualTo("快打 119|您出来了吗");
    }

    @Test
    void theBotsOwnQuestionStaysLast() {
        assertThat(text("在哪里？", Occasion.QUESTION, SURVEY, NEWS)).isEqualTo("已接单|在哪里？");
    }

    @Test
    void onlyAnAlarmInterruptsAConfirmation() {
        assertThat(text("要撤回吗？", Occasion.CONFIRMATION, NEWS)).isEqualTo("要撤回吗？");
        assertThat(text("要撤回吗？", Occasion.CONFIRMATION, ALARM, NEWS)).isEqualTo("要撤回吗？|着火了");
    }

    @Test
    void adviceInAnEmergencyComesFirst() {
        assertThat(text("快打 119", Occasion.EMERGENCY, NEWS, SURVEY)).isEqualTo("快打 119|已接单");
    }

    @Test
    void aLongMessageWaitsForAReplyOfItsOwn() {
        assertThat(text("不客气", Occasion.FREE, LONG, NEWS)).isEqualTo("不客气|还有2条");
        assertThat(text("", Occasion.FREE, LONG, NEWS)).isEqualTo(LONG.text() + "|还有1条");
    }

    private static String text(String own, Occasion occasion, HeldMessage... held) {
        return CombinedReply.of(own, occasion, List.of(held)).text(TEXTS).replace("\n\n", "|");
    }
}
