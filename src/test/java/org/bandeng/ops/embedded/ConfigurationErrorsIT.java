package org.bandeng.ops.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bandeng.support.ConsoleCapture;
import org.bandeng.support.PackagedProgram;
import org.bandeng.support.PreparedData;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.ExitCodeGenerator;

/**
 * A wrong setting is reported in one line that names it and the remedy, without a stack trace. All but one of the programs start in this
 * JVM, which takes a tenth of the time.
 */
@ExtendWith(ConsoleCapture.class)
@Tag(Tags.JAR)
class ConfigurationErrorsIT {

    private static final int WRONG_CONFIGURATION = 78;
    private static final int TRY_AGAIN = 75;

    private static final String NOWHERE = "127.0.0.1:1";

    @Test
    void aWrongPasswordOfPostgreSql() {
        PackagedProgram program = PackagedProgram.launch(
                TestEnvironment.temporary(),
                "--spring.r2dbc.url=" + TestEnvironment.program().property("spring.r2dbc.url"),
                "--spring.r2dbc.username=bandeng",
                "--spring.r2dbc.password=wrong");

        assertThat(program.ended()).as(program.console()).isEqualTo(WRONG_CONFIGURATION);
        saysOnce(program.console(), "Correct spring.r2dbc.username, spring.r2dbc.password");
    }

    @Test
    void aPostgreSqlThatNeverAnswers(ConsoleCapture.Output output) {
        refuses(
                output,
                TRY_AGAIN,
                "Start it, or correct spring.r2dbc.url",
                "--spring.r2dbc.url=r2dbc:postgresql://" + NOWHERE + "/bandeng",
                "--bandeng.wait-for-stores=1s");

        assertThat(output.own()).contains("Waiting for PostgreSQL at postgresql://" + NOWHERE);
    }

    @Test
    void anAddressThatIsNoPostgreSql(ConsoleCapture.Output output) {
        refuses(
                output,
                WRONG_CONFIGURATION,
                "Set it to r2dbc:postgresql://host:5432/database",
                "--spring.r2dbc.url=jdbc:mysql://localhost/bandeng");
    }

    @Test
    void aWrongPasswordOfRedis(ConsoleCapture.Output output) {
        refuses(
                output,
                WRONG_CONFIGURATION,
                "Correct spring.data.redis.password",
                "--spring.data.redis.url=redis://:wrong@127.0.0.1:"
                        + TestEnvironment.program().property("spring.data.redis.port"));
    }

    @Test
    void aRedisThatNeverAnswers(ConsoleCapture.Output output) {
        refuses(
                output,
                TRY_AGAIN,
                "Start it, or correct spring.data.redis.url",
                "--spring.data.redis.url=redis://" + NOWHERE,
                "--bandeng.wait-for-stores=1s");
    }

    @Test
    void aMisspeltSetting(ConsoleCapture.Output output) {
        refuses(
                output,
                WRONG_CONFIGURATION,
                "There is no setting \"bandeng.comunity.name\". Did you mean \"bandeng.community.name\"?",
                "--bandeng.comunity.name=幸福里");
    }

    @Test
    void aPasswordWithAMisspeltAddress(ConsoleCapture.Output output) {
        refuses(
                output,
                WRONG_CONFIGURATION,
                "spring.r2dbc.password is set, but spring.r2dbc.url is not.",
                "--spring.r2dbc.ulr=r2dbc:postgresql://localhost/bandeng",
                "--spring.r2dbc.password=secret");
    }

    @Test
    void aValueThatCannotBeRead() {
        PackagedProgram program =
                PackagedProgram.launchWithoutLocale(TestEnvironment.temporary(), "--bandeng.wechat.call-timeout=soon");

        assertThat(program.ended()).as(program.console()).isEqualTo(WRONG_CONFIGURATION);
        saysOnce(program.console(), "bandeng.wechat.call-timeout is \"soon\", which cannot be read");
    }

    @Test
    void aBrokenSettingsFile() throws IOException {
        Path file = Files.writeString(
                TestEnvironment.temporary().resolve("application.yaml"), "a:\n  password: hidden: b\n");

        PackagedProgram program = PackagedProgram.launchWithoutLocale(
                TestEnvironment.temporary(), "--spring.config.additional-location=" + file);

        assertThat(program.ended()).isOne();
        saysOnce(program.console(), "line 2, column 19");
        assertThat(program.console()).contains("第 2 行第 19 列").doesNotContain("hidden");
    }

    @Test
    void anAccountWithoutItsSecret(ConsoleCapture.Output output) {
        refuses(output, WRONG_CONFIGURATION, "but bandeng.wechat.secret is not", "--bandeng.wechat.app-id=wx1");
    }

    @Test
    void aMissingDirectoryFile(ConsoleCapture.Output output) {
        refuses(
                output,
                WRONG_CONFIGURATION,
                "Correct bandeng.community.import",
                "--bandeng.community.import=/nowhere/places.csv");
    }

    @Test
    void aBackupWithoutADatabaseIsRefused(ConsoleCapture.Output output) {
        refuses(
                output,
                WRONG_CONFIGURATION,
                "Run the command with the settings of the program",
                "--bandeng.command=backup");
    }

    @Test
    void aTakenPort(ConsoleCapture.Output output) throws IOException {
        try (ServerSocket taken = new ServerSocket(0)) {
            refuses(output, TRY_AGAIN, "choose another port: SERVER_PORT=", "--server.port=" + taken.getLocalPort());
        }
    }

    @Test
    void aFolderOfDialogsThatCannotBeCreated(ConsoleCapture.Output output) {
        refuses(output, WRONG_CONFIGURATION, "set bandeng.dialogs.path", "--bandeng.dialogs.path=pom.xml/dialogs");
    }

    @Test
    void aDataDirectoryOfAnotherProgram() {
        Path data = Path.of(TestEnvironment.program().property("bandeng.data-dir"));

        // In this process, closing the lock's file would release the lock of the shared program too.
        PackagedProgram second = PackagedProgram.launch(data);

        assertThat(second.ended()).isEqualTo(TRY_AGAIN);
        assertThat(second.console())
                .contains("The data directory \"%s\" is in use by another Bandeng".formatted(data))
                .contains("--bandeng.data-dir=/another/folder");
    }

    @Test
    void anOldJava() throws IOException {
        PackagedProgram program = PackagedProgram.launchOnJava("17");

        assertThat(program.ended()).isEqualTo(WRONG_CONFIGURATION);
        saysOnce(program.console(), "It needs Java 25 or newer, and this is Java 17");

        // Bytes 6 and 7 of a class file are its version; 52 is that of Java 8.
        assertThat(Files.readAllBytes(Path.of("target/classes/org/bandeng/Launcher.class"))[7])
                .isEqualTo((byte) 52);
    }

    @Test
    void aScriptErrorIsReportedWithLineAndColumn(ConsoleCapture.Output output) throws IOException {
        Path dialogs = TestEnvironment.temporary();
        Files.writeString(
                dialogs.resolve("repair.yaml"), "dialog: repair\ntitle: 报修\nstart: [报修]\nsteps:\n  - sya: 您好\n");

        startedOn(PreparedData.directory(), "--bandeng.dialogs.path=" + dialogs);

        assertThat(output.own())
                .contains("repair.yaml:5:5:", "对话脚本有误", "did you mean \"say\"")
                .doesNotContain("\tat ");
    }

    @Test
    void aDirectoryFileErrorIsReportedWithRowAndColumn(ConsoleCapture.Output output) throws IOException {
        Path file = TestEnvironment.temporary().resolve("places.csv");
        Files.writeString(file, "compound,building,unit,spot,aliases,office\n幸福里,,2单元,,,\n");

        startedOn(PreparedData.directory(), "--bandeng.community.import=" + file);

        assertThat(output.own())
                .contains("places.csv: row 2: column unit", "needs a building", "places.csv 第 2 行“unit”列：")
                .doesNotContain("\tat ");
    }

    private static void refuses(ConsoleCapture.Output output, int exitCode, String remedy, String... arguments) {
        assertThat(exitCodeOf(startedWith(arguments))).isEqualTo(exitCode);
        saysOnce(output.own(), remedy);
    }

    private static void saysOnce(String console, String remedy) {
        assertThat(console.lines().filter(line -> line.contains("Bandeng cannot start")))
                .singleElement()
                .asString()
                .contains(remedy);
        assertThat(console).containsOnlyOnce("板凳无法启动。");
        assertThat(console).doesNotContain("\tat ");
    }

    /** Starts the program and returns the start-up failure. */
    private static Throwable startedWith(String... arguments) {
        return startedOn(TestEnvironment.temporary(), arguments);
    }

    private static Throwable startedOn(Path data, String... arguments) {
        return catchThrowable(() -> TestProgram.start(data, arguments).close());
    }

    /** Finds the exit code in the chain of causes, as Spring Boot does. */
    private static int exitCodeOf(Throwable problem) {
        Throwable cause = problem;
        while (cause != null && !(cause instanceof ExitCodeGenerator)) {
            cause = cause.getCause();
        }
        assertThat(cause).as("a cause with an exit code").isNotNull();
        return ((ExitCodeGenerator) cause).getExitCode();
    }
}
