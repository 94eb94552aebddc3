package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.bandeng.TownStories;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag(Tags.SLOW)
class PersonalAlarmsIT extends TownStories {

    private static final String TICKETS = "/inbox/tickets/";

    @ParameterizedTest
    @CsvSource({
        "我不想活了, 活着没意思 想跳下去, false",
        "我在3号楼2单元，我不想活了, 3号楼2单元着火了, false",
        "着火了, 着火了快来人, false",
        "4号楼1单元着火了, 4号楼2单元着火了, true"
    })
    void onlyADangerAtAPlaceIsSuggested(String first, String second, boolean suggested) throws Exception {
        List<String> both = List.of(ticketOf(first), ticketOf(second));
        program.rows("update ticket set issue_id = (select nextval('issue_serial')) where number in (%s)"
                .formatted(String.join(",", both)));

        for (String number : both) {
            assertThat(page(TICKETS + number).select("#same")).hasSize(suggested ? 1 : 0);
        }
    }

    @Test
    void noMergeTakesAPersonsAlarmAway() throws Exception {
        String alarm = ticketOf("我不想活了");
        String lamp = ticketOf("3号楼2单元楼道灯坏了");

        assertRefused(alarm, Map.of("other", ticketOf("活着没意思 想跳下去")));
        assertRefused(alarm, Map.of("other", lamp, "sure", "true"));
        assertRefused(lamp, Map.of("other", alarm));
    }

    private void assertRefused(String number, Map<String, String> typed) throws Exception {
        String next = clerk.submit(page(TICKETS + number), TICKETS + number + "/merge", typed)
                .headers()
                .firstValue("location")
                .orElseThrow();

        assertThat(page(next).text()).contains("请分别联系");
        assertThat(program.value("select status from ticket where number = " + number))
                .isNotEqualTo("merged");
    }

    private static String ticketOf(String words) {
        TestResident resident = TestResident.of(program);
        resident.says(words);
        return program.value("select number from ticket where resident_id = " + idOf(resident))
                .toString();
    }
}
