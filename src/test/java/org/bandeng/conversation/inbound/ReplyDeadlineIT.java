package org.bandeng.conversation.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.PreparedData;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.wechat.WeChatProperties;
import org.bandeng.wechat.webhook.CallSpool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** A slow message is kept and answered within WeChat's five seconds, and its reply is pushed later. */
@Isolated("Only half a second is to spare")
@Tag(Tags.FAULTS)
class ReplyDeadlineIT {

    private static final Duration WECHAT_DEADLINE = Duration.ofSeconds(5);

    private final FakeWeChat weChat = TestEnvironment.weChat();

    @Test
    void aSlowMessageIsAcknowledgedInTimeAndItsReplyIsPushed() throws SQLException {
        // Only WeChat's deadline limits the insert, so that a short stall does not turn this case into the next one.
        try (TestProgram program = start("--bandeng.wechat.store-within=5s")) {
            TestResident auntLi = TestResident.of(program);
            auntLi.says("你好");
            try (Connection somebody = program.openDatabase()) {
                lockResident(somebody, auntLi);

                long start = System.nanoTime();
                HttpResponse<String> answer = auntLi.posts(auntLi.text("帮助", TestResident.nextMsgId()));

                assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(WECHAT_DEADLINE);
                assertThat(answer.body()).isEqualTo("success");
                assertThat(program.value("select count(*) from deferred_message"))
                        .isEqualTo(1L);
            }

            assertHelpIsPushedOnce(auntLi);
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void aSlowMessageGoesToDiskIfTheDatabaseStalls(CapturedOutput log) throws SQLException {
        try (TestProgram program = start()) {
            WeChatProperties limits = program.bean(WeChatProperties.class);
            assertThat(limits.replyWithin().plus(limits.storeWithin())).isLessThan(WECHAT_DEADLINE);
            CallSpool spool = program.bean(CallSpool.class);
            TestResident auntLi = TestResident.of(program);
            auntLi.says("你好");
            try (Connection somebody = program.openDatabase()) {
                lockResident(somebody, auntLi);
                lock(somebody, "lock table deferred_message");

                assertThat(auntLi.says("帮助")).contains("已经存下，不用再发");
                assertThat(spool.list().block()).hasSize(1);
                await().untilAsserted(() -> assertThat(log.getAll())
                        .containsPattern("could not be deferred.* %dms"
                                .formatted(limits.storeWithin().toMillis())));
            }

            await().untilAsserted(() -> assertThat(spool.list().block()).isEmpty());
            assertHelpIsPushedOnce(auntLi);
        }
    }

    private static TestProgram start(String... more) {
        List<String> arguments = new ArrayList<>(List.of(
                TestProgram.REAL_TIMEOUTS,
                "--bandeng.wechat.compatible=true",
                // One connection stores the message while another still waits for the resident's row.
                "--spring.r2dbc.pool.initial-size=4",
                "--spring.r2dbc.pool.max-size=4",
                "--bandeng.job-interval=1h"));
        arguments.addAll(List.of(more));
        return TestProgram.start(PreparedData.directory(), TestEnvironment.arguments(arguments.toArray(String[]::new)));
    }

    private static void lockResident(Connection connection, TestResident resident) throws SQLException {
        lock(connection, "select 1 from resident where open_id = '%s' for update".formatted(resident.openId()));
    }

    /** The lock lasts until the connection is closed. */
    private static void lock(Connection connection, String sql) throws SQLException {
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private void assertHelpIsPushedOnce(TestResident resident) {
        weChat.awaitPush(resident.openId(), "您可以这样用我");
        assertThat(weChat.pushesTo(resident.openId())).hasSize(1);
    }
}
