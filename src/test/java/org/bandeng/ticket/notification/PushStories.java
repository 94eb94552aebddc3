package org.bandeng.ticket.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.AreaRoleRepository;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ScopeRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember.Role;
import org.bandeng.community.StaffRepository;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.Assignment;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.NewTicket;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketCorrections;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/** The colleagues and tickets of stories about pushes to staff. The tickets are in 5号楼. */
@Tag(Tags.SLOW)
abstract class PushStories {

    static final String ROOM = "5号楼1单元602";
    static final String WORDS = "楼上半夜砸墙，请打13987654321";
    static final String PHONE = "13812345678";
    static final String INSIDE = "幸福里5号楼";
    static final String OUTSIDE = "幸福里3号楼";

    final TestProgram program = TestEnvironment.program();
    final FakeWeChat weChat = TestEnvironment.weChat();
    final TicketService service = program.bean(TicketService.class);
    final TicketCorrections ticketCorrections = program.bean(TicketCorrections.class);
    final Actor dispatcher = Actor.staff(Staff.wangFang(program).id());
    final List<Colleague> colleagues = new ArrayList<>();
    final List<TicketNumber> opened = new ArrayList<>();

    record Colleague(StaffId id, String name, TestResident phone) {}

    @BeforeEach
    void weChatWorks() {
        weChat.works();
    }

    /** Other tests share the program, and must meet neither these colleagues nor their emergencies. */
    @AfterEach
    void everybodyLeaves() {
        colleagues.forEach(
                each -> program.bean(StaffRepository.class).deactivate(each.id).block());
        program.bean(AreaRoleRepository.class).invalidateCache();
        opened.stream()
                .filter(number -> ticket(number).status().isOpen())
                .forEach(number -> change(number, TicketAction.WITHDRAW, dispatcher, "测试结束"));
    }

    Colleague colleague(Role role, @Nullable String scope) {
        String name = "同事" + System.nanoTime() % 1_000_000 + "号";
        StaffId id = program.bean(StaffRepository.class)
                .add("push" + System.nanoTime(), name, role, "{noop}never-used")
                .block()
                .id();
        assertThat(program.bean(ScopeRepository.class)
                        .restrictTo(id, Stream.ofNullable(scope).toList())
                        .block())
                .isEmpty();
        Colleague colleague = new Colleague(id, name, TestResident.of(program));
        colleagues.add(colleague);
        colleague.phone.says("绑定 " + program.bean(LinkCodes.class).issue(id).block());
        return colleague;
    }

    TicketNumber report(boolean urgent) {
        ResidentId caller = program.bean(PhoneContacts.class).add("李阿姨", PHONE).block();
        TicketNumber number = service.open(
                        new NewTicket(caller, "noise", "噪音扰民", WORDS, WORDS, place(), ROOM, urgent), dispatcher)
                .block()
                .number();
        opened.add(number);
        return number;
    }

    PlaceId place() {
        return program.bean(PlaceRepository.class).directory().block().places().stream()
                .filter(each -> each.fullName().equals("幸福里5号楼1单元"))
                .findFirst()
                .orElseThrow()
                .id();
    }

    void leaveUnassigned(TicketNumber number) {
        Assignment before = ticket(number).assignment();
        Assignment nobody = new Assignment(Level.STREET, "街道办事处", null, null, before.dueAt(), before.resolveBy());
        service.change(
                        number,
                        TicketCommand.of(TicketAction.OVERDUE, Actor.SYSTEM, "").withAssignment(nobody))
                .block();
    }

    void assign(TicketNumber number, Colleague assignee) {
        service.change(
                        number,
                        TicketCommand.of(TicketAction.DISPATCH, dispatcher, "").withAssignee(assignee.id))
                .block();
    }

    void mention(TicketNumber number, Colleague colleague) {
        service.change(
                        number,
                        TicketCommand.of(TicketAction.NOTE, dispatcher, "@" + colleague.name + " " + WORDS)
                                .inPrivate())
                .block();
    }

    void change(TicketNumber number, TicketAction action, Actor actor, String note) {
        service.change(number, TicketCommand.of(action, actor, note)).block();
    }

    Ticket ticket(TicketNumber number) {
        return program.bean(TicketRepository.class).byNumber(number).block();
    }

    /** Returns the text and the template's values of each kind of push, also of those that wait for WeChat's quota. */
    Map<String, String> pushes(Colleague colleague, TicketNumber number) {
        return program
                .rows("""
                select notice, content || facts::text as said from message m join resident r on r.id = m.resident_id
                where direction = 'out' and open_id = '%s' and ticket_id = %d""".formatted(
                                colleague.phone.openId(), ticket(number).id().value()))
                .stream()
                .collect(Collectors.toMap(
                        row -> (String) row.get("notice"), row -> (String) row.get("said"), String::concat));
    }
}
