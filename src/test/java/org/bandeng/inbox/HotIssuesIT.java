package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bandeng.community.PlaceId;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffMember;
import org.bandeng.support.Clerk;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.issue.IssueRepository;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reports of the same problem are grouped into one issue for staff. */
@Tag(Tags.SLOW)
class HotIssuesIT {

    private final TestProgram program = TestEnvironment.program();
    private final FakeWeChat weChat = TestEnvironment.weChat();
    private final Clerk clerk = new Clerk(program);

    @BeforeEach
    void aClerkIsAtHerDesk() throws Exception {
        weChat.works();
        clerk.logIn("admin", Staff.PASSWORD);
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void onlyReportsOfTheSameProblemAreGrouped() throws Exception {
        TicketNumber first = register("9号楼1单元", "广场上跳舞的音响震得窗户响，我叫李桂芳", "noise");
        TicketNumber second = register("9号楼2单元", "广场跳舞音响太吵了", "noise");
        TicketNumber dog = register("9号楼2单元", "隔壁的狗一直叫", "noise");

        await().untilAsserted(() -> assertThat(same(first)).contains(second.toString()));
        assertThat(same(first)).doesNotContain(dog.toString());
        Document page = page("/inbox?view=hot");
        String issue = page.select(".issue:contains(" + first + ")").text();
        assertThat(issue).contains("噪音扰民", "2 件", "2 人", second.toString()).doesNotContain("李桂芳", dog.toString());
    }

    @Test
    void repairsInTwoFlatsAreTwoProblems() {
        TicketNumber one = register("7号楼1单元", "卧室的门锁坏了打不开", "home-repair");
        program.rows("update ticket set place_text = place_text || '301' where number = " + one);
        await().untilAsserted(() -> assertThat(issueOf(one)).isNotEmpty());
        TicketNumber other = register("7号楼1单元", "卧室的门锁坏了打不开", "home-repair");

        await().untilAsserted(() -> assertThat(issueOf(other)).isNotEmpty());
        assertThat(issueOf(other)).isNotEqualTo(issueOf(one));
        TicketRepository tickets = program.bean(TicketRepository.class);
        assertThat(tickets.byNumber(other).flatMap(tickets::recurrence).block()).isOne();
    }

    @Test
    void anIssueIsHiddenIfOneOfItsTicketsIsOutOfScope() {
        TicketNumber one = register("6号楼1单元", "工地半夜打桩吵得睡不着", "noise");
        TicketNumber other = register("6号楼2单元", "工地半夜打桩太吵睡不着", "noise");
        await().untilAsserted(() -> assertThat(issueOf(one)).isNotEmpty().isEqualTo(issueOf(other)));
        Set<PlaceId> all = program.bean(TicketRepository.class)
                .ofIssue(Long.parseLong(issueOf(one)), Instant.EPOCH, 100)
                .map(Ticket::place)
                .collect(Collectors.toSet())
                .block();

        assertThat(hotIssuesIn(all)).contains(issueOf(one));
        assertThat(hotIssuesIn(Set.of(all.iterator().next()))).doesNotContain(issueOf(one));
    }

    private List<String> hotIssuesIn(Set<PlaceId> places) {
        return program.bean(IssueRepository.class)
                .hottest(new TicketVisibility(null, StaffMember.Role.VIEWER, Scope.of(places)), 50)
                .map(issue -> String.valueOf(issue.id()))
                .collectList()
                .block();
    }

    @Test
    void aCorrectedTicketJoinsSimilarTickets() throws Exception {
        TicketNumber one = register("8号楼1单元", "楼道里黑漆漆的灯不亮", "lighting");
        TicketNumber two = register("8号楼1单元", "楼道灯不亮黑漆漆的", "facilities");
        await().untilAsserted(() -> assertThat(issueOf(two)).isNotEmpty());
        assertThat(same(two)).doesNotContain(one.toString());

        clerk.submit(
                page("/inbox/tickets/" + two),
                "/inbox/tickets/%s/category".formatted(two),
                Map.of("category", "lighting"));

        await().untilAsserted(() -> assertThat(same(two)).contains(one.toString()));
        clerk.withdrawsCorrections();
    }

    @Test
    void theFirstTicketOfAGroupLeavesItWhenItsPlaceIsCorrected() throws Exception {
        TicketNumber founder = register("5号楼1单元", "健身器材坏了三天没人修", "facilities");
        TicketNumber other = register("5号楼1单元", "健身器材坏了没人修三天了", "facilities");
        await().untilAsserted(() -> assertThat(same(founder)).contains(other.toString()));

        clerk.submit(
                page("/inbox/tickets/" + founder),
                "/inbox/tickets/%s/place".formatted(founder),
                Map.of("place", "幸福里东门", "name", ""));

        await().untilAsserted(() -> assertThat(issueOf(founder)).isNotEmpty());
        assertThat(same(other)).doesNotContain(founder.toString());
    }

    @Test
    void lampReportsFromDifferentUnitsAreNotGrouped() throws Exception {
        TicketNumber here = register("7号楼1单元", "楼道灯坏了", "lighting");
        TicketNumber there = register("7号楼2单元", "楼道灯坏了", "lighting");

        await().untilAsserted(() -> assertThat(issueOf(there)).isNotEmpty());
        assertThat(same(here)).doesNotContain(there.toString());
    }

    @Test
    void reportsWithoutAPlaceAreGroupedWithEachOther() {
        TicketNumber one = register("7号楼1单元", "物业费账目从来不公开", "property-mgmt");
        TicketNumber other = register("8号楼2单元", "物业费账目从来不公开", "property-mgmt");
        await().until(() -> !issueOf(one).isEmpty() && !issueOf(other).isEmpty());

        program.rows("update ticket set place_id = null, issue_id = null where number in (%s, %s) returning id"
                .formatted(one, other));

        await().untilAsserted(() -> assertThat(issueOf(one)).isNotEmpty().isEqualTo(issueOf(other)));
    }

    private TicketNumber register(String place, String words, String category) {
        TestResident resident = TestResident.of(program);
        resident.says("你好");
        return Staff.wangFang(program).registersFor(resident.openId(), category, place, words);
    }

    private String issueOf(TicketNumber number) {
        return (String) program.value("select coalesce(issue_id::text, '') from ticket where number = " + number);
    }

    private String same(TicketNumber number) throws Exception {
        return page("/inbox/tickets/" + number).select(".panel-same").text();
    }

    private Document page(String path) throws Exception {
        return Jsoup.parse(clerk.get(path).body());
    }
}
