package org.bandeng.ops.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.cluster.SlotHash;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.bandeng.support.Clerk;
import org.bandeng.support.PreparedData;
import org.bandeng.support.Staff;
import org.bandeng.support.StoreProcess;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.wechat.WeChatAccount;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A master of a real cluster freezes. It has only the slot of the login counters, so the sessions are on the other. */
@Isolated("The nodes and the program judge a failure by real timeouts")
@Tag(Tags.FAULTS)
class RedisClusterIT {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int LOGIN_SLOT = SlotHash.getSlot("login");

    private final RedisClient client = RedisClient.create();
    private final List<Process> servers = new ArrayList<>();

    private record Node(int port, RedisCommands<String, String> redis, StoreProcess process) {}

    @AfterEach
    void stopTheCluster() {
        client.shutdown();
        servers.forEach(Process::destroyForcibly);
    }

    @Test
    void aFrozenMasterIsReportedAndItsSuccessorFound() throws Exception {
        Node healthy = startNode();
        Node frozen = startNode();
        Node replica = startNode();
        formCluster(healthy, frozen, replica);
        try (TestProgram program = TestProgram.start(
                PreparedData.directory(),
                TestProgram.REAL_TIMEOUTS,
                "--spring.data.redis.cluster.nodes[0]=127.0.0.1:" + healthy.port,
                "--spring.data.redis.cluster.nodes[1]=127.0.0.1:" + frozen.port)) {
            assertThat(program.bean(EmbeddedStoreInfo.class).portByName()).containsOnlyKeys("PostgreSQL");
            await().atMost(PATIENCE).until(() -> readiness(program) == 200);
            Clerk early = logInWithSessionOutside(frozen, program);
            String colleague = program.value(
                            "insert into staff (username, name, role, password_hash) values ('zhou', '周明', 'handler', 'old') returning id")
                    .toString();

            frozen.process.hangs();

            HttpResponse<String> refused = logInAsBrowser(program);
            assertThat(refused.statusCode()).isEqualTo(503);
            assertThat(refused.body()).contains("连不上数据库");
            assertThat(readiness(program)).isEqualTo(503);
            awaitMetrics(program, "bandeng_redis_up 0.0", "bandeng_postgresql_up 1.0");
            assertThat(post(early, "/inbox/staff/" + colleague + "/password")).isEqualTo(303);

            replica.redis.clusterFailover(false, true);

            await().atMost(PATIENCE).until(() -> readiness(program) == 200);
            Clerk admin = new Clerk(program);
            admin.logIn("admin", Staff.PASSWORD);
            assertThat(admin.get("/inbox/directory").body()).contains("/inbox/directory/preview");
            assertThat(post(admin, "/inbox/staff/" + colleague + "/password")).isEqualTo(303);
            reopeningLiftsAStoredBlock(program, admin, healthy);
            changesAreAuditedWhileSessionsCannotBeSaved(admin, colleague, healthy);

            assertThat(
                            program.rows(
                                    "select subject from audit_entry where action in ('staff', 'account', 'wechat') order by id"))
                    .extracting(row -> row.get("subject"))
                    .containsExactly(
                            colleague + "/password", colleague + "/password", "reopen", colleague + "/left", "");
            assertThat(healthy.redis.info("commandstats") + replica.redis.info("commandstats"))
                    .contains("cmdstat_hgetall:")
                    .doesNotContain("cmdstat_keys:", "cmdstat_scan:");
        }
    }

    /** A session's id is random, so one in 16,384 falls into the slot of the login counters. */
    private static Clerk logInWithSessionOutside(Node node, TestProgram program) throws Exception {
        Clerk clerk;
        do {
            node.redis.flushall();
            clerk = new Clerk(program);
            clerk.logIn("admin", Staff.PASSWORD);
        } while (!node.redis.keys("*:sessions:*").isEmpty());
        return clerk;
    }

    /** The keys are those of 0.5.0. */
    private static void reopeningLiftsAStoredBlock(TestProgram program, Clerk admin, Node node) throws Exception {
        String prefix = "bandeng:{wechat:" + program.bean(WeChatAccount.class).appId() + "}:";
        String api = "/cgi-bin/menu/create";
        node.redis.set(prefix + "closed:" + api, api + " answered 45009: reach max api daily quota limit");
        node.redis.hset(prefix + "problems", api, "2026-12-01T02:00:00Z " + api + " answered 45009");
        awaitMetrics(program, "bandeng_redis_up 1.0", "bandeng_wechat_blocked 1.0");

        assertThat(post(admin, "/inbox/wechat/reopen")).isEqualTo(303);

        assertThat(node.redis.exists(prefix + "closed:" + api, prefix + "problems"))
                .isZero();
    }

    private static void changesAreAuditedWhileSessionsCannotBeSaved(Clerk admin, String colleague, Node sessions)
            throws Exception {
        Map<String, String> form = passwordForm(admin);
        sessions.redis.configSet("min-replicas-to-write", "1");

        admin.post("/inbox/staff/" + colleague + "/left", form);
        assertThat(admin.post("/inbox/account", form).headers().firstValue("location"))
                .hasValue("/login?changed");

        sessions.redis.configSet("min-replicas-to-write", "0");
        assertThat(admin.get("/inbox").headers().firstValue("location").orElse(""))
                .startsWith("/login");
    }

    private static int post(Clerk clerk, String path) throws Exception {
        return clerk.post(path, passwordForm(clerk)).statusCode();
    }

    private static Map<String, String> passwordForm(Clerk clerk) throws Exception {
        String token = Jsoup.parse(clerk.get("/inbox/account").body())
                .select("input[name=_csrf]")
                .val();
        return Map.of(
                "_csrf", token, "current", Staff.PASSWORD, "password", "from-the-admin", "repeated", "from-the-admin");
    }

    private static void awaitMetrics(TestProgram program, String... lines) {
        Clerk prometheus = new Clerk(program);
        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(prometheus.get("/actuator/prometheus").body())
                                .contains(lines));
    }

    /** Only a client that asks for HTML gets an error as a page. */
    private static HttpResponse<String> logInAsBrowser(TestProgram program) throws Exception {
        Clerk clerk = new Clerk(program);
        String token = Jsoup.parse(clerk.get("/login").body())
                .select("input[name=_csrf]")
                .val();
        return clerk.postForm("/login", "username=admin&password=%s&_csrf=%s".formatted(Staff.PASSWORD, token));
    }

    private static int readiness(TestProgram program) throws Exception {
        return new Clerk(program).get("/actuator/health/readiness").statusCode();
    }

    /** The nodes never declare each other dead, so the test decides when the failover happens. */
    private Node startNode() throws IOException {
        Path folder = TestEnvironment.temporary();
        int port = await().until(FreePort::find, RedisClusterIT::hasFreeBusPort);
        Path settings = Files.writeString(folder.resolve("redis.conf"), """
                bind 127.0.0.1
                port %d
                cluster-enabled yes
                cluster-node-timeout 600000
                repl-diskless-sync-delay 0
                save ""
                """.formatted(port));
        Process server = new ProcessBuilder(EmbeddedRedis.program(folder).toString(), settings.toString())
                .directory(folder.toFile())
                .redirectOutput(folder.resolve("redis.log").toFile())
                .start();
        servers.add(server);
        return new Node(
                port,
                await().atMost(PATIENCE)
                        .ignoreExceptions()
                        .until(
                                () -> client.connect(RedisURI.create("127.0.0.1", port))
                                        .sync(),
                                redis -> true),
                new StoreProcess(Files.writeString(folder.resolve("pid"), String.valueOf(server.pid()))));
    }

    /** The nodes talk to each other 10,000 ports higher. From 32,768 on, an outgoing connection might take the port first. */
    private static boolean hasFreeBusPort(int port) {
        try (ServerSocket bus = new ServerSocket(port + 10_000, 1, InetAddress.getLoopbackAddress())) {
            return bus.getLocalPort() < 32_768;
        } catch (IOException taken) {
            return false;
        }
    }

    private static void formCluster(Node healthy, Node frozen, Node replica) {
        healthy.redis.clusterSetConfigEpoch(1);
        frozen.redis.clusterSetConfigEpoch(2);
        replica.redis.clusterSetConfigEpoch(3);
        healthy.redis.clusterAddSlots(IntStream.range(0, SlotHash.SLOT_COUNT)
                .filter(slot -> slot != LOGIN_SLOT)
                .toArray());
        frozen.redis.clusterAddSlots(LOGIN_SLOT);
        healthy.redis.clusterMeet("127.0.0.1", frozen.port);
        replica.redis.clusterMeet("127.0.0.1", frozen.port);
        replica.redis.clusterMeet("127.0.0.1", healthy.port);
        await().atMost(PATIENCE)
                .until(() -> List.of(healthy, frozen, replica).stream()
                        .allMatch(node -> node.redis.clusterInfo().contains("cluster_state:ok")));
        replica.redis.clusterReplicate(frozen.redis.clusterMyId());
    }
}
