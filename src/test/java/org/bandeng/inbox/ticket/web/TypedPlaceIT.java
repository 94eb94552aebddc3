package org.bandeng.inbox.ticket.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.bandeng.TownStories;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.support.Tags;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.chat.WebReports;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The assignee must read everything that was typed about the place. */
@Tag(Tags.SLOW)
class TypedPlaceIT extends TownStories {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2号楼2单元101             | 幸福里2号楼2单元101
            幸福里2号楼2单元101室      | 幸福里2号楼2单元101
            二栋二单元101             | 幸福里2号楼2单元101
            2-2-101                  | 幸福里2号楼2单元101
            2号楼2单元3楼             | 幸福里2号楼2单元3层
            2号楼2单元101和102        | 幸福里2号楼2单元101（2号楼2单元101和102）
            幸福里2号楼2单元楼梯拐角   | 幸福里2号楼2单元楼梯拐角
            """)
    void staffAndResidentsKeepTheRoom(String typed, String stored) throws Exception {
        String path = tries("/inbox/report", "", "category=lighting", "words=灯不亮", "place=" + typed, "name=刘大爷");
        Ticket registered = ticket(TicketNumber.parse(found(path, "(\\d+)")).orElseThrow());

        assertThat(registered.placeText()).isEqualTo(stored);
        assertThat(registered.place()).isNotNull();
        assertThat(reportedOnThePage(typed).placeText()).isEqualTo(stored);
    }

    @Test
    void aReportWithoutAPlaceHasTheRoomOfTheHome() {
        assertThat(reportedOnThePage("").placeText()).isEqualTo("幸福里4号楼1单元502");
    }

    @Test
    void theSuggestedPlaceHasTheRoom() throws Exception {
        String words = URLEncoder.encode("2号楼2单元101的水管漏了", StandardCharsets.UTF_8);

        assertThat(clerk.get("/inbox/report-suggestion?words=" + words).body()).contains("\"幸福里2号楼2单元101\"");
    }

    @Test
    void aContactCardTakesTheRoomFromTheAddress() throws Exception {
        String resident = idOf(livingAt("4号楼1单元502"));

        tries("/inbox/residents/" + resident, "/contact", "place=2号楼2单元101");

        assertThat(program.value("select home_room from resident where id = " + resident))
                .isEqualTo("101");
    }

    private static Ticket reportedOnThePage(String place) {
        Resident resident = program.bean(ResidentRepository.class)
                .find(new ResidentId(Long.parseLong(idOf(livingAt("4号楼1单元502")))))
                .block();
        return program.bean(WebReports.class).open(resident, "灯不亮", place, null).block();
    }
}
