package org.bandeng.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.r2dbc.spi.R2dbcBadGrammarException;
import java.nio.file.AccessDeniedException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.bandeng.data.BilingualText;
import org.bandeng.data.InvalidSettingException;
import org.bandeng.support.ConsoleCapture;
import org.bandeng.yaml.Problem;
import org.bandeng.yaml.ProblemsException;
import org.flywaydb.core.api.FlywayException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.web.server.PortInUseException;
import org.springframework.mock.env.MockEnvironment;

/** Tests what the operator is told about a failed start. */
class StartFailureAnalyzerTest {

    static Stream<Arguments> failures() {
        return Stream.of(
                arguments(new PortInUseException(8081), "Port 8081 was already in use", "端口 8081 已被占用"),
                arguments(new AccessDeniedException("/data/master-key"), "chown -R", "无权读写“/data/master-key”"),
                arguments(new FlywayException("100%\nfull"), "checked: 100% full.", "数据表：100% full。"),
                arguments(
                        new InvalidSettingException(new BilingualText("Too long", "太长")),
                        "Too long. Correct",
                        "太长。请改正"),
                arguments(
                        new ProblemsException(
                                List.of(new Problem("a.yaml", 5, 3, "a comparison needs two equals signs: =="))),
                        "signs: == Correct these places",
                        "a.yaml:5:3: 比较要写两个等号"));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void explainsInBothLanguages(Exception cause, String english, String chinese) {
        BilingualText text =
                StartFailureAnalyzer.explain(new IllegalStateException(cause)).orElseThrow();

        assertThat(text.english()).contains(english);
        assertThat(text.chinese()).contains(chinese);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            08P01 | unsupported startup parameter: extra_float_digits        | true
            08P01 | transaction blocks not allowed in statement pooling mode | true
            42P05 | prepared statement "S_3" already exists                  | true
            26000 | prepared statement "S_3" does not exist                  | true
            08P01 | pgbouncer cannot connect to server                       | false
            57P03 | the database system is starting up                       | false
                  | closed                                                   | false
            """)
    void namesPgBouncerUnlessWaitingMayHelp(String state, String reason, boolean named) {
        for (Exception cause : List.of(new SQLException(reason, state), new R2dbcBadGrammarException(reason, state))) {
            assertThat(StartFailureAnalyzer.explain(new IllegalStateException(cause)).stream())
                    .hasSize(named ? 1 : 0)
                    .allSatisfy(text -> assertThat(text.toString()).contains("PgBouncer", reason, "直连"));
        }
    }

    @Test
    void anUnreadableValueIsQuotedWithAnExample() {
        Binder settings = Binder.get(new MockEnvironment().withProperty("wait", "两分钟"));

        assertThat(StartFailureAnalyzer.explain(catchThrowable(() -> settings.bind("wait", Duration.class))))
                .contains(new BilingualText(
                        "wait is \"两分钟\", which cannot be read. Write it like this: 30s, 2m (minutes) or 365d.",
                        "设置 wait 的值“两分钟”无法识别。请照这样写：30s（秒）、2m（分钟）或 365d（天）。"));
    }

    @Test
    @ExtendWith(ConsoleCapture.class)
    void anUnexpectedFailureGetsAGeneralLine(ConsoleCapture.Output output) {
        OneLineFailureReporter.reportIfUnexpected(new IllegalStateException(new ArithmeticException("overflow")));

        assertThat(output.own()).contains("failed unexpectedly", "出现意外错误：java.lang.ArithmeticException: overflow");
    }
}
