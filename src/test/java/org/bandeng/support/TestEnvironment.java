package org.bandeng.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bandeng.dialog.yaml.DialogFolder;

/** The shared test environment: the application, a fake WeChat and a second instance on the same stores. */
public final class TestEnvironment {

    public static final String APP_ID = "wx5823bf96d3bd56c7";
    public static final String AES_KEY = "jWmYm7qr5nMoAUwZRjGtBxmz3KA1tkAj3ykkR6q2B2C";

    /** The token before it was changed in the WeChat console. */
    public static final String PREVIOUS_TOKEN = "bandeng-former-token";

    public static final String PREVIOUS_AES_KEY = "abcdefghijklmnopqrstuvwxyz0123456789ABCDEFG";

    /** The base URL of links that are sent to residents. */
    public static final String PUBLIC_URL = "https://bench.example.org";

    private static final Path DIALOGS = dialogs();

    private static final FakeWeChat WECHAT = new FakeWeChat();

    private TestEnvironment() {}

    private static final class First {
        private static final Path DATA = PreparedData.directory();
        private static final TestProgram PROGRAM =
                SharedPrograms.add(TestProgram.start(DATA, arguments("--bandeng.wechat.compatible=true")));
    }

    private static final class Second {
        private static final TestProgram PROGRAM = TestProgram.start(First.DATA, together());

        private static String[] together() {
            List<String> all = new ArrayList<>(List.of(First.PROGRAM.storesAsArguments()));
            // It outlives its test. If it polled, it would send some later test's message with outdated settings.
            all.add("--bandeng.job-interval=1h");
            // Uses WeChat's real reply deadline. The second connection stores a deferred message while its turn still
            // waits for the database.
            all.add("--bandeng.wechat.reply-within=4500ms");
            all.add("--spring.r2dbc.pool.max-size=2");
            all.addAll(List.of(
                    arguments("--bandeng.wechat.compatible=true", "--bandeng.admin.require-second-factor=true")));
            return all.toArray(String[]::new);
        }
    }

    public static TestProgram program() {
        First.PROGRAM.resumeJobs();
        return First.PROGRAM;
    }

    /** Another instance on the same PostgreSQL, Redis and folder of pictures; administrators need a second factor there. */
    public static TestProgram secondInstance() {
        // Only the first instance runs jobs.
        First.PROGRAM.resumeJobs();
        return Second.PROGRAM;
    }

    public static FakeWeChat weChat() {
        return WECHAT;
    }

    /** The arguments of a program with an official account. */
    public static String[] arguments(String... more) {
        List<String> all = new ArrayList<>(List.of(
                "--bandeng.wechat.app-id=" + APP_ID,
                "--bandeng.wechat.secret=test-secret",
                "--bandeng.wechat.token=" + TestResident.TOKEN,
                "--bandeng.wechat.encoding-aes-key=" + AES_KEY,
                "--bandeng.wechat.api-base-url=" + WECHAT.address(),
                "--bandeng.wechat.call-timeout=3s",
                "--bandeng.wechat.previous-token=" + PREVIOUS_TOKEN,
                "--bandeng.wechat.previous-encoding-aes-key=" + PREVIOUS_AES_KEY,
                "--bandeng.public-url=" + PUBLIC_URL,
                "--bandeng.dialogs.path=" + DIALOGS,
                "--bandeng.conversation.broadcast-from=00:00",
                "--bandeng.conversation.broadcast-until=23:59:59.999",
                "--bandeng.community.name=幸福里社区",
                "--bandeng.community.import=src/main/resources/community/demo.csv"));
        all.addAll(List.of(more));
        return all.toArray(String[]::new);
    }

    /** Copies the shipped scripts and inserts the template IDs of the test account. */
    private static Path dialogs() {
        Path folder = temporary();
        try {
            for (Path file : DialogFolder.files(Path.of("dialogs"))) {
                String text = Files.readString(file);
                Files.writeString(
                        folder.resolve(file.getFileName()),
                        // Disables topic suggestions, because many tests send similar reports.
                        text.replace("template: sandbox-", "template: TEMPLATE_")
                                .replace("tickets: 3,", "tickets: 0,"));
            }
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Creates a temporary folder under {@code target}. */
    public static Path temporary() {
        try {
            Path parent = Files.createDirectories(Path.of("target", "data").toAbsolutePath());
            return Files.createTempDirectory(parent, "house");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
