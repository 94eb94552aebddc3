package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.PackagedProgram;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The commands, beside a program that runs on the same stores or data directory. */
@Tag(Tags.JAR)
class CommandsIT {

    private final TestProgram program = TestEnvironment.program();
    private final FakeWeChat weChat = TestEnvironment.weChat();

    @BeforeEach
    void thePlatformWorks() {
        weChat.works();
    }

    @Test
    void theMenuIsPublishedWithoutUnicodeEscapes() {
        ByteArrayOutputStream console = new ByteArrayOutputStream();
        String[] arguments = Stream.of(
                        new String[] {"menu", "publish", "--bandeng.data-dir=" + TestEnvironment.temporary()},
                        program.storesAsArguments(),
                        TestEnvironment.arguments())
                .flatMap(Stream::of)
                .toArray(String[]::new);

        OptionalInt exitCode = BandengCommand.run(new PrintStream(console, true, StandardCharsets.UTF_8), arguments);

        assertThat(console.toString(StandardCharsets.UTF_8)).contains("The menu is published");
        assertThat(exitCode).hasValue(0);
        assertThat(weChat.postsTo("/cgi-bin/menu/create")).singleElement().satisfies(call -> {
            String body = new String(call.getBody(), StandardCharsets.UTF_8);
            assertThat(body)
                    .contains("报修", "\"type\":\"view\"", TestEnvironment.PUBLIC_URL + "/r/me")
                    .doesNotContain("\\u");
        });
    }

    @Test
    void aFailedCommandPrintsTheErrorAndExitsWithOne() {
        weChat.answers("/cgi-bin/menu/create", 40054, "invalid sub button url domain");

        PackagedProgram menu = run("menu", "publish");

        assertThat(menu.ended()).isEqualTo(1);
        assertThat(menu.console()).contains("That did not work", "40054");
    }

    private PackagedProgram run(String... command) {
        return PackagedProgram.launch(
                Path.of(program.property("bandeng.data-dir")),
                Stream.concat(Stream.of(command), Stream.of(TestEnvironment.arguments()))
                        .toArray(String[]::new));
    }
}
