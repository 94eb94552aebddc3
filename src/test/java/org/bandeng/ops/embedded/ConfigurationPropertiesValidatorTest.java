package org.bandeng.ops.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.community.settings.Fact;
import org.junit.jupiter.api.Test;

/** No setting that the program reads, and none that the manual names, is refused as misspelt. */
class ConfigurationPropertiesValidatorTest {

    private static final Pattern READ = Pattern.compile("\\$\\{(bandeng\\.[a-z0-9.-]+)");
    private static final Pattern EXPLAINED = Pattern.compile("(?m)^\\| `(bandeng\\.[a-z0-9.-]+)`");

    @Test
    void everySettingIsKnown() throws IOException {
        Set<String> used = new TreeSet<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                used.addAll(named(READ, file));
            }
        }
        used.addAll(named(EXPLAINED, Path.of("docs/reference/settings.md")));
        Stream.of(Fact.values()).forEach(fact -> used.add("bandeng.facts." + fact.code()));

        assertThat(used).hasSizeGreaterThan(30);
        assertThat(ConfigurationPropertiesValidator.types().keySet()).containsAll(used);
    }

    private static Set<String> named(Pattern pattern, Path file) throws IOException {
        return new TreeSet<>(pattern.matcher(Files.readString(file))
                .results()
                .map((MatchResult each) -> each.group(1))
                .toList());
    }
}
