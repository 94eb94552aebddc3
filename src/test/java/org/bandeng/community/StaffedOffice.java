package org.bandeng.community;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.bandeng.notification.staff.WorkLinks;
import org.bandeng.support.Browser;
import org.bandeng.support.Clerk;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;

/** An office whose tests bring their own workers. These have WeChat and no login, and are always on duty. */
abstract class StaffedOffice extends EmptyOffice {

    record Worker(StaffId id, TestResident chat) {}

    Worker worker(String name, String title, String compound, int rank) {
        StaffId id = new StaffId((long)
                program.value("insert into staff (name, role) values ('%s', 'steward') returning id".formatted(name)));
        program.value(
                "insert into post (staff_id, role, place_id, rank, duty) values (%d, '%s', %d, %d, 'mon-sun 0:00-24:00') returning 1"
                        .formatted(id.value(), title, id(compound).value(), rank));
        return new Worker(id, linked(id));
    }

    TestResident linked(StaffId id) {
        TestResident chat = TestResident.of(program);
        chat.says("绑定 " + program.bean(LinkCodes.class).issue(id).block());
        return chat;
    }

    Ticket ticket(TicketNumber number) {
        return program.bean(TicketRepository.class).byNumber(number).block();
    }

    String phonePage(Worker worker, TicketNumber number) {
        String link =
                program.bean(WorkLinks.class).linkTo(worker.id, number.value()).block();
        return link.substring(link.indexOf("/r/w/"));
    }

    /** Submits a form of the phone page, and returns the page that follows. */
    Document onPhone(String page, String action, Map<String, String> typed) throws Exception {
        Clerk phone = new Clerk(program);
        Document before = Jsoup.parse(phone.get(page).body());
        var answer = phone.submit(
                before, before.expectFirst("form[action$=/" + action + "]").attr("action"), typed);
        String next = answer.headers().firstValue("location").orElse("");
        String body = next.isEmpty() ? answer.body() : phone.get(next).body();
        assertThat(body).as("a text is missing").doesNotContain("??");
        return Jsoup.parse(body);
    }

    static String push(TestResident resident, String words) {
        return TestEnvironment.weChat().awaitPush(resident.openId(), words).toString();
    }

    static void assertFits(Browser browser, String picture) {
        browser.photograph(picture);
        browser.resize(Browser.PHONE).photograph(picture + "-phone");
        assertThat(browser.overflow()).isZero();
        browser.resize(Browser.DESKTOP);
    }
}
