package org.bandeng.ticket.price;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.TownStories;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.portal.SignedLinkService;
import org.bandeng.portal.WorkLinkService;
import org.bandeng.support.Clerk;
import org.bandeng.support.Staff;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketService;

/** A broken lamp that the fitter has accepted, and the three pages that show it. */
abstract class PricePageStories extends TownStories {

    final TestResident auntLi = TestResident.of(program);
    final StaffId zhao = new StaffId(Long.parseLong(staffId("赵师傅")));
    final Clerk phone = new Clerk(program);
    final TicketNumber lamp = acceptedLamp();
    final String inbox = "/inbox/tickets/" + lamp;
    final String own = "/r/t/" + program.bean(SignedLinkService.class).token(ticket(lamp));
    final String job = jobOf(zhao);

    private TicketNumber acceptedLamp() {
        TicketNumber number = auntLi.reports("5号楼2单元楼道灯不亮");
        if (!zhao.equals(ticket(number).assignee())) {
            change(
                    number,
                    TicketCommand.of(TicketAction.DISPATCH, Actor.staff(wangFang.id()), "")
                            .withAssignee(zhao));
        }
        assertThat(change(number, TicketCommand.of(TicketAction.ACCEPT, Actor.steward(zhao), ""))
                        .assignee())
                .isEqualTo(zhao);
        return number;
    }

    final String jobOf(StaffId member) {
        return found(
                        program.bean(WorkLinkService.class)
                                .linkTo(member, lamp.value())
                                .block(),
                        "(/r/w/[\\w-]+)") + "/" + lamp;
    }

    static Ticket change(TicketNumber number, TicketCommand command) {
        return program.bean(TicketService.class).change(number, command).block();
    }

    void zhaoQuotes(String amount, String subject) throws Exception {
        assertThat(phone.fillIn(shown(phone, job), job + "/quote", "amount=" + amount, "words=" + subject))
                .endsWith("said=quoted");
    }

    void isClosed() {
        change(lamp, TicketCommand.fixed(Actor.steward(zhao), "灯换好了"));
        change(lamp, TicketCommand.of(TicketAction.CLOSE, Actor.SYSTEM, ""));
    }

    Price price() {
        return program.bean(PriceRepository.class).of(ticket(lamp).id()).block();
    }

    static Clerk loggedInAs(StaffMember.Role role) throws Exception {
        program.bean(StaffRepository.class)
                .add("zhouming", "周明", role, "{noop}" + Staff.PASSWORD)
                .block();
        Clerk colleague = new Clerk(program);
        colleague.logIn("zhouming", Staff.PASSWORD);
        return colleague;
    }
}
