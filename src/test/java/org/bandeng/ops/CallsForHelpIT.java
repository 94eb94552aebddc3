package org.bandeng.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.tomakehurst.wiremock.client.WireMock;
import com.github.tomakehurst.wiremock.verification.LoggedRequest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bandeng.community.OpenId;
import org.bandeng.community.settings.StoredSettings;
import org.bandeng.notification.OutboxRelay;
import org.bandeng.notification.staff.GroupRobot;
import org.bandeng.notification.staff.RobotStatus;
import org.bandeng.support.Clerk;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.PreparedData;
import org.bandeng.support.Staff;
import org.bandeng.support.StoreProcess;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.wechat.AccountRefusal;
import org.bandeng.wechat.ApiCircuitBreaker;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** An administrator connects the group robot in the guide, and the group hears of each lasting fault. */
@Isolated("The program has the timeouts of production")
@Tag(Tags.FAULTS)
class CallsForHelpIT {

    private static final String PAGE = "/inbox/setup/robot";
    private static final String GROUP = "/robot/help";
    private static final FakeWeChat WECHAT = TestEnvironment.weChat();
    private static final Path DATA = PreparedData.directory();

    private static TestProgram program;
    private static Clerk admin;

    @BeforeAll
    static void start() throws Exception {
        program = TestProgram.start(
                DATA,
                TestEnvironment.arguments(
                        TestProgram.REAL_TIMEOUTS,
                        "--bandeng.robot.fault-delay=0s",
                        "--bandeng.wechat.compatible=true"));
        admin = new Clerk(program);
        admin.logIn("admin", Staff.PASSWORD);
    }

    @AfterAll
    static void stop() {
        program.close();
    }

    @BeforeEach
    void theRobotIsConnected() throws Exception {
        WECHAT.works();
        WECHAT.answers(GROUP, 0, "ok");
        assertThat(admin.fillIn(page(PAGE), PAGE, "url=" + WECHAT.address() + GROUP + "?key=the-key"))
                .endsWith("said=robot-sent");
    }

    @Test
    void frozenStoresAreAnnouncedWithoutThem() {
        List<StoreProcess> stores = List.of(StoreProcess.redisOf(program), StoreProcess.postgreSqlOf(program));
        stores.forEach(StoreProcess::hangs);
        try {
            awaitOnce("PostgreSQL）连不上", "Redis 连不上");
        } finally {
            stores.forEach(StoreProcess::goesOn);
        }

        awaitOnce("PostgreSQL）连不上", "Redis 连不上", "数据库恢复了", "Redis 恢复了");
    }

    @Test
    void aRefusalLastsUntilAMessageGoesThrough() {
        WECHAT.answersSending(40164, "invalid ip 203.0.113.7");
        push();
        awaitOnce("40164: invalid ip 203.0.113.7");

        WECHAT.answersSending(0, "ok");
        program.bean(ApiCircuitBreaker.class).reset().block();
        assertThat(program.bean(AccountRefusal.class).error().orElseThrow()).contains("40164");
        push();

        awaitOnce("40164", "微信恢复了，消息又能送出去了");
    }

    @Test
    void aRobotConnectedAfterTheStartAnnouncesAnEmergency() {
        TestResident.of(program).says("3号楼2单元着火了");

        awaitOnce("急事还没有人接单");
    }

    @Test
    void aRobotThatStopsWorkingIsShownUntilAMessageArrives() throws Exception {
        WECHAT.answers(GROUP, 93000, "invalid webhook url");
        program.bean(GroupRobot.class).alert("有急事").onErrorComplete().block();

        assertThat(page("/inbox/setup").select("#step-robot.setup-todo").text()).contains("93000");
        assertThat(page(PAGE).text()).contains("93000").doesNotContain("接上了");
        assertThat(page("/inbox").select("#robot-failing").text()).contains("93000");
        await("the failure outlasts a restart")
                .until(() -> new RobotStatus(program.bean(StoredSettings.class))
                        .failure()
                        .contains("93000"));

        WECHAT.answers(GROUP, 0, "ok");
        admin.fillIn(page(PAGE), PAGE + "/test");

        assertThat(page("/inbox/setup").select("#step-robot.setup-done")).hasSize(1);
        assertThat(page("/inbox").select("#robot-failing")).isEmpty();
    }

    @Test
    void anOutageOfWeChatLastsUntilItAnswersAMessage() throws Exception {
        WECHAT.answersSending(WireMock.serviceUnavailable());
        push();
        push();
        awaitOnce("连不上（HTTP 503）");
        assertThat(page("/inbox").select("#wechat-outage").text()).contains("HTTP 503");

        WECHAT.answersSending(0, "ok");
        push();

        awaitOnce("连不上（HTTP 503）", "又连得上了");
        assertThat(page("/inbox").select("#wechat-outage")).isEmpty();
    }

    @Test
    void anOldBackupIsShownAndAnnouncedUntilThereIsANewOne() throws Exception {
        assertThat(page("/inbox/setup").select("#step-backup.setup-todo").text())
                .contains("还没有备份过");

        backedUpBefore(Duration.ofDays(3));
        awaitOnce("没有备份成功过");
        assertThat(page("/inbox").select("#backup-old a[href=/inbox/setup/backup]"))
                .hasSize(1);
        assertThat(page("/inbox/setup/backup").select("#last-backup").text()).contains("可能出了问题");
        assertThat(admin.get("/actuator/prometheus").body()).containsPattern("bandeng_backup_age_seconds 259[0-9]{3}");

        backedUpBefore(Duration.ofDays(1));
        awaitOnce("没有备份成功过", "备份恢复正常了");
        assertThat(page("/inbox").select("#backup-old")).isEmpty();
        assertThat(page("/inbox/setup").select("#step-backup.setup-done")).hasSize(1);
    }

    @Test
    void aWrongAddressLeavesTheRobotThatWorks() throws Exception {
        WECHAT.answers("/robot/other", 93000, "invalid <b>webhook</b> url");

        assertThat(failureOf("693a-91f6")).contains("不是完整的");
        assertThat(failureOf(WECHAT.address() + "/robot/none?key=the-key")).contains("没有机器人应答");
        assertThat(failureOf(WECHAT.address() + "/robot/other?key=the-key"))
                .contains("93000 invalid <b>webhook</b> url");

        admin.fillIn(page(PAGE), PAGE + "/test");
        assertThat(heard("测试消息")).isEqualTo(2);
    }

    @Test
    void aDisconnectedRobotIsForgotten() throws Exception {
        admin.fillIn(page(PAGE), PAGE + "/end");

        assertThat(program.bean(GroupRobot.class).isConfigured()).isFalse();
        assertThat(page("/inbox/setup").select("#step-robot.setup-todo").text()).contains("还没有接");
    }

    private static String failureOf(String url) throws Exception {
        HttpResponse<String> answer = admin.submit(page(PAGE), PAGE, Map.of("url", url));
        assertThat(answer.body()).doesNotContain("the-key");
        return Jsoup.parse(answer.body()).select("#failure").text();
    }

    private static void push() {
        program.bean(OutboxRelay.class)
                .sendUnrecorded(new OpenId("oAuntLi"), "灯修好了")
                .onErrorComplete()
                .block();
    }

    private static void backedUpBefore(Duration age) throws IOException {
        Path mark = Files.write(DATA.resolve("last-backup.new"), new byte[0]);
        Files.setLastModifiedTime(
                mark, FileTime.from(program.bean(Clock.class).instant().minus(age)));
        Files.move(mark, DATA.resolve("last-backup"), StandardCopyOption.ATOMIC_MOVE);
    }

    private static void awaitOnce(String... texts) {
        await().untilAsserted(() -> assertThat(texts)
                .allSatisfy(text -> assertThat(heard(text)).as(text).isOne()));
    }

    private static long heard(String words) {
        return WECHAT.postsTo(GROUP).stream()
                .map(LoggedRequest::getBodyAsString)
                .filter(body -> body.contains(words))
                .count();
    }

    private static Document page(String path) throws Exception {
        return Jsoup.parse(admin.get(path).body());
    }
}
