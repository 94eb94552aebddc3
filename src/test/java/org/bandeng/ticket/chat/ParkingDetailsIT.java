package org.bandeng.ticket.chat;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.TownStories;
import org.bandeng.api.TicketResourceMapper;
import org.bandeng.community.ParkingDetails;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ResidentId;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffMember;
import org.bandeng.portal.SignedLinkService;
import org.bandeng.support.Clerk;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketDataStore;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRelations;
import org.bandeng.ticket.TicketVisibility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.transaction.reactive.TransactionalOperator;

@Tag(Tags.SLOW)
class ParkingDetailsIT extends TownStories {

    private final TestResident resident = TestResident.of(program);

    @Test
    @Tag(Tags.MAIN_PATH)
    void aPlateThatIsSentLaterReachesEverybodyWhoWorksOnIt() throws Exception {
        String receipt = resident.says("我的车位被人占了，地库D区61号");
        TicketNumber number = TestResident.numberIn(receipt);
        assertThat(receipt).contains("车牌发给我").doesNotContain("车位号");

        assertThat(resident.says("甘d·73k15 银色的")).contains("车牌 甘D73K15", "编号 " + number);

        assertThat(ticket(number).parking()).isEqualTo(new ParkingDetails("甘D73K15", "D区61号", ""));
        assertThat(page("/inbox/tickets/" + number).select("#parking").text()).contains("甘D73K15", "D区61号");
        assertThat(clerk.get("/inbox/tickets.csv?q=73K15").body()).contains("车牌,车位,桩号", "甘D73K15,D区61号");
        assertThat(program.bean(TicketResourceMapper.class)
                        .map(ticket(number), same -> same, (_, price) -> price)
                        .block()
                        .plate())
                .isEqualTo("甘D73K15");
    }

    @Test
    void theWorkerIsToldWhichCharger() {
        TicketNumber number = resident.reports("充电棚的充电桩屏幕不亮");

        assertThat(resident.says("17")).contains("桩号 17号");

        assertThat(hears(fitterZhao, "桩号 17号")).contains(number.toString());
    }

    @Test
    void numbersBesideThePlaceAreKept() {
        resident.says("充电桩插上没反应");

        TicketNumber number = resident.reports("就在充电棚 8号插口");

        assertThat(ticket(number).parking().charger()).isEqualTo("8号插口");
        assertThat(ticket(number).summary()).containsOnlyOnce("8号插口");
    }

    @Test
    void staffCorrectAndFindThem() throws Exception {
        TicketNumber number = resident.reports("东门有辆车停在人行道上 青A20417");

        sends("/inbox/tickets/" + number, "/parking", "plate=青a90471");

        assertThat(ticket(number).parking().plate()).isEqualTo("青A90471");
        assertThat(clerk.get("/inbox/tickets.csv?q=a90471").body()).contains(number.toString());
    }

    @Test
    void aMergeKeepsTheDuplicatesNumbers() throws Exception {
        TicketNumber target = resident.reports("7号楼楼下有辆车乱停");
        // A taken bay is a matter for today, and would outlast an ordinary ticket.
        sends("/inbox/tickets/" + target, "/priority", "priority=today");
        TicketNumber duplicate = TestResident.of(program).reports("9号楼楼下我的车位F区12号被陕B60233占了");

        program.bean(TicketRelations.class)
                .merge(
                        duplicate,
                        ticket(duplicate).version(),
                        target,
                        Staff.wangFang(program).id())
                .block();

        assertThat(ticket(target).parking()).isEqualTo(new ParkingDetails("陕B60233", "F区12号", ""));
    }

    @Test
    void theTicketsPageTakesThemToo() throws Exception {
        TicketNumber number = resident.reports("西门有辆车停了半年没动");
        String path = "/r/t/" + program.bean(SignedLinkService.class).token(ticket(number));

        program.bean(WebComments.class)
                .add(ticket(number).resident(), ticket(number).id(), "车牌是蒙C55120", null)
                .block();

        assertThat(shown(new Clerk(program), path).select("dl").text()).contains("车牌 蒙C55120");
    }

    @Test
    void aPlateIsPersonalData() {
        Ticket ticket = ticket(resident.reports("南门有辆车乱停 晋K40862"));
        TicketVisibility viewer = new TicketVisibility(null, StaffMember.Role.VIEWER, Scope.EVERYWHERE);

        assertThat(viewer.mask(ticket).parking().plate()).isEqualTo("晋K4****");
        assertThat(ticket.asSeenBy(
                                new ResidentId(0),
                                program.bean(PlaceRepository.class).directory().block())
                        .parking())
                .isEqualTo(ParkingDetails.NONE);

        program.bean(TicketDataStore.class)
                .eraseWords(new TicketDataStore.EndedTicket(
                        ticket.id().value(), ticket.number().value(), ticket.resident(), ticket.place()))
                .as(program.bean(TransactionalOperator.class)::transactional)
                .block();
        assertThat(ticket(ticket.number()).parking()).isEqualTo(ParkingDetails.NONE);
    }
}
