package org.bandeng.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.zip.ZipFile;
import org.bandeng.BandengCommand;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.ResidentId;
import org.bandeng.support.Staff;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.junit.jupiter.api.Test;

/** Backs up a running program and restores the backup into an empty data directory. */
class BackupIT {

    private final Path file = TestEnvironment.temporary().resolve("bandeng.zip");
    private final ByteArrayOutputStream console = new ByteArrayOutputStream();

    @Test
    void aLiveBackupRestoresIntoAnEmptyServer() throws IOException {
        Path broken = TestEnvironment.temporary();
        TicketNumber number;
        TestResident auntLi;
        try (TestProgram program =
                TestProgram.start(broken, TestEnvironment.arguments("--bandeng.wechat.compatible=true"))) {
            auntLi = TestResident.of(program);
            number = auntLi.reports("3号楼2单元楼道灯坏了");
            program.bean(PhoneContacts.class).add("孙奶奶", "13800001111").block();

            assertThat(run("backup", broken, "--bandeng.master-key=rotated"))
                    .as(said())
                    .isZero();
            try (ZipFile zip = new ZipFile(file.toFile())) {
                assertThat(zip.getInputStream(zip.getEntry("files/master-key")))
                        .as("a key in the settings is the one in use")
                        .hasContent("rotated");
            }

            assertThat(run("backup", broken)).as(said()).isZero();
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-------");
        }

        Path bought = TestEnvironment.temporary();
        assertThat(run("restore", bought)).as(said()).isZero();

        try (TestProgram program = TestProgram.start(
                bought,
                TestEnvironment.arguments(
                        "--bandeng.wechat.compatible=true",
                        "--spring.flyway.locations=classpath:db/migration,classpath:db/next-release"))) {
            assertThat(bought.resolve("backups"))
                    .as("the later release changes the tables, and saves them first")
                    .isDirectoryContaining("glob:**/schema-*.zip");
            assertThat(auntLi.via(program).says("查进度")).contains("编号 " + number);
            assertThat(auntLi.via(program).reports("5号楼1单元电梯总是抖").value())
                    .as("no number is given twice")
                    .isGreaterThan(number.value());
            ResidentId grandma =
                    new ResidentId((long) program.value("select id from resident where phone is not null"));
            assertThat(program.bean(PhoneContacts.class).find(grandma).block().phone())
                    .as("the key of the numbers came along")
                    .isEqualTo("13800001111");
            Staff.wangFang(program).writes(number, "师傅来了。");
        }

        assertThat(run("restore", bought)).isEqualTo(1);
        assertThat(said()).contains("There are tickets in this database", "--replace");
        assertThat(run("restore", bought, "--replace")).as(said()).isZero();
    }

    @Test
    void aFileThatIsNoBackupIsRefused() throws IOException {
        Files.writeString(file, "no backup");

        assertThat(run("restore", TestEnvironment.temporary())).isEqualTo(1);
        assertThat(said()).contains("That did not work");
    }

    private int run(String command, Path data, String... more) {
        String[] arguments = new String[4 + more.length];
        arguments[0] = command;
        arguments[1] = file.toString();
        arguments[2] = "--bandeng.data-dir=" + data;
        arguments[3] = "--bandeng.embedded.binaries=" + TestProgram.BINARIES;
        System.arraycopy(more, 0, arguments, 4, more.length);
        return BandengCommand.run(new PrintStream(console, true, StandardCharsets.UTF_8), arguments)
                .orElseThrow();
    }

    private String said() {
        return console.toString(StandardCharsets.UTF_8);
    }
}
