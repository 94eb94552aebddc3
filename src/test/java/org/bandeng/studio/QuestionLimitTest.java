package org.bandeng.studio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.interpreter.ForcedReadings.RELEASE;

import java.util.Map;
import org.bandeng.conversation.state.DialogJson;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a resident gets in place of a third question. */
class QuestionLimitTest {

    private static final String DOUBTFUL = "西门烧烤摊天天冒烟没人管";

    private final ForcedConversation talk = new ForcedConversation(RELEASE, Map.of());

    @ParameterizedTest
    @ValueSource(strings = {"没有", "没拍", "没有照片", "不方便"})
    void noPhotoIsNoWithdrawal(String answer) {
        assertThat(says("有人把车停在消防通道上,我的车出不去")).contains("照片");

        assertThat(says(answer)).doesNotContain("不报了").contains("登记好了");
        assertThat(talk.opened()).singleElement().returns("有人把车停在消防通道上,我的车出不去", DialogAction.OpenTicket::summary);
    }

    @Test
    void anUnconfirmedCancellationRegistersTheReport() {
        says("路灯坏了");

        assertThat(says("不用了")).contains("不报了吗");
        assertThat(says("好的")).contains("不报了吗");
        assertThat(says("好的")).contains("登记好了").doesNotContain("？");
    }

    @Test
    void twoQuestionsDoNotTakeTurns() {
        assertThat(says("路灯坏了", "不用了", "不是", "不用了")).contains("不报了吗");

        assertThat(says("不是")).contains("登记好了");
    }

    @Test
    void anUnconfirmedWithdrawalLeavesTheTicket() {
        assertThat(says("3号楼2单元楼道灯坏了", "不用派人来了", "好的")).contains("要撤回");

        assertThat(says("好的")).contains("先不改");
        assertThat(talk.done).isEmpty();
    }

    @Test
    void anUnconfirmedDenialLeavesTheAlarm() {
        assertThat(says("3号楼2单元着火了", "搞错了，是蒸馒头的水汽", "好的")).contains("有没有人有危险");

        assertThat(says("好的")).contains("119", "还按紧急情况办").doesNotContain("？");
        assertThat(talk.done).isEmpty();
    }

    @Test
    void picturesLeaveTheQuestionOpen() {
        says("路灯坏了");
        talk.offline.handle(new Input.Picture("7"), talk.nextTurn());

        assertThat(talk.offline.handle(new Input.Picture("8"), talk.nextTurn()).reply())
                .isEqualTo("照片收到了。");
        assertThat(says("3号楼2单元")).contains("登记好了", "3号楼2单元");
    }

    @Test
    void aReminderAsksNoThirdTime() {
        says("路灯坏了", "帮助");

        assertThat(talk.offline
                        .handle(new Input.Silence(false), talk.nextTurn())
                        .reply())
                .startsWith("登记好了");
    }

    @Test
    void aStateWithoutCountsGoesOn() {
        says("路灯坏了");
        String stored = DialogJson.write(talk.offline.state()).replaceFirst("\"asked\":\\[[^]]+],", "");
        talk.offline.setState(DialogJson.read(stored, StoredConversation.class));

        assertThat(talk.offline.state().asked()).isEmpty();
        assertThat(says("3号楼2单元")).contains("登记好了");
    }

    @ParameterizedTest
    @ValueSource(strings = {"好的", "嗯", "谢谢", "3号楼2单元", "不知道", "我去看看", "快点来"})
    void anAcknowledgementNeitherAffirmsNorDeniesDanger(String answer) {
        says(DOUBTFUL);

        assertThat(says(answer)).doesNotContain("没有危险就好");
        assertThat(talk.opened()).noneMatch(DialogAction.OpenTicket::urgent);
    }

    @ParameterizedTest
    @ValueSource(strings = {"是", "有", "嗯 有人", "有个老人在里面", "着火了"})
    void aYesOrANewSignRaisesTheAlarm(String answer) {
        says(DOUBTFUL, answer);

        assertThat(talk.opened()).singleElement().matches(DialogAction.OpenTicket::urgent);
    }

    @Test
    void theUnansweredDangerQuestionEndsWithTheNumber() {
        assertThat(says(DOUBTFUL, "好的", "嗯")).contains("119", "救命").doesNotContain("？");
    }

    @ParameterizedTest
    @ValueSource(strings = {"救命", "是"})
    void aLateYesRaisesTheAlarmForTheFirstWords(String answer) {
        says(DOUBTFUL, "好的", "嗯", answer);

        assertThat(talk.opened())
                .anyMatch(ticket -> ticket.urgent() && ticket.summary().contains(DOUBTFUL));
    }

    /** Returns the reply to the last message. */
    private String says(String... messages) {
        String reply = "";
        for (String message : messages) {
            reply = talk.say(message).reply();
        }
        return reply;
    }
}
