package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.support.Clerk;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.security.crypto.password.PasswordEncoder;

/** A viewer sees tickets but no personal data. */
@Tag(Tags.SLOW)
class ViewerPrivacyIT {

    private static final String PHONE = "13912345678";

    private final TestProgram program = TestEnvironment.program();

    @Test
    @Tag(Tags.MAIN_PATH)
    void pagesAndExportsHideNamesAndPhoneNumbersFromViewers() throws Exception {
        TestEnvironment.weChat().works();
        TicketNumber number = TestResident.of(program).reports("3号楼2单元楼道灯坏了我叫王建国电话" + PHONE);
        Staff.wangFang(program).does(TicketAction.NOTE, number, "打过电话 " + PHONE + "，没人接");
        String text = "?text=" + number;

        Clerk handler = somebody(StaffMember.Role.HANDLER);
        assertThat(handler.get("/inbox/tickets/" + number).body()).contains(PHONE);

        Clerk viewer = somebody(StaffMember.Role.VIEWER);
        Map<String, String> seen = Map.of(
                "list", viewer.get("/inbox" + text).body(),
                "ticket", viewer.get("/inbox/tickets/" + number).body(),
                "panel", viewer.get("/inbox/tickets/" + number + "/panel").body(),
                "csv", viewer.get("/inbox/tickets.csv" + text).body(),
                "xlsx", unzipped(viewer.download("/inbox/tickets.xlsx" + text)),
                "queue", viewer.get("/inbox?rows=1000").body());
        assertThat(seen).allSatisfy((where, body) -> assertThat(body).as(where).contains(number.toString()));
        assertThat(seen).allSatisfy((where, body) -> assertThat(body).as(where).doesNotContain(PHONE, "王建国"));
        String guess = ".csv?text=" + PHONE.substring(0, 7);
        assertThat(handler.get("/inbox/tickets" + guess).body()).contains(number + ",");
        assertThat(viewer.get("/inbox/tickets" + guess).body())
                .as("a search confirms no hidden digit")
                .doesNotContain(number + ",");
        assertThat(viewer.get("/inbox/volunteers").statusCode()).isEqualTo(403);
    }

    private Clerk somebody(StaffMember.Role role) throws Exception {
        String username = "eyes" + System.nanoTime();
        program.bean(StaffRepository.class)
                .add(username, "周明", role, program.bean(PasswordEncoder.class).encode(Staff.PASSWORD))
                .block();
        Clerk clerk = new Clerk(program);
        clerk.logIn(username, Staff.PASSWORD);
        return clerk;
    }

    private static String unzipped(byte[] workbook) throws Exception {
        Path file = Files.write(TestEnvironment.temporary().resolve("tickets.xlsx"), workbook);
        StringBuilder text = new StringBuilder();
        try (ZipFile zip = new ZipFile(file.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                text.append(new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return text.toString();
    }
}
