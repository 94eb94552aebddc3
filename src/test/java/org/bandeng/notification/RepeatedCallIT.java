package org.bandeng.notification;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.conversation.reply.Reply;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** A late reply and a call that WeChat repeats may meet in any order. The resident reads the reply once. */
class RepeatedCallIT {

    private static final String QUESTION = "几号楼";

    private final TestProgram program = TestEnvironment.program();
    private final TestResident auntLi = TestResident.of(program);

    @Test
    void theFirstCallDoesNotPushWhatTheRepeatedOneHasAnswered() {
        long reply = replyToARepeatedCall();

        program.bean(Outbox.class).pushNow(reply, false, false).block();

        assertThat(program.value("select status || ' ' || channel from delivery where message_id = " + reply))
                .isEqualTo("sent passive");
    }

    @Test
    void aRepeatedCallThatIsLateItselfPushesTheReply() {
        TestEnvironment.weChat().works();

        program.bean(Outbox.class).pushNow(replyToARepeatedCall(), false, true).block();

        assertThat(TestEnvironment.weChat().awaitPush(auntLi.openId(), QUESTION))
                .isNotNull();
    }

    @Test
    void aReplyThatAnEarlierReleaseHasCachedIsRead() {
        assertThat(program.bean(JsonMapper.class)
                        .readValue("{\"text\":\"好\",\"messageId\":7,\"empty\":false}", Reply.class))
                .isEqualTo(new Reply("好", 7L));
    }

    private long replyToARepeatedCall() {
        String call = auntLi.text("楼道灯坏了", TestResident.nextMsgId());
        auntLi.posts(call);
        assertThat(TestResident.textOf(auntLi.posts(call).body())).contains(QUESTION);
        return (Long) program.value(
                "select m.id from message m join resident r on r.id = m.resident_id where m.reply_to is not null and r.open_id = '%s'"
                        .formatted(auntLi.openId()));
    }
}
