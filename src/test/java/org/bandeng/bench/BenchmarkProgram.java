package org.bandeng.bench;

import java.io.IOException;
import java.nio.file.Files;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;

/** The program with the settings of an office, beside a platform that takes everything and costs little. */
final class BenchmarkProgram {

    private static final String TAKEN =
            "{\"errcode\":0,\"errmsg\":\"ok\",\"msgid\":1,\"access_token\":\"t\",\"expires_in\":7200}";

    private BenchmarkProgram() {}

    static TestProgram start(String name) throws IOException {
        DisposableServer weChat = HttpServer.create()
                .port(0)
                .handle((request, response) -> response.header("Content-Type", "application/json")
                        .sendString(Mono.just(TAKEN))
                        .then())
                .bindNow();
        return TestProgram.start(
                Files.createTempDirectory(name),
                TestEnvironment.arguments(
                        "--bandeng.wechat.api-base-url=http://localhost:" + weChat.port(),
                        "--bandeng.wechat.compatible=true",
                        "--bandeng.job-interval=5s",
                        "--spring.r2dbc.pool.max-size=16"));
    }
}
