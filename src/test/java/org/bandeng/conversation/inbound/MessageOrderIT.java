package org.bandeng.conversation.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.bandeng.TownStories;
import org.bandeng.community.OpenId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.state.ConversationLock;
import org.bandeng.notification.MessagingWindow;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.wechat.webhook.CallSpool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;

/** No message but an alarm overtakes an earlier one of its sender. */
@Tag(Tags.SLOW)
class MessageOrderIT extends TownStories {

    private static final String LEAVE = "我请假一天";

    @BeforeEach
    void theLeaveFails() {
        program.pauseJobs();
        program.rows("alter table staff add constraint no_leave check (away_until is null)");
    }

    @AfterEach
    void everythingIsProcessed() {
        program.rows("alter table staff drop constraint if exists no_leave");
        program.resumeJobs();
        await().until(() -> program.bean(CallSpool.class).list().block().isEmpty());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCancelledLeaveStaysCancelled(boolean onAnotherInstance) {
        String kept = fitterZhao.says(LEAVE);
        if (onAnotherInstance) {
            onlyRedisKnowsTheKeptMessage();
        }
        clock.goOn(Duration.ofSeconds(1));

        assertThat(fitterZhao.says("销假")).isEqualTo(kept);

        assertThatTheLeaveCameFirst();
    }

    @Test
    void aMessageAtTheLockStaysBehind() {
        ConversationLock lock = program.bean(ConversationLock.class);
        var running = (ConversationLock.Acquired)
                lock.acquire(new OpenId(fitterZhao.openId()), "running").block();
        var leave = fitterZhao.postsSoon(fitterZhao.text(LEAVE, TestResident.nextMsgId()));
        awaitInRedis("queue", 1);
        clock.goOn(Duration.ofSeconds(1));
        var back = fitterZhao.postsSoon(fitterZhao.text("销假", TestResident.nextMsgId()));
        awaitInRedis("queue", 2);

        lock.release(running).block();
        CompletableFuture.allOf(leave, back).join();

        assertThatTheLeaveCameFirst();
    }

    @ParameterizedTest
    @CsvSource({"false, 3号楼2单元着火了", "true, 3号楼2单元着火了", "false, 楼下烧烤摊天天冒烟没人管 / 是", "true, 楼下烧烤摊天天冒烟没人管 / 是"})
    void anAlarmOvertakes(boolean onAnotherInstance, String messages) {
        TestResident colleague = linked(program.bean(StaffRepository.class)
                .add("zhou", "周明", StaffMember.Role.HANDLER, "{noop}never-used")
                .block()
                .name());
        colleague.says(LEAVE);
        if (onAnotherInstance) {
            forgetLocally(colleague);
        }

        Stream.of(messages.split(" / ")).forEach(colleague::says);

        assertThat(program.rows("select 1 from ticket where urgent")).hasSize(1);
    }

    private void assertThatTheLeaveCameFirst() {
        everythingIsProcessed();
        assertThat(
                        program.value(
                                "select string_agg(content, ' ' order by id) from message where direction = 'in' and content like '%假%'"))
                .isEqualTo(LEAVE + " 销假");
        assertThat(program.rows("select 1 from staff where away_until is not null"))
                .isEmpty();
    }

    private static void onlyRedisKnowsTheKeptMessage() {
        awaitInRedis("kept", 1);
        forgetLocally(fitterZhao);
    }

    private static void forgetLocally(TestResident sender) {
        String key = program.bean(CallSpool.class).list().block().get(0).key();
        program.bean(TurnAdmission.class)
                .caughtUp(new InboundMessage(
                        new OpenId(sender.openId()), "", key, clock.instant(), MessagingWindow.MESSAGE, null));
    }

    private static void awaitInRedis(String set, long size) {
        await().until(() -> program.bean(ReactiveStringRedisTemplate.class)
                        .opsForZSet()
                        .size("bandeng:{" + fitterZhao.openId() + "}:" + set)
                        .block()
                == size);
    }
}
