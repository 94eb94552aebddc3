package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.bandeng.support.Clerk;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.Staff;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Redis or PostgreSQL fails at run time: residents get an accurate reply in time, and no report is lost. */
class StoresAwayIT {

    /** WeChat waits five seconds for an answer. */
    private static final Duration IN_TIME = Duration.ofSeconds(5);

    private final FakeWeChat weChat = TestEnvironment.weChat();
    private final TestProgram program = TestEnvironment.program();
    private final Store redis = new Store("redis/redis.pid");
    private final Store postgreSql = new Store("postgresql/data/postmaster.pid");
    private TestResident auntLi;

    @BeforeEach
    void auntLiIsKnown() {
        weChat.works();
        auntLi = TestResident.of(program);
        auntLi.says("你好");
    }

    @AfterEach
    void bothGoOn() {
        redis.goesOn();
        postgreSql.goesOn();
        await().atMost(Duration.ofSeconds(60)).until(() -> readiness() == 200);
    }

    @Test
    void withoutRedisTheReportIsStoredAndHandedOverToStaff() throws Exception {
        redis.hangs();

        Instant begin = Instant.now();
        String answer = auntLi.says("3号楼2单元楼道灯坏了");

        assertThat(Duration.between(begin, Instant.now())).isLessThan(IN_TIME);
        assertThat(answer).contains("已经记下", "工作人员");
        assertThat(program.value("select count(*) from message m join resident r on r.id = m.resident_id"
                        + " where content = '3号楼2单元楼道灯坏了' and open_id = '%s'".formatted(auntLi.openId())))
                .isEqualTo(1L);
        assertThat(readiness()).isEqualTo(503);
        assertThat(program.value("select with_staff_since is not null from resident where open_id = '%s'"
                        .formatted(auntLi.openId())))
                .isEqualTo(true);
    }

    @Test
    void withoutRedisPagesKeepTheirStylesAndScripts() throws Exception {
        Clerk clerk = new Clerk(program);
        clerk.logIn("admin", Staff.PASSWORD);
        redis.hangs();

        for (String file : List.of("/assets/bandeng.css", "/assets/live.js", "/webjars/htmx.org/dist/htmx.min.js")) {
            assertThat(clerk.get(file).statusCode()).as(file).isEqualTo(200);
        }
    }

    @Test
    void withoutRedisAnUnsubscribeIsStillRecorded() {
        redis.hangs();

        assertThat(auntLi.event("unsubscribe", "")).isEmpty();

        assertThat(program.value("select not followed and erase_at is not null from resident where open_id = '%s'"
                        .formatted(auntLi.openId())))
                .isEqualTo(true);
    }

    @Test
    void withoutPostgreSqlTheResidentIsAskedToResend() throws Exception {
        // The second instance uses the production time limit.
        auntLi = auntLi.via(TestEnvironment.secondInstance());
        auntLi.says("你好");
        postgreSql.hangs();

        Instant begin = Instant.now();
        String answer = auntLi.says("3号楼2单元楼道灯坏了");

        assertThat(Duration.between(begin, Instant.now())).isLessThan(IN_TIME);
        assertThat(answer).contains("再发一次").doesNotContain("编号");
        assertThat(readiness()).isEqualTo(503);
    }

    @Test
    void aStoreThatWasKilledIsStartedAgain() {
        redis.isKilled();
        postgreSql.isKilled();

        await().atMost(Duration.ofSeconds(60))
                .until(() -> TestResident.of(program).says("3号楼2单元楼道灯坏了").matches("(?s).*(编号|报过了).*"));
    }

    @Test
    void failingWritesMakeTheProgramUnready() throws Exception {
        // Simulates a full disk: the database responds, but storing a message fails.
        program.rows("alter table message rename to message_away");

        for (int i = 0; i < 3; i++) {
            assertThat(TestResident.of(program).says("3号楼2单元楼道灯坏了")).contains("没有记下来");
        }

        assertThat(readiness()).isEqualTo(503);
        program.rows("alter table message_away rename to message");
        assertThat(TestResident.of(program).says("你好")).isNotEmpty();
        assertThat(readiness()).isEqualTo(200);
    }

    private int readiness() throws Exception {
        return new Clerk(program).get("/actuator/health/readiness").statusCode();
    }

    /** An embedded store, identified by its PID file. */
    private final class Store {

        private final Path pidFile;

        Store(String pidFile) {
            this.pidFile = Path.of(program.property("bandeng.data-dir")).resolve(pidFile);
        }

        /** Suspends the process: connections stay open but get no response, as in a network partition. */
        void hangs() {
            signal("STOP");
        }

        void goesOn() {
            signal("CONT");
        }

        void isKilled() {
            process().destroyForcibly();
        }

        private ProcessHandle process() {
            try {
                return ProcessHandle.of(Long.parseLong(
                                Files.readAllLines(pidFile).get(0).strip()))
                        .orElseThrow();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private void signal(String signal) {
            List<String> command = Stream.concat(
                            Stream.of("kill", "-" + signal),
                            Stream.concat(Stream.of(process()), process().descendants())
                                    .map(process -> String.valueOf(process.pid())))
                    .toList();
            try {
                new ProcessBuilder(command).start().waitFor();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
        }
    }
}
