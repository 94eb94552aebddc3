package org.bandeng.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The programs and the fake WeChat that test classes share. Each class has them to itself, and finds them as they were at first. */
public final class TestEnvironment {

    public static final String APP_ID = "wx5823bf96d3bd56c7";
    public static final String AES_KEY = "jWmYm7qr5nMoAUwZRjGtBxmz3KA1tkAj3ykkR6q2B2C";

    /** The token before it was changed in the WeChat console. */
    public static final String PREVIOUS_TOKEN = "bandeng-former-token";

    public static final String PREVIOUS_AES_KEY = "abcdefghijklmnopqrstuvwxyz0123456789ABCDEFG";

    public static final String OPEN311_KEY = "a-partner-of-the-street";

    /** The base URL of links that are sent to residents. */
    public static final String PUBLIC_URL = "https://bench.example.org";

    private static final Pool<TestAccount> ACCOUNTS = new Pool<>(TestAccount::new, TestAccount::reset);
    private static final Pool<TestSandbox> SANDBOXES = new Pool<>(TestSandbox::new, TestSandbox::reset);

    private TestEnvironment() {}

    /** A program with an official account at {@link #weChat()}, and the demo's places. */
    public static TestProgram program() {
        return ACCOUNTS.get().first();
    }

    /** Another instance on the same PostgreSQL, Redis and folder of pictures; administrators need a second factor there. */
    public static TestProgram secondInstance() {
        return ACCOUNTS.get().second();
    }

    /** A program without an official account, which has the simulated WeChat and the demo. */
    public static TestProgram sandbox() {
        TestProgram program = SANDBOXES.get().program;
        program.resumeJobs();
        return program;
    }

    public static FakeWeChat weChat() {
        return ACCOUNTS.get().weChat;
    }

    /** The arguments of a program with an official account. */
    public static String[] arguments(String... more) {
        List<String> all = new ArrayList<>(List.of(
                "--bandeng.wechat.app-id=" + APP_ID,
                "--bandeng.wechat.secret=test-secret",
                "--bandeng.wechat.token=" + TestResident.TOKEN,
                "--bandeng.wechat.encoding-aes-key=" + AES_KEY,
                "--bandeng.wechat.api-base-url=" + weChat().address(),
                "--bandeng.wechat.previous-token=" + PREVIOUS_TOKEN,
                "--bandeng.wechat.previous-encoding-aes-key=" + PREVIOUS_AES_KEY,
                "--bandeng.public-url=" + PUBLIC_URL,
                "--bandeng.dialogs.path=" + ACCOUNTS.get().dialogs,
                "--bandeng.conversation.broadcast-from=00:00",
                "--bandeng.conversation.broadcast-until=23:59:59.999",
                "--bandeng.community.name=幸福里社区",
                "--bandeng.community.import=src/main/resources/community/demo.csv"));
        all.addAll(List.of(more));
        return all.toArray(String[]::new);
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
