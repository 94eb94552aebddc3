package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.api.ApiClient;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffMember.Role;
import org.bandeng.support.Clerk;
import org.bandeng.support.Staff;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketVisibility;
import org.jsoup.Jsoup;

/** What residents of 幸福里 tell the community. Each text has words that occur nowhere else in the program. */
final class CompanySecrets {
    static final String CALLER_PHONE = "13705550194";
    static final List<String> WORDS =
            List.of("吃回扣", "两条烟", "先别声张", "还在收黑钱", "闵秀英", "私卖车位", "得了癌症", "离婚的事", "港澳通行证", "已经约谈");

    private final TestProgram program;
    private final Clerk community;

    /** The complaint of a resident who also has a repair with the company. */
    final TicketNumber complaint;

    final TicketNumber ratedComplaint;
    final TicketNumber callersComplaint;
    final TicketNumber personalMatter;
    final TicketNumber question;

    /** Each resident's case, with one of their hidden messages. */
    final List<Routes> cases;

    /** @param customer has a repair with the company */
    CompanySecrets(TestProgram program, Clerk community, TestResident customer) throws Exception {
        this.program = program;
        this.community = community;
        Staff wangFang = Staff.wangFang(program);

        complaint = customer.reports("我要向社区举报物业的韩经理吃回扣");
        customer.sendsPicture("media-of-a-secret");
        customer.says("编号" + complaint + " 补充一下，他还收了两条烟");
        await("the picture")
                .until(() -> !program.rows("select 1 from media where status = 'stored'")
                        .isEmpty());
        posts(complaint, "note", "note=先别声张");

        TestResident critic = livingAt("幸福里5号楼1单元302");
        ratedComplaint = critic.reports("我要投诉物业经理乱收费");
        wangFang.does(TicketAction.ACCEPT, ratedComplaint, "");
        assertThat(wangFang.resolves(ratedComplaint, "已经约谈")).isTrue();
        critic.taps("rate:%s:3".formatted(ratedComplaint), "一般");
        critic.says("他们还在收黑钱");

        callersComplaint = TicketNumber.parse(ApiClient.as(program, Role.DISPATCHER)
                        .post("/tickets", """
                                {'category':'property-mgmt','place':'幸福里3号楼','description':'举报物业私卖车位',
                                 'reporter':{'name':'闵秀英','phone':'%s'}}""".formatted(CALLER_PHONE))
                        .text("/number"))
                .orElseThrow();

        personalMatter = livingAt("幸福里3号楼1单元401").reports("我老伴得了癌症，家里没收入了");
        livingAt("幸福里3号楼1单元402").says("港澳通行证怎么签注");
        question =
                new TicketNumber((long) program.value("select number from ticket where category = 'policy-question'"));

        TestResident talker = livingAt("幸福里3号楼1单元601");
        talker.says("转人工");
        talker.says("想跟社区说说离婚的事");

        long medium = (long) program.value("select max(id) from media");
        cases = List.of(
                caseOf(complaint, "两条烟", medium),
                caseOf(ratedComplaint, "还在收黑钱", medium),
                new Routes(callersComplaint, reporterOf(callersComplaint), medium, 1, shelf()),
                caseOf(personalMatter, "得了癌症", medium),
                caseOf(question, "港澳通行证", medium),
                caseOf(question, "离婚的事", medium));
    }

    List<TicketNumber> tickets() {
        return List.of(complaint, ratedComplaint, callersComplaint, personalMatter, question);
    }

    /** Returns the words, the caller's number and the tickets' numbers. */
    List<String> all() {
        return Stream.of(WORDS, List.of(CALLER_PHONE), tickets())
                .flatMap(List::stream)
                .map(Object::toString)
                .toList();
    }

    /** Returns the id of the topic and the activity with which the community takes the matters up. */
    long shelf() {
        return (long) program.value("select place_id from ticket where number = " + callersComplaint);
    }

    /** The community attaches the tickets to a public topic and an activity, whose pages the company's people may open. */
    void takeUpInPublic() throws Exception {
        for (String row : List.of(
                "topic (id, forum, place_id, title, status, updated_at) values (%1$d, 'bench', %1$d, '停车怎么管', 'open', now())",
                "activity (id, kind, place_id, title, venue, starts_at, ends_at) values (%1$d, 'works', %1$d, '车位划线', '门口', now(), now() + interval '1 day')")) {
            program.rows("insert into " + row.formatted(shelf()) + " returning id");
        }
        for (String page : List.of("/inbox/topics/" + shelf(), "/inbox/activities/" + shelf())) {
            assertThat(community.fillIn(
                            Jsoup.parse(community.get(page).body()),
                            page + "/reports",
                            "tickets=" + complaint + " " + callersComplaint))
                    .doesNotContain("problem=");
        }
    }

    /** Returns the hidden tickets, what belongs to them, and whether the request for a person still waits. */
    Map<String, Object> state() {
        String numbers = tickets().stream().map(Object::toString).collect(Collectors.joining(","));
        Map<String, Object> state =
                new TreeMap<>(program.rows("""
                with hidden as (select * from ticket where number in (%s))
                select (select string_agg(number || ':' || version, ',' order by id) from hidden) as tickets,
                    (select count(*) from message where ticket_id in (select id from hidden) and author = 'staff') as replies,
                    (select count(*) from topic_report where ticket_number in (select number from hidden)) as topic,
                    (select count(*) from activity_ticket where ticket_number in (select number from hidden)) as activity
                """.formatted(numbers)).get(0));
        state.put(
                "caller",
                program.bean(PhoneContacts.class)
                        .contact(new ResidentId(reporterOf(callersComplaint)))
                        .block());
        state.put(
                "queue",
                program.bean(QueueRepository.class)
                        .queue(new QueueRepository.Reader(TicketVisibility.ALL, true), QueueRepository.View.OPEN, 100)
                        .filter(row -> row.residentId() == cases.get(5).resident())
                        .any(row -> row.reason() == QueueEntry.Reason.WAITING)
                        .block());
        return state;
    }

    private void posts(TicketNumber ticket, String action, String... typed) throws Exception {
        String page = "/inbox/tickets/" + ticket;
        assertThat(community.fillIn(Jsoup.parse(community.get(page).body()), page + "/" + action, typed))
                .doesNotContain("problem=");
    }

    private TestResident livingAt(String home) {
        TestResident resident = TestResident.of(program);
        assertThat(resident.says("我住" + home)).contains("记下了");
        return resident;
    }

    private long reporterOf(TicketNumber ticket) {
        return (long) program.value("select resident_id from ticket where number = " + ticket);
    }

    private Routes caseOf(TicketNumber ticket, String words, long medium) {
        long message = (long)
                program.value("select min(id) from message where direction = 'in' and content like '%" + words + "%'");
        long writer = (long) program.value("select resident_id from message where id = " + message);
        return new Routes(ticket, writer, medium, message, shelf());
    }
}
