package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.Optional;
import org.bandeng.TownStories;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketVisibility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Only a person ends a resident's wait for staff. */
@Tag(Tags.SLOW)
class WaitsIT extends TownStories {

    private static final Duration WEEKEND = Duration.ofDays(3);

    private final TestResident auntLi = TestResident.of(program);

    @ParameterizedTest
    @ValueSource(strings = {"查进度", "你好", "谢谢", "转人工", "机器人", "我心里好害怕", "3号楼2单元楼道灯坏了"})
    void aRequestKeepsItsWaitingTime(String later) {
        auntLi.says("转人工");
        Instant since = waitingSince().orElseThrow();
        clock.goOn(WEEKEND);

        assertThat(auntLi.says(later)).isNotEmpty();
        auntLi.sendsPicture("any");

        assertThat(waitingSince()).contains(since);
    }

    @ParameterizedTest
    @CsvSource({"转人工, 查进度, 还在等工作人员回复", "I want to talk to a person, status, still waiting for our staff"})
    void theProgressNamesTheWait(String request, String question, String answer) throws Exception {
        auntLi.says(request);
        clock.goOn(WEEKEND);
        assertThat(auntLi.says(question)).contains(answer);

        staffWrite("您请讲");

        assertThat(waitingSince()).isEmpty();
        assertThat(auntLi.says(question)).doesNotContain(answer);
    }

    @Test
    void aLateReplyQuietsTheBotAgain() throws Exception {
        auntLi.says("转人工");
        clock.goOn(WEEKEND);
        assertThat(auntLi.says("你好")).doesNotContain("工作人员都能看到");

        staffWrite("阿姨，您有什么事？");

        assertThat(auntLi.says("就是一个人在家心里发空")).contains("工作人员看得到");
    }

    @Test
    void askingAgainQuietsTheBotAgain() {
        auntLi.says("转人工");
        clock.goOn(WEEKEND);
        auntLi.says("转人工");

        assertThat(auntLi.says("你好")).contains("工作人员都能看到");
        auntLi.says("机器人");
        assertThat(auntLi.says("你好")).isNotEmpty().doesNotContain("工作人员都能看到");
    }

    @ParameterizedTest
    @CsvSource({"那我要带什么材料, true", "好的谢谢, false"})
    void onlyAnAnsweredConversationExpires(String lastWords, boolean waits) throws Exception {
        auntLi.says("转人工");
        staffWrite("请来社区办理");
        auntLi.says(lastWords);
        clock.goOn(WEEKEND);

        auntLi.says("你好");

        assertThat(waitingSince().isPresent()).isEqualTo(waits);
    }

    @Test
    void aRepairEndsNoRequestForAPerson() {
        TicketNumber lamp = auntLi.reports("3号楼2单元楼道灯坏了");
        auntLi.says("转人工");

        fitterZhao.says("接单 " + lamp);
        assertThat(fitterZhao.says("办结 " + lamp + " 换了灯泡")).contains("办结了");

        assertThat(waitingSince()).isPresent();
    }

    @Test
    void theDispatcherHearsOnceAfterAWorkingHour() {
        program.pauseJobs();
        goOnUntil(today().plusDays(6).atTime(10, 0));
        auntLi.says("转人工");
        goOnUntil(today().plusDays(1).atTime(9, 30));
        auntLi.says("转人工");
        assertThat(
                        program.value(
                                "select to_char(due_at at time zone 'Asia/Shanghai', 'Dy HH24:MI') from job where name = 'person-requested'"))
                .isEqualTo("Mon 10:00");

        clock.goOn(Duration.ofMinutes(31));
        program.resumeJobs();

        hears(convenor, "有居民要找人工");
        auntLi.says("转人工");
        assertThat(pushesAfter(WEEKEND)).isEqualTo(1L);
    }

    @Test
    void anAnsweredRequestIsNotPushed() throws Exception {
        auntLi.says("转人工");
        staffWrite("您请讲");

        assertThat(pushesAfter(WEEKEND)).isEqualTo(0L);
    }

    private static Object pushesAfter(Duration time) {
        clock.goOn(time);
        await().until(() -> program.rows("select 1 from job where name = 'person-requested'")
                .isEmpty());
        return program.value("select count(*) from message where notice = 'work-person-requested'");
    }

    private static void goOnUntil(LocalDateTime time) {
        clock.goOn(Duration.between(LocalDateTime.now(clock), time));
    }

    private void staffWrite(String text) throws Exception {
        aMomentPasses();
        sends("/inbox/residents/" + idOf(auntLi), "/messages", "text=" + text);
        aMomentPasses();
    }

    private static Optional<Instant> waitingSince() {
        return program.bean(QueueRepository.class)
                .queue(new QueueRepository.Reader(TicketVisibility.ALL, true), QueueRepository.View.OPEN, 10)
                .filter(row -> row.reason() == QueueEntry.Reason.WAITING)
                .map(QueueEntry::since)
                .singleOrEmpty()
                .blockOptional();
    }
}
