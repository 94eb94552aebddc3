package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.PackagedProgram;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.support.TestTime;
import org.bandeng.ticket.TicketNumber;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Kills the packaged program and checks that everything it confirmed to residents was stored. */
@Isolated("The jar must start while the tickets become late, and then answer in time")
@Tag(Tags.JAR)
@Tag(Tags.FAULTS)
class KillIT {

    private static final int LATE_TICKETS = 160;

    private final Path data = TestEnvironment.temporary();
    private final String[] arguments = TestEnvironment.arguments(
            "--bandeng.wechat.compatible=true", "--bandeng.job-interval=300ms", "--bandeng.wechat.reply-within=14s");
    private final FakeWeChat weChat = TestEnvironment.weChat();
    private final Map<TestResident, TicketNumber> registered = new ConcurrentHashMap<>();
    private final Set<String> thanked = ConcurrentHashMap.newKeySet();

    /**
     * Residents report continuously, and four unaccepted tickets escalate every half second. Each message and each
     * timer action is one transaction: committed work is not repeated, and the rest is done after the restart.
     */
    @Test
    void aKilledProgramLosesNothingAndRepeatsNothing() throws IOException {
        weChat.works();
        List<TestResident> waiting = ticketsThatBecomeLate();

        // For root, the data go to another user here, and come back at the next start.
        PackagedProgram killed = PackagedProgram.launchWithoutNamespaces(data, arguments);
        killed.address();
        List<CompletableFuture<Void>> busy = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            busy.add(CompletableFuture.runAsync(
                    () -> reportUntilItIsKilled(killed.address()), task -> new Thread(task).start()));
        }
        await("reports, and the first news of an escalation")
                .atMost(Duration.ofSeconds(60))
                .until(() -> thanked.size() > 10 && waiting.stream().anyMatch(this::wasToldOfAnEscalation));
        killed.kill();
        CompletableFuture.allOf(busy.toArray(CompletableFuture[]::new)).join();

        try (TestProgram program = TestProgram.start(data, List.of(TestTime.Real.class), arguments)) {
            assertThat(escalated(program)).as("it was killed in the middle").isBetween(1L, LATE_TICKETS - 1L);
            registered.forEach((resident, number) ->
                    assertThat(resident.via(program).says("查进度")).contains("编号 " + number));

            assertThat(
                            program.rows(
                                    "select open_id from message m join resident r on r.id = m.resident_id where content = '谢谢'"))
                    .extracting(row -> row.get("open_id"))
                    .as("messages that share a statement are stored before they are answered")
                    .doesNotHaveDuplicates()
                    .containsAll(thanked);
            await("the other escalations")
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> escalated(program) == LATE_TICKETS);
            assertThat(
                            program.value(
                                    "select count(distinct ticket_id) from ticket_event where type = 'escalate' and cause = 'not-accepted'"))
                    .as("each ticket climbs once")
                    .isEqualTo((long) LATE_TICKETS);
            assertThat(program.value("select count(*) from message where notice = 'escalated'"))
                    .as("and who reported it is told of each once")
                    .isEqualTo((long) LATE_TICKETS);
        }
    }

    private List<TestResident> ticketsThatBecomeLate() {
        List<TestResident> residents = new ArrayList<>();
        try (TestProgram program = TestProgram.start(data, List.of(TestTime.Real.class), arguments)) {
            for (int i = 0; i < LATE_TICKETS / 4; i++) {
                TestResident resident = TestResident.of(program);
                resident.says("你好");
                residents.add(resident);
                for (int each = 0; each < 4; each++) {
                    Staff.wangFang(program).registersFor(resident.openId(), "lighting", "3号楼2单元", "楼道灯坏了");
                }
            }
            program.rows("""
                    update ticket set remind_at = null,
                        due_at = now() + interval '15 seconds' + row_number * interval '0.125 seconds'
                    from (select id as numbered, row_number() over (order by id) from ticket) each
                    where id = numbered returning id""");
        }
        return residents;
    }

    private void reportUntilItIsKilled(String address) {
        try {
            while (true) {
                TestResident resident = TestResident.at(address);
                registered.put(resident, resident.reports("5号楼1单元楼道灯坏了"));
                if (resident.says("谢谢").contains("不客气")) {
                    thanked.add(resident.openId());
                }
            }
        } catch (UncheckedIOException | AssertionError killed) {
            // The program was killed before it replied to this resident.
        }
    }

    private boolean wasToldOfAnEscalation(TestResident resident) {
        return weChat.pushesTo(resident.openId()).stream().anyMatch(text -> text.contains("已上报社区服务中心"));
    }

    private static long escalated(TestProgram program) {
        return (long) program.value("select count(*) from ticket_event where type = 'escalate'");
    }
}
