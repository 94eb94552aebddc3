package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Map;
import org.bandeng.directory.importer.DirectoryImportService.NamedFile;
import org.bandeng.support.Clerk;
import org.bandeng.support.SeveralEstates;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A ticket is with one organisation, and goes up from the company to the estate's community and the town. */
@Tag(Tags.SLOW)
class TicketHoldersIT extends CompanyStories {
    private static final String LAMP = "石油北苑3号楼2单元楼道灯坏了";

    @Test
    @Tag(Tags.MAIN_PATH)
    void aLateTicketGoesToItsOwnCommunityAndThenToTheTown() {
        TestResident resident = TestResident.of(program);
        Ticket repair = reports(resident, LAMP);

        clock.goOn(Duration.between(clock.instant(), repair.dueAt()).plusMinutes(1));
        hears(resident, "已上报石油社区");
        assertThat(hears(managerHan, "上报到石油社区")).contains(repair.number().toString());

        clock.goOn(Duration.between(clock.instant(), ticket(repair.number()).dueAt())
                .plusMinutes(1));
        hears(resident, "已上报社区服务中心");
    }

    @Test
    void aCompanySeesButCannotEndWhatHasGoneUp() throws Exception {
        Ticket repair = reports(TestResident.of(program), LAMP);
        wangFang.does(TicketAction.ESCALATE, repair.number(), "物业一直没修");

        assertThat(company.fillIn(shown(company, path(repair)), path(repair) + "/withdraw", "note=不用办"))
                .contains("with-community");
        company.submit(
                shown(company, path(repair)),
                path(repair) + "/dispatch",
                Map.of("assignee", staffId("朱电工"), "level", "compound"));

        assertThat(ticket(repair.number()))
                .extracting(Ticket::office, Ticket::assignee)
                .containsExactly("石油社区", id("朱电工"));
    }

    @Test
    void aCompanyEndsNoTicketInSilence() throws Exception {
        Ticket repair = reports(TestResident.of(program), LAMP);
        Document page = shown(company, path(repair));
        assertThat(page.select("#discard-form")).isEmpty();

        page.selectFirst("#accept-form").attr("action", path(repair) + "/discard");

        assertThat(company.fillIn(page, path(repair) + "/discard")).contains("discard-firm");
    }

    @Test
    void aServiceTeamOrAVolunteerWorksOnWhatTheCommunityHolds() {
        linked("梁师傅");
        linked("罗大姐");

        assertThat(reports(TestResident.of(program), "家属院2号楼1单元楼道灯坏了"))
                .extracting(Ticket::office, Ticket::assignee)
                .containsExactly("石油社区", id("梁师傅"));
        assertThat(reports(livingAt("石油北苑3号楼2单元501"), "楼上半夜跳绳太吵了"))
                .extracting(Ticket::office, Ticket::assignee)
                .containsExactly("石油社区", id("罗大姐"));
    }

    @Test
    void aCompanySeesOnlyItsOwnTicketsAndEmergencies() throws Exception {
        Ticket own = reports(TestResident.of(program), LAMP);
        Ticket fire = reports(TestResident.of(program), "石油北苑5号楼1单元着火了");
        Ticket foreign = reports(TestResident.of(program), "金水湾3号楼2单元楼道灯坏了");
        Ticket foreignFire = reports(TestResident.of(program), "金水湾5号楼1单元着火了");

        assertThat(company.get("/inbox/tickets.csv").body())
                .contains(own.number() + ",", fire.number() + ",")
                .doesNotContain(foreign.number() + ",", foreignFire.number() + ",");
    }

    @Test
    void anEstatesNewCompanyTakesOver() throws Exception {
        TestResident resident = TestResident.of(program);
        Ticket open = reports(resident, LAMP);
        Ticket done = reports(TestResident.of(program), "石油北苑5号楼门口路灯不亮");
        company.submit(shown(company, path(done)), path(done) + "/accept", Map.of());
        wangFang.resolves(done.number(), "换好了");
        assertThat(ticket(done.number()).assignee()).isEqualTo(id("韩经理"));
        Clerk successor = dispatcher("胡经理", "hu");

        imports(new NamedFile("town.csv", SeveralEstates.HEADER + estate("石油北苑", "金地物业")));

        await().until(() -> ticket(open.number()).office().equals("金地物业"));
        assertThat(ticket(open.number()).assignee())
                .as("the old company's electrician is not asked")
                .isNull();
        hears(resident, "金地物业");
        assertThat(successor.get(path(open)).statusCode()).isEqualTo(200);
        assertThat(company.get(path(open)).statusCode()).isEqualTo(404);
        assertThat(company.get(path(done)).statusCode()).isEqualTo(404);
        assertThat(company.get("/inbox/tickets.csv?view=all").body()).doesNotContain("石油北苑");
    }
}
