package org.bandeng.reporting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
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
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;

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

    static void passesItsDeadline(TicketNumber number) {
        clock.goOn(Duration.between(clock.instant(), ticket(number).dueAt()).plusMinutes(1));
        await("a new deadline").until(() -> !ticket(number).isOverdue(clock.instant()));
    }

    static Document xml(Map<String, byte[]> word, String part) {
        return Jsoup.parse(new String(word.get(part), StandardCharsets.UTF_8), Parser.xmlParser());
    }

    static Map<String, byte[]> unzip(byte[] file) throws IOException {
        Map<String, byte[]> parts = new HashMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(file))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                parts.put(entry.getName(), zip.readAllBytes());
            }
        }
        assertThat(parts).containsKey("word/document.xml");
        return parts;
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
