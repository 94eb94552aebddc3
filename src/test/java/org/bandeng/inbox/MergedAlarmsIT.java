package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.bandeng.TownStories;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRelations;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No merge makes a pressing matter wait. */
@Tag(Tags.SLOW)
class MergedAlarmsIT extends TownStories {

    private static final String BUTTON = "6号楼1单元电梯按钮不亮";
    private static final String TRAPPED = "6号楼1单元电梯困人了";

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theAlarmStaysInEitherDirection(boolean fromAlarm) throws Exception {
        TicketNumber button = reported(BUTTON);
        TicketNumber alarm = reported(TRAPPED);
        Ticket before = ticket(alarm);

        assertThat(fromAlarm ? merges(alarm, button) : merges(button, alarm)).isEqualTo(path(alarm));

        assertThat(ticket(alarm).urgent()).isTrue();
        assertThat(ticket(alarm).assignment()).isEqualTo(before.assignment());
        assertThat(ticket(button).mergedInto()).isEqualTo(before.id());
        assertThat(hears(fitterZhao, "并到工单 " + alarm)).contains("编号 " + button);
        assertThat(heard(fitterZhao, "")).noneMatch(text -> text.contains("不用办"));

        sends(path(button), "/unmerge");
        assertThat(ticket(button).urgent()).isFalse();
        assertThat(ticket(alarm).assignment()).isEqualTo(before.assignment());
    }

    @ParameterizedTest
    @CsvSource({"today, high", "high, normal", "normal, low"})
    void theHigherPriorityStays(String higher, String lower) throws Exception {
        TicketNumber older = reported(BUTTON);
        TicketNumber pressing = reported("7号楼1单元楼道灯坏了");
        sends(path(older), "/priority", "priority=" + lower);
        sends(path(pressing), "/priority", "priority=" + higher);

        assertThat(merges(pressing, older)).isEqualTo(path(pressing));
        assertThat(ticket(pressing).labels().priority().code()).isEqualTo(higher);
    }

    @Test
    void aReversedMergeNeedsConfirmation() throws Exception {
        TicketNumber normal = reported(BUTTON);
        TicketNumber high = wangFang.registersFor(
                livingAt("6号楼1单元101").openId(), ticket(normal).category(), "6号楼1单元", "按钮坏了");
        sends(path(high), "/priority", "priority=high");

        assertThat(tries(path(high), "/merge", "other=" + normal)).contains("problem=unlike");
        assertThat(sends(path(normal), "/merge", "other=" + high)).isEqualTo(path(high));
    }

    @Test
    void whoeverIsOnTheWayKeepsTheAlarm() throws Exception {
        TicketNumber waiting = reported(TRAPPED);
        TicketNumber accepted = reported(TRAPPED);
        wangFang.does(TicketAction.ACCEPT, accepted, "");

        assertThat(merges(accepted, waiting)).isEqualTo(path(accepted));
    }

    @Test
    void aLaterAlarmExtendsNoDeadline() throws Exception {
        TicketNumber first = reported(TRAPPED);
        aMomentPasses();

        assertThat(merges(first, reported(TRAPPED))).isEqualTo(path(first));
    }

    @Test
    void aReportersMergeKeepsThePriority() throws Exception {
        TestResident li = TestResident.of(program);
        TicketNumber kept = li.reports("7号楼1单元楼道灯坏了");
        TicketNumber high = wangFang.registersFor(li.openId(), "lighting", "7号楼1单元", "楼道很黑");
        sends(path(high), "/priority", "priority=high");

        program.bean(TicketRelations.class)
                .mergeByReporter(high, kept, ticket(kept).resident())
                .block();

        assertThat(ticket(kept).labels().priority().code()).isEqualTo("high");
    }

    private String merges(TicketNumber number, TicketNumber into) throws Exception {
        Map<String, String> typed = Map.of("other", into.toString(), "sure", "true");
        return clerk.submit(page(path(number)), path(number) + "/merge", typed)
                .headers()
                .firstValue("location")
                .orElseThrow();
    }

    private static TicketNumber reported(String words) {
        return TestResident.of(program).reports(words);
    }

    private static String path(TicketNumber number) {
        return "/inbox/tickets/" + number;
    }
}
