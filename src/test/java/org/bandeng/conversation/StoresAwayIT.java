package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import org.bandeng.ops.DiskMonitor;
import org.bandeng.ops.DiskSpace;
import org.bandeng.support.Clerk;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.PreparedData;
import org.bandeng.support.ResidentTickets;
import org.bandeng.support.Staff;
import org.bandeng.support.StoreProcess;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.unit.DataSize;

/** Redis or PostgreSQL fails at run time: residents get an accurate reply in time, and no report is lost. */
@Isolated("The program has the timeouts of production")
@Tag(Tags.FAULTS)
class StoresAwayIT {

    private static TestProgram program;

    private final FakeWeChat weChat = TestEnvironment.weChat();
    private final StoreProcess redis = StoreProcess.redisOf(program);
    private final StoreProcess postgreSql = StoreProcess.postgreSqlOf(program);
    private TestResident auntLi;

    @BeforeAll
    static void start() {
        program = TestProgram.start(
                PreparedData.directory(),
                TestEnvironment.arguments(
                        TestProgram.REAL_TIMEOUTS,
                        "--bandeng.wechat.reply-within=14s",
                        "--bandeng.wechat.compatible=true"));
    }

    @AfterAll
    static void stop() {
        program.close();
    }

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
    void aReportGoesOnThroughAFailureOfRedis() throws Exception {
        assertThat(auntLi.says("楼道灯坏了")).contains("几号楼");
        redis.hangs();

        assertThat(auntLi.says("11号楼")).contains("几单元");
        assertThat(readiness()).isEqualTo(503);

        redis.goesOn();
        auntLi.reports("4单元");
        assertThat(new ResidentTickets(program, auntLi).each("category || place_text"))
                .containsExactly("lighting幸福里11号楼4单元");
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
    void metricsAnswerAndTurnWhileBothStoresHang() {
        Clerk prometheus = new Clerk(program);
        redis.hangs();
        postgreSql.hangs();

        await().untilAsserted(() -> assertThat(
                        prometheus.get("/actuator/prometheus").body())
                .contains("bandeng_postgresql_up 0.0", "bandeng_redis_up 0.0", "bandeng_wechat_blocked 0.0")
                .containsPattern("bandeng_disk_free_bytes [1-9]")
                .containsPattern("bandeng_disk_size_bytes [1-9]"));
    }

    @Test
    void theInboxWarnsBeforeTheDiskIsFull() throws Exception {
        Clerk admin = new Clerk(program);
        admin.logIn("admin", Staff.PASSWORD);
        program.pauseJobs();
        try {
            ReflectionTestUtils.setField(
                    program.bean(DiskMonitor.class),
                    "space",
                    new DiskSpace(DataSize.ofMegabytes(800), DataSize.ofGigabytes(40)));

            assertThat(admin.get("/inbox").body()).contains("只剩 800 MB", "扩容");
        } finally {
            program.resumeJobs();
        }
        await().until(() -> !admin.get("/inbox").body().contains("只剩 800 MB"));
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

        try {
            for (int i = 0; i < 3; i++) {
                assertThat(auntLi.says("我的车位被占了")).contains("已经存下");
            }
            // The later messages wait behind the first, whose further attempts count.
            await().until(() -> readiness() == 503);
        } finally {
            program.rows("alter table message_away rename to message");
        }

        weChat.awaitPush(auntLi.openId(), "？");
        await().until(() -> readiness() == 200);
    }

    @Test
    void aMessageThatKeepsFailingGoesToStaff() {
        program.rows("alter table ticket add constraint refused check (words not like '%打不开的报修') not valid");
        try {
            assertThat(auntLi.says("9号楼3单元着火了，打不开的报修")).contains("119", "已经存下");

            weChat.awaitPush(auntLi.openId(), "转给了工作人员");
        } finally {
            program.rows("alter table ticket drop constraint refused");
        }
        assertThat(auntLi.says("你好")).isNotEmpty();
    }

    private int readiness() throws Exception {
        return new Clerk(program).get("/actuator/health/readiness").statusCode();
    }
}
