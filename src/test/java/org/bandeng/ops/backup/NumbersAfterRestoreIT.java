package org.bandeng.ops.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import org.bandeng.portal.SignedLinkService;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What was given out between a backup and its restore belongs to nobody else afterwards. */
@Tag(Tags.SLOW)
class NumbersAfterRestoreIT {

    private final Path file = TestEnvironment.temporary().resolve("bandeng.zip");

    /** A ticket as its reporter knows it. */
    private record Report(TestResident resident, TicketNumber number, String link) {

        static Report of(TestProgram program, String words) {
            TestResident resident = TestResident.of(program);
            TicketNumber number = resident.reports(words);
            String token = program.bean(SignedLinkService.class)
                    .token(Objects.requireNonNull(program.bean(TicketRepository.class)
                            .byNumber(number)
                            .block()));
            return new Report(resident, number, "/r/t/" + token);
        }

        int statusOfLink(TestProgram program) throws Exception {
            return new Clerk(program).get(link).statusCode();
        }
    }

    @Test
    void lostLinksStayDeadOnAnyMachine() throws Exception {
        Report saved;
        Report lost;
        try (SampleStores broken = new SampleStores();
                TestProgram program = start(broken)) {
            saved = Report.of(program, "3号楼2单元楼道灯坏了");
            broken.run("backup", file.toString()).succeeds();
            lost = Report.of(program, "5号楼1单元电梯总是抖");
        }

        try (SampleStores bought = new SampleStores()) {
            bought.run("restore", file.toString()).succeeds();
            Report lostAgain;
            TestResident halfway;
            try (TestProgram program = start(bought)) {
                lostAgain = Report.of(program, "2号楼2单元301马桶堵了");
                assertThat(lost.statusOfLink(program)).isEqualTo(404);
                assertThat(lostAgain.number().value())
                        .isGreaterThan(lost.number().value());
                assertThat(saved.statusOfLink(program)).isEqualTo(200);
                halfway = TestResident.of(program);
                halfway.sendsPicture("the-lamp");
                assertThat(halfway.says("楼道灯坏了")).contains("几号楼");
            }

            bought.run("restore", file.toString(), "--replace").succeeds();
            try (TestProgram program = start(bought)) {
                Report stranger = Report.of(program, "6号楼1单元门禁坏了");
                assertThat(stranger.number().value())
                        .isGreaterThan(lostAgain.number().value());
                assertThat(lostAgain.statusOfLink(program)).isEqualTo(404);
                assertThat(lost.statusOfLink(program)).isEqualTo(404);
                assertThat(saved.statusOfLink(program)).isEqualTo(200);

                // Redis still has the conversations about what was lost.
                TestResident stillWaiting = lostAgain.resident().via(program);
                assertThat(stillWaiting.says("还是堵着，快点来")).isNotBlank().doesNotContain("门禁", "故障");
                assertThat(stillWaiting.says("撤回 " + lostAgain.number())).doesNotContain("门禁", "故障");
                assertThat(halfway.via(program).says("1号楼1单元")).contains("编号");

                longerNumbersAreRecognised(program);
            }
        }
    }

    private static void longerNumbersAreRecognised(TestProgram program) {
        for (int serial : List.of(1_190, 11_900, 12_034, 52_345, 123_456)) {
            program.rows("select setval('ticket_serial', %d)".formatted(serial));
            TestResident resident = TestResident.of(program);
            TicketNumber number = resident.reports("%d号楼2单元楼道灯坏了".formatted(serial % 7 + 1));
            resident.reports("东门的垃圾桶满了");

            assertThat(resident.says(number.toString()))
                    .contains("编号 " + number)
                    .doesNotContain("垃圾");
            assertThat(resident.says("查一下" + number)).contains("编号 " + number).doesNotContain("垃圾");
            assertThat(resident.says(number + " 怎么还没人来修")).contains(number.toString());
            assertThat(resident.says("撤回 " + number)).contains("撤回", number.toString());
        }
        assertThat(program.rows("select 1 from ticket where priority = 'emergency'"))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("org.bandeng.ops.backup.ReleaseSample#all")
    void everySequenceSkipsAheadOfAnEarlierRelease(ReleaseSample sample) throws IOException, SQLException {
        String backup = sample.folder().resolve(ReleaseSample.DATABASE).toString();
        try (SampleStores stores = new SampleStores()) {
            stores.run("restore", backup).succeeds();
            assertThat(stores.query("select sequencename from pg_sequences where coalesce(last_value, 0) < 600"))
                    .isEqualTo("[]");

            stores.execute("select setval('ticket_serial', 90000000), setval('ticket_referral_id_seq', 7000000000)");
            stores.run("restore", backup, "--replace").succeeds();

            try (Connection connection = stores.connect()) {
                assertThat(Backup.queryStrings(
                                connection,
                                "select nextval('ticket_serial') || ' ' || nextval('ticket_referral_id_seq')"))
                        .containsExactly("90000001 7000000001");
            }
        }
    }

    private static TestProgram start(SampleStores stores) {
        return TestProgram.start(stores.data(), stores.arguments().toArray(String[]::new));
    }
}
