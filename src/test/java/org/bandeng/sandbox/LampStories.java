package org.bandeng.sandbox;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import org.bandeng.activity.Announcements;
import org.bandeng.support.Clerk;
import org.bandeng.support.Staff;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.support.TestTime;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.appointment.Appointment;
import org.bandeng.ticket.appointment.AppointmentService;
import org.bandeng.wechat.ApiCircuitBreaker;
import org.bandeng.wechat.rights.AccountKind;
import org.bandeng.wechat.rights.AccountRights;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;

/** A resident reports a lamp to the sandbox, which has WeChat's window, quota and faults. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class LampStories {

    TestProgram program;
    SandboxChats chats;
    Staff wangFang;
    Clerk admin;

    Phone zhou;
    TicketNumber number;

    @BeforeAll
    void start() throws Exception {
        program = TestEnvironment.sandbox();
        chats = new SandboxChats(program);
        wangFang = Staff.wangFang(program);
        admin = new Clerk(program);
        admin.logIn("admin", Staff.PASSWORD);
    }

    /** An open ticket would make the next report a duplicate. */
    @AfterEach
    void tidyUp() {
        program.bean(Faults.class).set(Set.of());
        program.bean(ApiCircuitBreaker.class).reset().block();
        program.rows("update announcement set stopped = true");
        if (number != null && ticket("open").equals(true)) {
            wangFang.does(TicketAction.WITHDRAW, number, "不用办了");
        }
    }

    void reports(AccountKind kind) {
        settles();
        program.bean(SimulatedRights.class).play(kind);
        program.bean(ApiCircuitBreaker.class).reset().block();
        program.bean(AccountRights.class).check().block();
        zhou = chats.newPhone();
        String answer = chats.says(zhou, "3号楼2单元楼道灯坏了");
        number = TestResident.numberIn(answer.contains("登记好了") ? answer : chats.says(zhou, "不是"));
    }

    void proposes(int inDays) {
        Instant time = TestTime.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofDays(inDays));
        program.bean(AppointmentService.class)
                .propose(number, Actor.staff(wangFang.id()), new Appointment(time, time), "")
                .block();
    }

    void announces(String text) {
        program.bean(Announcements.class)
                .send(text, List.of(), Duration.ofDays(3), wangFang.id())
                .block();
    }

    void fallsSilent(Phone phone) {
        program.rows("delete from service_window where resident_id = (select id from resident where open_id = '%s')"
                .formatted(phone.openId()));
    }

    /** Waits until the relay has tried every message that does not wait behind another. */
    void settles() {
        await().until(() -> program.rows("""
                select 1 from delivery d where status = 'sending' or status = 'pending' and not exists (
                    select 1 from delivery where resident_id = d.resident_id and status = 'pending' and problem is not null)""").isEmpty());
    }

    Object ticket(String column) {
        return program.value("select " + column + " from ticket where number = " + number);
    }

    Object score() {
        return program.rows("select score from survey where ticket_id = " + ticket("id"))
                .get(0)
                .get("score");
    }

    String page(String path) throws Exception {
        return Jsoup.parse(admin.get(path).body()).text();
    }
}
