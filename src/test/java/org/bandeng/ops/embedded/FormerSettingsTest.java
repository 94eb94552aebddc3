package org.bandeng.ops.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.bandeng.support.ConsoleCapture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

/** The settings of earlier releases go on working. */
@ExtendWith(ConsoleCapture.class)
class FormerSettingsTest {

    private final MockEnvironment settings = new MockEnvironment().withProperty("server.port", "0");

    @Test
    void anOldNameWorksWithOneWarning(ConsoleCapture.Output output) throws IOException {
        settings.setProperty("bandeng.conversation.stateLife", "20d");

        StartupChecks.check(settings);

        assertThat(settings.getProperty("bandeng.conversation.state-ttl")).isEqualTo("20d");
        assertThat(output.own()).containsOnlyOnce("state-life").contains("bandeng.conversation.state-ttl");
    }

    @Test
    void anOldEnvironmentVariableWorksWithOneWarning(ConsoleCapture.Output output) throws IOException {
        settings.getPropertySources()
                .addLast(new SystemEnvironmentPropertySource(
                        StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME,
                        Map.of("BANDENG_OPINION_API_KEY", "sk-secret", "BANDENG_LLM_API_KEY", "")));

        StartupChecks.check(settings);

        assertThat(settings.getProperty("bandeng.llm.api-key")).isEqualTo("sk-secret");
        assertThat(output.own()).containsOnlyOnce("bandeng.opinion.api-key").doesNotContain("no setting", "sk-secret");
    }

    @Test
    void theNewNameWins() throws IOException {
        settings.withProperty("bandeng.opinion.model", "old").withProperty("bandeng.llm.model", "new");

        StartupChecks.check(settings);

        assertThat(settings.getProperty("bandeng.llm.model")).isEqualTo("new");
    }

    @Test
    void everySettingOfEveryReleaseIsKnown() throws IOException {
        Set<String> known =
                new HashSet<>(ConfigurationPropertiesValidator.types().keySet());
        known.addAll(FormerSettings.names());
        try (Stream<Path> samples = Files.list(Path.of("src/test/resources/releases"))) {
            for (Path sample : samples.filter(Files::isDirectory).toList()) {
                assertThat(Files.readAllLines(sample.resolve("settings.txt")))
                        .hasSizeGreaterThan(30)
                        .isSubsetOf(known);
            }
        }
    }
}
