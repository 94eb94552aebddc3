package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Today's command line understands the commands and options of every earlier release. */
class EarlierCommandsTest {

    static Stream<String> commands() throws IOException {
        List<String> commands = new ArrayList<>();
        try (Stream<Path> samples = Files.list(Path.of("src/test/resources/releases"))) {
            for (Path sample : samples.filter(Files::isDirectory).toList()) {
                commands.addAll(Files.readAllLines(sample.resolve("commands.txt")));
            }
        }
        return commands.stream().distinct();
    }

    @ParameterizedTest
    @MethodSource("commands")
    void isStillACommand(String command) {
        assertThat(BandengCommand.commands().parseArgs(command.split(" ", -1)).hasSubcommand())
                .isTrue();
    }
}
