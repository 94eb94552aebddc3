package org.bandeng.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestTime;

/** The program with the settings of an office, beside a platform that takes everything and costs little. */
final class BenchmarkProgram {

    private BenchmarkProgram() {}

    static TestProgram start(String name) throws IOException {
        return TestProgram.start(
                Files.createTempDirectory(name),
                List.of(TestTime.Real.class),
                TestEnvironment.arguments(
                        "--bandeng.wechat.api-base-url=" + new WeChatStub().address(),
                        TestProgram.REAL_TIMEOUTS,
                        // A slow reply is then measured instead of being pushed.
                        "--bandeng.wechat.reply-within=14s",
                        "--bandeng.wechat.compatible=true",
                        "--bandeng.job-interval=5s",
                        "--spring.r2dbc.pool.max-size=16"));
    }
}
