package org.bandeng.conversation.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.tomakehurst.wiremock.verification.LoggedRequest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.StaffId;
import org.bandeng.directory.importer.DirectoryImportService;
import org.bandeng.support.CardCase;
import org.bandeng.support.Clerk;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.PreparedData;
import org.bandeng.support.ResidentTickets;
import org.bandeng.support.StoreProcess;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.wechat.webhook.CallSpool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Each store is killed and stalled while emergencies arrive. Every one gets its advice, its ticket and its alert. */
@Isolated("The program has the timeouts of production")
@Tag(Tags.FAULTS)
class EmergencyOutageIT {

    private static final Duration RECOVERY = Duration.ofSeconds(90);
    private static final FakeWeChat WECHAT = TestEnvironment.weChat();

    private static TestProgram program;
    private static TestResident fitter;

    @BeforeAll
    static void startWithTheProductionTimeLimit() {
        WECHAT.works();
        program = TestProgram.start(
                PreparedData.directory(),
                TestEnvironment.arguments(
                        "--bandeng.wechat.compatible=true",
                        TestProgram.REAL_TIMEOUTS,
                        "--spring.r2dbc.pool.max-size=8",
                        "--bandeng.robot.url=" + WECHAT.address() + "/robot/outage?key=K"));
        program.bean(DirectoryImportService.class)
                .importFiles(List.of(new DirectoryImportService.NamedFile(
                        "people.csv", "name,role,scope,rank,duty\n赵师傅,物业维修,幸福里,1,\n")))
                .block();
        StaffId zhao = new StaffId((long) program.value("select id from staff where name = '赵师傅'"));
        fitter = TestResident.of(program);
        fitter.says("绑定 " + program.bean(LinkCodes.class).issue(zhao).block());
    }

    @AfterAll
    static void stop() {
        program.close();
    }

    @BeforeEach
    void thePlatformWorks() {
        WECHAT.works();
        WECHAT.answers("/robot/outage", 0, "ok");
    }

    @ParameterizedTest
    @CsvSource({"redis, stalled", "redis, killed", "postgresql, stalled", "postgresql, killed", "both, stalled"})
    void everyEmergencyGetsItsTicket(String which, String fault) {
        List<StoreProcess> stores = stores(which);
        // Some calls are under way when the store fails.
        List<Call> calls = new ArrayList<>(callsForHelp());
        stores.forEach(fault.equals("killed") ? StoreProcess::isKilled : StoreProcess::hangs);
        try {
            calls.addAll(callsForHelp());
            assertThat(calls).allSatisfy(call -> assertThat(call.reply()).contains("119"));
        } finally {
            stores.forEach(StoreProcess::goesOn);
        }

        await().atMost(RECOVERY)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(calls).allSatisfy(call -> {
                    ResidentTickets tickets = new ResidentTickets(program, call.resident);
                    assertThat(tickets.each("urgent || place_text")).containsExactly("true幸福里3号楼2单元");
                    assertThat(alertsToTheFitter())
                            .contains(tickets.each("number").get(0).toString());
                }));
        await().atMost(RECOVERY)
                .until(() -> spool().isEmpty()
                        && new Clerk(program).get("/actuator/health/readiness").statusCode() == 200);
    }

    @Test
    void withoutRedisEveryCardHolds() throws IOException {
        Map<CardCase, TestResident> residents = new LinkedHashMap<>();
        for (CardCase each : CardCase.all()) {
            residents.put(each, TestResident.of(program));
            each.check(residents.get(each).says(each.first()), each.first());
        }
        StoreProcess redis = StoreProcess.redisOf(program);
        redis.hangs();
        try {
            // Each reply waits for the timeout of Redis, so several residents write at once.
            Flux.fromIterable(residents.keySet())
                    .flatMap(
                            each -> Mono.fromRunnable(() -> each.check(
                                            residents.get(each).says("5号楼3单元201 " + each.plan()), each.plan()))
                                    .subscribeOn(Schedulers.boundedElastic()),
                            6)
                    .blockLast();
        } finally {
            redis.goesOn();
        }

        await().atMost(RECOVERY)
                .untilAsserted(() -> assertThat(residents.values())
                        .allSatisfy(resident -> assertThat(
                                        new ResidentTickets(program, resident).each("urgent || place_text"))
                                .containsExactly("true幸福里5号楼3单元201")));
    }

    @Test
    void withoutPostgreSqlALaterMessageGetsTheCard() {
        TestResident resident = TestResident.of(program);
        resident.says("7号楼1单元家里有煤气味");
        List<StoreProcess> stores = stores("postgresql");
        stores.forEach(StoreProcess::hangs);
        try {
            assertThat(resident.says("我回去看一眼")).startsWith("别点火");
        } finally {
            stores.forEach(StoreProcess::goesOn);
        }
        await().atMost(RECOVERY).until(() -> spool().isEmpty());
    }

    @Test
    void withoutPostgreSqlAnOrdinaryReportWaitsOnDisk() throws Exception {
        TestResident resident = TestResident.of(program);
        resident.says("你好");
        StoreProcess postgreSql = StoreProcess.postgreSqlOf(program);
        postgreSql.hangs();
        try {
            assertThat(resident.says("楼道灯坏了")).contains("已经存下").doesNotContain("编号");
            assertThat(new Clerk(program).get("/actuator/health/readiness").statusCode())
                    .isEqualTo(503);
        } finally {
            postgreSql.goesOn();
        }

        WECHAT.awaitPush(resident.openId(), "几号楼");
    }

    @Test
    void withoutRedisThePlaceIsStillAskedForAndKept() {
        TestResident resident = TestResident.of(program);
        StoreProcess redis = StoreProcess.redisOf(program);
        redis.hangs();
        try {
            resident.says("着火了");
            await().atMost(RECOVERY)
                    .until(() -> !new ResidentTickets(program, resident)
                            .each("number")
                            .isEmpty());
            resident.says("5号楼1单元");

            await().atMost(RECOVERY)
                    .untilAsserted(() -> assertThat(new ResidentTickets(program, resident).each("place_text"))
                            .containsExactly("幸福里5号楼1单元"));
        } finally {
            redis.goesOn();
        }
    }

    @Test
    void withoutPostgreSqlTheGroupHearsWhereButNotWho() {
        TestResident resident = TestResident.of(program);
        StoreProcess postgreSql = StoreProcess.postgreSqlOf(program);
        postgreSql.hangs();
        try {
            assertThat(resident.says("屋里煤气味很重，电话13812345678"))
                    .contains("119", "还没能登记")
                    .doesNotContain("编号");
            resident.says("7号楼4单元");

            await().untilAsserted(() -> assertThat(bodies("/robot/outage"))
                    .contains("煤气味很重", "7号楼4单元")
                    .doesNotContain("13812345678"));
        } finally {
            postgreSql.goesOn();
        }

        await().atMost(RECOVERY)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(new ResidentTickets(program, resident).each("place_text"))
                        .containsExactly("幸福里7号楼4单元"));
    }

    private record Call(TestResident resident, CompletableFuture<HttpResponse<String>> response) {
        String reply() {
            return TestResident.textOf(response.join().body());
        }
    }

    private static List<Call> callsForHelp() {
        return Stream.of("3号楼2单元着火了", "3号楼2单元楼道里全是煤气味", "3号楼2单元有人家里冒黑烟")
                .map(words -> {
                    TestResident resident = TestResident.of(program);
                    return new Call(resident, resident.postsSoon(resident.text(words, TestResident.nextMsgId())));
                })
                .toList();
    }

    private static List<StoreProcess> stores(String which) {
        return switch (which) {
            case "redis" -> List.of(StoreProcess.redisOf(program));
            case "postgresql" -> List.of(StoreProcess.postgreSqlOf(program));
            default -> List.of(StoreProcess.redisOf(program), StoreProcess.postgreSqlOf(program));
        };
    }

    /** After five messages the alerts go out as templates. */
    private static String alertsToTheFitter() {
        return WECHAT.pushesTo(fitter.openId()) + ""
                + WECHAT.postsTo("/cgi-bin/message/template/send", fitter.openId());
    }

    private static String bodies(String path) {
        return WECHAT.postsTo(path).stream().map(LoggedRequest::getBodyAsString).collect(Collectors.joining());
    }

    private static List<CallSpool.SpooledCall> spool() {
        return program.bean(CallSpool.class).list().block();
    }
}
