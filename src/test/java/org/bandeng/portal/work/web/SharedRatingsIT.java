package org.bandeng.portal.work.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import org.bandeng.api.ApiClient;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.support.Clerk;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.chat.TicketLinks;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A reporter and two neighbours rate the same repair. */
@Tag(Tags.SLOW)
class SharedRatingsIT extends PhoneStories {

    private static final String COMPLAINT = "三楼的还是不亮";

    private final TestResident upstairs = TestResident.of(program);
    private final TestResident downstairs = TestResident.of(program);
    private final Clerk clerk = new Clerk(program);
    private String link;
    private TicketNumber lamp;

    @BeforeEach
    void theLampIsRepaired() throws Exception {
        clerk.logIn("admin", Staff.PASSWORD);
        StaffId zhao = colleague(StaffMember.Role.STEWARD);
        lamp = assign(report("lighting", "楼道灯坏了"), zhao);
        link = linkTo(zhao, lamp);
        for (TestResident neighbour : List.of(upstairs, downstairs)) {
            neighbour.says("你好");
            long id = (long) program.value("select id from resident where open_id = '" + neighbour.openId() + "'");
            service.join(lamp, new ResidentId(id), "").block();
        }
        service.change(lamp, TicketCommand.of(TicketAction.ACCEPT, Actor.steward(zhao), ""))
                .block();
        service.change(lamp, TicketCommand.fixed(Actor.steward(zhao), "换了灯泡")).block();
        List.of(auntLi, upstairs, downstairs).forEach(each -> weChat.awaitPush(each.openId(), "换了灯泡"));
    }

    @Test
    void everyRatingCounts() throws Exception {
        auntLi.says("5");
        upstairs.says("2分，" + COMPLAINT);
        downstairs.says("4");

        assertThat(Jsoup.parse(clerk.get("/inbox/figures/ratings?number=" + lamp)
                                .body())
                        .select("dt:containsOwn(满意率) + dd")
                        .first()
                        .text())
                .isEqualTo("67% 2/3");
        assertThat(clerk.get("/inbox/tickets.csv?view=all&text=" + lamp).body().lines())
                .anyMatch(line -> line.startsWith(lamp + ",") && line.contains(",2,") && line.contains(",5、2、4,"));
        ApiClient api = ApiClient.as(program, StaffMember.Role.VIEWER);
        assertThat(api.get("/tickets/" + lamp).body().get("ratings")).hasToString("[5,2,4]");
        api.leave();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2|%s", "2分，%s", "4|%s", "2|没有|%s"})
    void aNeighboursWordsReachTheRepairer(String messages) throws Exception {
        aNeighbourComplains(messages);

        assertThat(ticket(lamp).status().isOpen()).isFalse();
        assertThat(open(link).select(".remark").text()).contains(COMPLAINT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s", "4分，%s"})
    void aNeighboursClearRelapseReopensTheTicket(String messages) throws Exception {
        aNeighbourComplains(messages);

        assertThat(ticket(lamp).status().isOpen()).isTrue();
    }

    private void aNeighbourComplains(String messages) throws Exception {
        auntLi.says("5");
        downstairs.says("4");
        for (String message : messages.formatted(COMPLAINT).split("\\|", -1)) {
            upstairs.says(message);
        }
        assertThat(Jsoup.parse(clerk.get("/inbox/tickets/" + lamp).body()).text())
                .contains(COMPLAINT);
    }

    @ParameterizedTest
    @CsvSource({"2 三楼的还是不亮, [2]", "2 单元的还不亮, []", "3 楼还不亮, []"})
    void aBareScoreBeforeACommentCounts(String words, String ratings) throws Exception {
        upstairs.says(words);

        ApiClient api = ApiClient.as(program, StaffMember.Role.VIEWER);
        assertThat(api.get("/tickets/" + lamp).body().get("ratings")).hasToString(ratings);
        api.leave();
    }

    @Test
    void aRemarkAfterAGoodRatingReachesTheRepairer() throws Exception {
        upstairs.says("5");
        upstairs.says("师傅来得快");

        assertThat(open(link).select(".remark").text()).contains("师傅来得快");
    }

    @Test
    void theReporterDoesNotReadANeighboursWords() throws Exception {
        upstairs.says("2分，我是302的李芳，电话13705550193");

        String link = program.bean(TicketLinks.class).pageOf(ticket(lamp)).orElseThrow();
        assertThat(open(link.substring(link.indexOf("/r/t/"))).text())
                .contains("有邻居评价了", "有邻居补充了情况")
                .doesNotContain("李芳", "13705550193", "您补充了", "您评价了");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "2分，"})
    void erasureTakesOnlyThatNeighboursWords(String rating) {
        downstairs.says("4分，还是不亮");
        upstairs.says(rating + "我家302还是不亮");
        String notes =
                "select string_agg(note, '|' order by e.id) from ticket_event e join ticket t on t.id = ticket_id"
                        + " where actor = 'neighbour' and type <> 'rate' and note <> '' and number = " + lamp;
        assertThat(program.value(notes)).asString().contains("我家302");

        upstairs.event("user_authorization_revoke", "");

        await().untilAsserted(() ->
                assertThat(program.value(notes)).asString().endsWith("还是不亮").doesNotContain("302"));
        assertThat(program.rows("select 1 from message where concat(content, facts) like '%我家302还是不亮%'"))
                .isEmpty();
    }
}
