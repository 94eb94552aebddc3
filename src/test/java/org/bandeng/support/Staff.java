package org.bandeng.support;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.inbox.StaffReplyService;
import org.bandeng.notification.OutboxRelay;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.IllegalTicketActionException;
import org.bandeng.ticket.NewTicket;
import org.bandeng.ticket.OnHold;
import org.bandeng.ticket.PhotoMissingException;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.TicketTaskService;

/** Performs actions as the dispatcher 王芳 by calling the services directly. */
public final class Staff {

    public static final String PASSWORD = "bench-under-the-tree";

    private final TestProgram program;
    private final StaffMember member;

    private Staff(TestProgram program, StaffMember member) {
        this.program = program;
        this.member = member;
    }

    /** Returns the dispatcher and creates her account if it does not exist. */
    public static Staff wangFang(TestProgram program) {
        StaffRepository accounts = program.bean(StaffRepository.class);
        StaffMember member = accounts.findByUsername("wangfang")
                .map(StaffRepository.Account::member)
                .switchIfEmpty(accounts.add("wangfang", "王芳", StaffMember.Role.DISPATCHER, "{noop}never-used"))
                .block();
        return new Staff(program, member);
    }

    public StaffId id() {
        return member.id();
    }

    public Ticket does(TicketAction action, TicketNumber number, String note) {
        Ticket changed = program.bean(TicketService.class)
                .change(
                        number,
                        TicketCommand.of(action, Actor.staff(member.id()), note)
                                .withAssignee(action == TicketAction.ACCEPT ? member.id() : null))
                .block();
        if (action == TicketAction.RESOLVE) {
            awaitResult(number);
        }
        return changed;
    }

    /** Resolves the ticket as fixed. Returns false if the action is not allowed or a photo is missing. */
    public boolean resolves(TicketNumber number, String result) {
        boolean resolved = program.bean(TicketService.class)
                .change(number, TicketCommand.fixed(Actor.staff(member.id()), result))
                .hasElement()
                .onErrorReturn(PhotoMissingException.class, false)
                .onErrorReturn(IllegalTicketActionException.class, false)
                .block();
        awaitResult(number);
        return resolved;
    }

    /** Resolves the ticket with an explanation. Returns false if the action is not allowed. */
    public boolean explains(TicketNumber number, String why) {
        boolean explained = program.bean(TicketService.class)
                .change(number, TicketCommand.explained(Actor.staff(member.id()), why))
                .hasElement()
                .onErrorReturn(IllegalTicketActionException.class, false)
                .block();
        awaitResult(number);
        return explained;
    }

    /** Waits until the relay has tried to send the result, because nobody can answer a survey sooner. */
    private void awaitResult(TicketNumber number) {
        String untried = """
                select 1 from delivery d join message m on m.id = d.message_id join ticket t on t.id = m.ticket_id
                where t.number = %s and starts_with(m.choices, 'rate:') and d.status in ('pending', 'sending') and not exists (
                    select 1 from delivery where resident_id = d.resident_id and status in ('pending', 'sending') and problem is not null)
                """.formatted(number);
        if (program.bean(OutboxRelay.class).isRunning()) {
            await("the result")
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(20))
                    .atMost(Patience.LIMIT)
                    .until(() -> program.rows(untried).isEmpty());
        }
    }

    /** Finishes a task. Returns false if that is not allowed. */
    public boolean finishes(TicketNumber number, long task, String result) {
        return program.bean(TicketTaskService.class)
                .finish(number, task, result, member.id())
                .hasElement()
                .block();
    }

    /** Puts the ticket on hold to wait for the resident. */
    public Ticket waits(TicketNumber number, Instant until) {
        return program.bean(TicketService.class)
                .change(number, TicketCommand.hold(Actor.staff(member.id()), OnHold.Reason.RESIDENT, until, "什么时候在家"))
                .block();
    }

    /** Opens a ticket on behalf of a resident, as after a phone call. */
    public TicketNumber registersFor(String openId, String category, String place, String words) {
        long resident = (long) program.value("select id from resident where open_id = '" + openId + "'");
        Place at = program.bean(PlaceRepository.class).directory().block().places().stream()
                .filter(each -> each.fullName().equals("幸福里" + place))
                .findFirst()
                .orElseThrow();
        String title = program.bean(PublishedDialogs.class)
                .scripts()
                .named(category)
                .orElseThrow()
                .title();
        return program.bean(TicketService.class)
                .open(
                        new NewTicket(
                                new ResidentId(resident), category, title, words, words, at.id(), at.fullName(), false),
                        Actor.staff(member.id()))
                .block()
                .number();
    }

    public void writes(TicketNumber number, String text) {
        writes(number, text, false);
    }

    /** Sends an important message, which needs a home visit if WeChat cannot deliver it. */
    public void writesImportantly(TicketNumber number, String text) {
        writes(number, text, true);
    }

    public void shows(TicketNumber number, byte[] picture) {
        Ticket ticket = program.bean(TicketRepository.class).byNumber(number).block();
        program.bean(StaffReplyService.class)
                .sendPicture(
                        ticket.resident(), member.id(), picture, ticket.id().value())
                .block();
    }

    private void writes(TicketNumber number, String text, boolean important) {
        Ticket ticket = program.bean(TicketRepository.class).byNumber(number).block();
        program.bean(StaffReplyService.class)
                .sendText(
                        ticket.resident(),
                        member.id(),
                        member.name(),
                        text,
                        ticket.id().value(),
                        important)
                .block();
    }
}
