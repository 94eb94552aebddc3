package org.bandeng.conversation.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.PreparedData;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** With the timeouts of production, WeChat has its answer within five seconds. */
@Isolated("Only half a second is to spare")
@Tag(Tags.FAULTS)
class ReplyDeadlineIT {

    private final FakeWeChat weChat = TestEnvironment.weChat();

    @Test
    void aSlowMessageIsAcknowledgedInTimeAndItsReplyIsPushed() throws SQLException {
        try (TestProgram program = TestProgram.start(
                PreparedData.directory(),
                TestEnvironment.arguments(
                        TestProgram.REAL_TIMEOUTS,
                        "--bandeng.wechat.compatible=true",
                        // One connection stores the message while another still waits for the resident's row.
                        "--spring.r2dbc.pool.initial-size=4",
                        "--spring.r2dbc.pool.max-size=4",
                        "--bandeng.job-interval=1h"))) {
            TestResident auntLi = TestResident.of(program);
            auntLi.says("你好");
            HttpResponse<String> answer;
            try (Connection somebody = program.openDatabase()) {
                somebody.setAutoCommit(false);
                somebody.createStatement()
                        .execute("select 1 from resident where open_id = '%s' for update".formatted(auntLi.openId()));

                long start = System.nanoTime();
                answer = auntLi.posts(auntLi.text("帮助", TestResident.nextMsgId()));

                assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(5));
            }

            assertThat(answer.body()).isEqualTo("success");
            weChat.awaitPush(auntLi.openId(), "您可以这样用我");
            assertThat(weChat.pushesTo(auntLi.openId())).hasSize(1);
        }
    }
}
