package org.bandeng.reporting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bandeng.TownStories;
import org.bandeng.community.ScopeRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.support.Clerk;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketService;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/** What the stories about figures and reports share. */
abstract class FigureStories extends TownStories {

    static Clerk colleague(StaffMember.Role role, String... area) throws Exception {
        String username = "reader" + System.nanoTime();
        StaffMember member = program.bean(StaffRepository.class)
                .add(username, username, role, "{noop}never-used")
                .block();
        assertThat(program.bean(ScopeRepository.class)
                        .restrictTo(member.id(), List.of(area))
                        .block())
                .isEmpty();
        Clerk colleague = new Clerk(program);
        colleague.logIn(username, "never-used");
        return colleague;
    }

    static StaffId person(String name) {
        return new StaffId(Long.parseLong(staffId(name)));
    }

    static void accepts(String name, TicketNumber number) {
        TicketService service = program.bean(TicketService.class);
        service.change(
                        number,
                        TicketCommand.of(TicketAction.DISPATCH, Actor.staff(wangFang.id()), "")
                                .withAssignee(person(name)))
                .then(service.change(number, TicketCommand.of(TicketAction.ACCEPT, Actor.steward(person(name)), "")))
                .block();
    }

    static void resolves(String name, TicketNumber number, String result) {
        program.bean(TicketService.class)
                .change(number, TicketCommand.fixed(Actor.steward(person(name)), result))
                .block();
    }

    /** Returns the value of a tile. */
    static Element tile(Document page, String name) {
        return page.selectFirst(".tiles dt:matchesOwn(^%s$) + dd".formatted(name));
    }

    /** Returns a cell of the table of people. */
    static Element cell(Document page, String person, String column) {
        return page.selectFirst("#people tr:has(th:containsOwn(%s)) td[data-label=%s]".formatted(person, column));
    }

    /** Follows a count to its tickets. */
    List<String> behind(Element count) throws Exception {
        return page(count.selectFirst("a").attr("href"))
                .select("#tickets tbody th")
                .eachText();
    }
}
