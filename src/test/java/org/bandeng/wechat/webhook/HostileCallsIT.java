package org.bandeng.wechat.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.support.TestTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.reactive.TransactionalOperator;

/** Messages that are made to do harm: the program goes on serving everybody else. */
@Tag(Tags.FAULTS)
class HostileCallsIT {

    private final TestProgram program = TestEnvironment.program();
    private final FakeWeChat weChat = TestEnvironment.weChat();

    @BeforeEach
    void thePlatformWorks() {
        weChat.works();
    }

    @Test
    void aReportIsStillHandledAfterManyLongTexts() {
        List<CompletableFuture<HttpResponse<String>>> answers = IntStream.range(0, 20)
                .mapToObj(i -> TestResident.of(program))
                .map(resident -> resident.postsSoon(resident.text("都".repeat(4_500) + "x", TestResident.nextMsgId())))
                .toList();
        answers.forEach(CompletableFuture::join);

        assertThat(TestResident.of(program).reports("3号楼2单元楼道灯坏了")).isNotNull();
    }

    @Test
    void staffSeeTheWholeOfALongText() {
        TestResident resident = TestResident.of(program);
        String words = "3号楼2单元楼道灯坏了。" + "这件事说来话长。".repeat(300);

        resident.says(words);

        assertThat(program.value(
                        "select content from message m join resident r on r.id = m.resident_id where r.open_id = '%s' and direction = 'in'"
                                .formatted(resident.openId())))
                .isEqualTo(words);
    }

    @Test
    void anEmergencyAtTheEndOfALongTextIsDetected() {
        assertThat(TestResident.of(program).says("这件事说来话长。".repeat(300) + "我家厨房着火了，快来人"))
                .contains("119");
    }

    /** Reactor does not signal JVM errors to subscribers, so the message's timeout must end the transaction. */
    @Test
    void jvmErrorsInTransactionsDoNotExhaustTheConnectionPool() {
        int connections = Integer.parseInt(program.property("spring.r2dbc.pool.max-size"));
        DatabaseClient database = program.bean(DatabaseClient.class);
        AtomicInteger errors = new AtomicInteger();
        // On a busy machine the timeout may come before the error.
        await("more errors than connections").until(() -> {
            program.bean(TransactionalOperator.class)
                    .transactional(database.sql("select 1").fetch().one().flatMap(row -> {
                        errors.incrementAndGet();
                        throw new StackOverflowError();
                    }))
                    .timeout(Duration.ofMillis(200))
                    .onErrorComplete()
                    .block();
            return errors.get() > connections;
        });

        assertThat(TestResident.of(program).says("3号楼2单元楼道灯坏了")).contains("3号楼2单元");
    }

    @Test
    void nestedElementsAreNotRead() {
        TestResident resident = TestResident.of(program);

        HttpResponse<String> answer = resident.posts("<xml>" + "<a>".repeat(20_000));

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(resident.says("你好")).isNotEmpty();
    }

    @Test
    void aPlainSignatureCannotBeReplayed() throws Exception {
        TestResident auntLi = TestResident.of(program);
        TestResident mrZhao = TestResident.of(program);
        String seen = signedQuery();
        String body = auntLi.text("3号楼2单元楼道灯坏了", TestResident.nextMsgId());

        HttpResponse<String> first = post(seen, body);
        HttpResponse<String> repeated = post(seen, body);
        HttpResponse<String> forged = post(seen, mrZhao.text("我要退订", TestResident.nextMsgId()));

        assertThat(first.statusCode()).isEqualTo(200);
        assertThat(TestResident.textOf(repeated.body()))
                .as("WeChat's own repeat gets the same answer")
                .isEqualTo(TestResident.textOf(first.body()));
        assertThat(forged.statusCode()).isEqualTo(403);
    }

    @Test
    void theRateLimitExemptsEmergencies() {
        TestResident resident = TestResident.of(program);
        int most = Integer.parseInt(program.property("bandeng.conversation.rate-limit"));
        for (int i = 0; i < most; i++) {
            resident.says("在吗");
        }

        assertThat(resident.says("在吗")).contains("您发得太快");
        assertThat(resident.says("在吗")).as("it is said once").isEmpty();
        assertThat(resident.says("我家着火了")).contains("119");
    }

    private static String signedQuery() {
        String timestamp = String.valueOf(TestTime.now().getEpochSecond());
        String nonce = String.valueOf(TestResident.nextMsgId());
        return "signature=%s&timestamp=%s&nonce=%s"
                .formatted(MessageSignature.of(TestResident.TOKEN, timestamp, nonce), timestamp, nonce);
    }

    private HttpResponse<String> post(String query, String body) throws Exception {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create(program.address() + "/wechat?" + query))
                                .header("Content-Type", "text/xml")
                                .POST(HttpRequest.BodyPublishers.ofString(body))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }
}
