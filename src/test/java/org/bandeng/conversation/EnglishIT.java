package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.support.ResidentTickets;
import org.bandeng.support.Staff;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A tenant without Chinese gets from the report to the rating. */
class EnglishIT {

    private static final String CHINESE = "\\p{IsHan}";

    private final TestProgram program = TestEnvironment.program();
    private final TestResident emma = TestResident.of(program);
    private final ResidentTickets tickets = new ResidentTickets(program, emma);
    private final Staff wang = Staff.wangFang(program);

    @BeforeEach
    void weChatWorks() {
        TestEnvironment.weChat().works();
    }

    @Test
    void theWholeLoopIsEnglish() {
        assertThat(emma.says("The light is broken")).contains("Which building").doesNotContainPattern(CHINESE);
        assertThat(apart(emma.says("building 3, unit 2, room 501")))
                .contains("ticket " + number(), "building 3, unit 2, room 501");
        assertThat(emma.says("It started on Monday")).contains("ticket " + number());
        assertThat(emma.sendsPicture("lamp")).contains("photo").doesNotContainPattern(CHINESE);
        assertThat(tickets.each("summary"))
                .singleElement()
                .asString()
                .contains("The light is broken", "It started on Monday");

        wang.does(TicketAction.ACCEPT, number(), "");
        assertThat(push("has been accepted by")).contains("It should be done by");
        assertThat(emma.says("Any news?")).contains("has been accepted");

        assertThat(emma.event("CLICK", "查进度")).contains("has been accepted");

        wang.resolves(number(), "New bulb");
        assertThat(push("is resolved")).contains("New bulb", "How did we do?", "Very satisfied");
        assertThat(emma.taps("rate:" + number() + ":5", "Very satisfied")).contains("a score of 5");
        assertThat(tickets.each("status")).containsExactly("closed");
    }

    @Test
    void aLowTypedScoreReopens() {
        resolvedLamp();

        assertThat(emma.says("1")).contains("is open again");
        assertThat(tickets.each("open")).containsExactly(true);
    }

    @Test
    void notFixedReopens() {
        resolvedLamp();

        assertThat(emma.says("The light is still broken")).contains("is open again");
        assertThat(tickets.each("open")).containsExactly(true);
    }

    @Test
    void aChineseSentenceChangesTheLanguageBack() {
        reportsLamp();
        emma.says("已经坏了好几天了");
        emma.says("ok");

        wang.does(TicketAction.ACCEPT, number(), "");

        assertThat(push("已接单")).contains("编号 " + number());
    }

    @Test
    void everyReplyInAnEmergencyHasItsLine() {
        assertThat(emma.says("my father is not breathing"))
                .startsWith("Call 120")
                .contains("chest")
                .doesNotContainPattern(CHINESE);
        assertThat(emma.says("building 3, unit 2, room 501")).contains("Call 120", "room 501");
        assertThat(emma.says("ok")).contains("chest");

        assertThat(tickets.each("urgent")).containsExactly(true);
        assertThat(tickets.each("place_text")).containsExactly("幸福里3号楼2单元501");
    }

    @Test
    void aPersonIsFetched() {
        emma.says("Can I speak to a real person?");

        assertThat(emma.says("How do I pay the fee?")).startsWith("Our staff can read");
        assertThat(program.value("select with_staff_since from resident where open_id = '" + emma.openId() + "'"))
                .isNotNull();
    }

    @Test
    void aLampThatANeighbourHasReportedIsFollowed() {
        TicketNumber lamp = TestResident.of(program).reports("11号楼4单元楼道灯坏了");

        assertThat(emma.says("The stair light in building 11, unit 4 is broken"))
                .contains("already reported")
                .doesNotContainPattern(CHINESE);
        assertThat(emma.says("yes, same one")).containsIgnoringCase("ticket " + lamp);
        assertThat(tickets.each("number")).isEmpty();
    }

    private void reportsLamp() {
        apart(emma.says("The light in building 3, unit 2 is broken"));
    }

    /** Other tests have reported a lamp there too. */
    private String apart(String reply) {
        return reply.contains("already reported") ? emma.says("no") : reply;
    }

    private void resolvedLamp() {
        reportsLamp();
        wang.does(TicketAction.ACCEPT, number(), "");
        wang.resolves(number(), "New bulb");
        push("is resolved");
    }

    private TicketNumber number() {
        return TicketNumber.parse(tickets.each("number").get(0).toString()).orElseThrow();
    }

    private String push(String words) {
        return TestEnvironment.weChat().awaitPush(emma.openId(), words).toString();
    }
}
