package org.bandeng.bench;

import io.micrometer.core.instrument.MeterRegistry;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bandeng.conversation.release.PublishedDialogs;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.springframework.r2dbc.core.DatabaseClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.server.HttpServer;
import reactor.netty.resources.ConnectionProvider;

/**
 * How many ordinary messages a second the webhook answers, beside a minimal program that only stores them, one statement each, in
 * the same PostgreSQL. Whoever writes them is in the same process and has its share of the cores. {@code bin/bench webhook}
 */
public final class WebhookBenchmark {

    private static final List<String> WORDS = List.of("你好", "谢谢", "在吗", "查进度", "几点上班", "哈哈", "好的", "辛苦了");
    private static final int RESIDENTS = 5_000;
    private static final int AT_ONCE = 64;
    /** On two busy cores the compiler needs about two minutes; an office's program runs for weeks. */
    private static final Duration WARM_UP = Duration.ofSeconds(Integer.getInteger("warm-up", 160));

    private static final Duration MEASURED = Duration.ofSeconds(20);

    private WebhookBenchmark() {}

    public static void main(String[] arguments) throws IOException {
        try (TestProgram program = BenchmarkProgram.start("webhook")) {
            DatabaseClient database = program.bean(DatabaseClient.class);
            database.sql("create table minimal (id bigserial primary key, body text not null)")
                    .then()
                    .block();
            DisposableServer minimal = minimal(database);
            List<TestResident> residents = IntStream.range(0, RESIDENTS)
                    .mapToObj(i -> TestResident.of(program))
                    .toList();
            IntFunction<Call> calls = i -> {
                TestResident resident = residents.get(i % RESIDENTS);
                return new Call(resident.path(), resident.text(WORDS.get(i % WORDS.size()), TestResident.nextMsgId()));
            };
            double answered = measure("Bandeng", program.address(), WARM_UP, calls);
            requireAllAnswered(program);
            double stored =
                    measure("minimal program", "http://localhost:" + minimal.port(), WARM_UP.dividedBy(4), calls);
            System.out.printf("Bandeng / minimal program %.2f%n", answered / stored);
            minimal.disposeNow();
            measure("first reports", program.address(), WARM_UP.dividedBy(4), firstReports(program));
            requireAllAnswered(program);
        }
        System.exit(0);
    }

    /** The dearest kind of message: a new resident reports something in words that no cache has. */
    private static IntFunction<Call> firstReports(TestProgram program) {
        List<String> reports = program.bean(PublishedDialogs.class).scripts().ticketScripts().stream()
                .flatMap(script -> script.head().examples().stream())
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(reports, new Random(1));
        return i -> {
            TestResident resident = TestResident.of(program);
            String words = "%d号楼%d单元 %s 请看一下".formatted(1 + i % 12, 1 + i / 12 % 4, reports.get(i % reports.size()));
            return new Call(resident.path(), resident.text(words, TestResident.nextMsgId()));
        };
    }

    /** An apology has the status 200, too, and must not count. */
    private static void requireAllAnswered(TestProgram program) {
        double failed = program.bean(MeterRegistry.class)
                .get("bandeng.messages.failed")
                .counter()
                .count();
        if (failed > 0) {
            throw new IllegalStateException("%.0f messages were not stored".formatted(failed));
        }
    }

    /** What is posted, and where. */
    private record Call(String path, String body) {}

    private static DisposableServer minimal(DatabaseClient database) {
        return HttpServer.create()
                .port(0)
                .handle((request, response) -> request.receive()
                        .aggregate()
                        .asString(StandardCharsets.UTF_8)
                        .flatMap(body -> database.sql("insert into minimal (body) values (:body)")
                                .bind("body", body)
                                .then())
                        .then(response.sendString(Mono.just("success")).then()))
                .bindNow();
    }

    /** Messages a second. */
    private static double measure(String name, String address, Duration warmUp, IntFunction<Call> calls) {
        HttpClient client = HttpClient.create(ConnectionProvider.create(name, AT_ONCE))
                .baseUrl(address)
                .headers(headers -> headers.set("Content-Type", "text/xml"));
        AtomicInteger next = new AtomicInteger();
        System.out.printf("%s warms up, messages/s:", name);
        for (long round = 0; round < warmUp.dividedBy(MEASURED); round++) {
            System.out.printf(" %d", post(client, calls, next, MEASURED).length / MEASURED.toSeconds());
        }
        System.out.println();
        long before = cpuTime();
        long[] took = post(client, calls, next, MEASURED);
        long used = cpuTime() - before;
        Arrays.sort(took);
        double rate = took.length / (double) MEASURED.toSeconds();
        System.out.printf(
                "%-16s %6.0f messages/s, median %.0f ms, p99 %.0f ms, %.1f ms of processor time in Java for each%n",
                name, rate, took[took.length / 2] / 1e6, took[took.length * 99 / 100] / 1e6, used / 1e6 / took.length);
        return rate;
    }

    /** Of this process, in nanoseconds. */
    private static long cpuTime() {
        return ((com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                .getProcessCpuTime();
    }

    /** How long each took, in nanoseconds. */
    private static long[] post(HttpClient client, IntFunction<Call> calls, AtomicInteger next, Duration time) {
        Instant end = Instant.now().plus(time);
        return Flux.range(0, AT_ONCE)
                .flatMap(
                        worker -> Mono.defer(() -> post(client, calls.apply(next.getAndIncrement())))
                                .repeat(() -> Instant.now().isBefore(end)),
                        AT_ONCE)
                .collectList()
                .map(all -> all.stream().mapToLong(Long::longValue).toArray())
                .block();
    }

    private static Mono<Long> post(HttpClient client, Call call) {
        long begin = System.nanoTime();
        return client.post()
                .uri(call.path())
                .send(Mono.fromSupplier(() -> Unpooled.copiedBuffer(call.body(), StandardCharsets.UTF_8)))
                .responseSingle(
                        (response, body) -> body.asString().defaultIfEmpty("").map(answer -> {
                            if (response.status().code() != 200) {
                                throw new IllegalStateException(response.status() + " " + answer);
                            }
                            return System.nanoTime() - begin;
                        }));
    }
}
