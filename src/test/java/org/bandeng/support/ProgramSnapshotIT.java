package org.bandeng.support;

import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.atomic.AtomicReference;
import org.bandeng.ticket.TicketAction;
import org.bandeng.wechat.ApiCircuitBreaker;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** State that a reset misses would fail some later test, and only in some orders. */
@Tag(Tags.SLOW)
class ProgramSnapshotIT {

    private final TestProgram program = TestEnvironment.program();
    private final FakeWeChat weChat = TestEnvironment.weChat();

    @Test
    void aStandstillWaitsForSendingAndThenResumesIt() {
        weChat.answersSending(okJson("{\"errcode\":0}").withFixedDelay(1_000));
        pushAnUpdate();

        Standstill.during(
                program,
                () -> assertThat(program.rows("select 1 from delivery where status = 'sending'"))
                        .isEmpty());

        weChat.works();
        pushAnUpdate();
    }

    @Test
    void aRefusalByWeChatIsForgotten() {
        ApiCircuitBreaker breaker = program.bean(ApiCircuitBreaker.class);
        AtomicReference<MemorySnapshot> before = new AtomicReference<>();
        Standstill.during(program, () -> before.set(new MemorySnapshot(program)));
        weChat.answersSending(40164, "invalid ip");
        pushAnUpdate();
        await().until(breaker::isRefusingMessages);

        Standstill.during(program, () -> {
            before.get().restore();
            assertThat(breaker.isRefusingMessages()).isFalse();
            weChat.works();
            breaker.reset().block();
        });
    }

    private void pushAnUpdate() {
        TestResident resident = TestResident.of(program);
        Staff.wangFang(program).does(TicketAction.ACCEPT, resident.reports("3号楼2单元楼道灯坏了"), "");
        weChat.awaitPush(resident.openId(), "已接单");
    }
}
