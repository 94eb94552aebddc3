package org.bandeng.ticket;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.bandeng.support.Clerk;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.ticket.search.TicketFilter;
import org.bandeng.ticket.search.TicketQueries;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import reactor.test.StepVerifier;

/** Lists that are longer than one batch. The program has one connection, so a reader that held it would stop all else. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(Tags.SLOW)
class LongListsIT {

    private static final int TICKETS = 1_100;

    /** In the order of the list. The first six are open. */
    private final List<String> numbers = LongStream.rangeClosed(1, TICKETS)
            .mapToObj(i -> TicketNumber.ofSerial(7_000_000 + i).toString())
            .toList();

    private final TestProgram program = TestEnvironment.program();
    private final Clerk clerk = new Clerk(program);

    @BeforeAll
    void sixtyNamesakesHaveReported() throws Exception {
        program.rows("""
                insert into resident (open_id, account, name) select 'long-list-' || i, '', '欧阳阿婆' from generate_series(0, 59) i""");
        program.rows("""
                insert into ticket (number, resident_id, category, title, summary, place_text, status, outcome, level, office, due_at,
                    version, opened_at, updated_at, issue_id, late_since, accepted_at, resolved_at)
                select number, (select id from resident where open_id = 'long-list-' || mod(i, 60)), 'long-list', '长名单', '石凳裂了', '',
                    case when i <= 6 then 'dispatched' else 'closed' end, case when i > 6 then 'fixed' end, 'community', '长名单' || mod(i, 2),
                    case when i <= 6 then now() + interval '30 days' - i * interval '1 hour' end,
                    1, now() - interval '500 days', now() - interval '400 days' - i * interval '1 minute', -number,
                    case when mod(i, 10) = 0 then now() end, now() - interval '500 days' + i * interval '1 minute',
                    now() - interval '500 days' + i * interval '1 hour'
                from unnest(array[%s]) with ordinality given (number, i)""".formatted(String.join(",", numbers)));
        program.rows("""
                insert into survey (ticket_id, resident_id, asked_at, score)
                select id, resident_id, opened_at, 1 + mod(number / 10, 5) from ticket where category = 'long-list'""");
        clerk.logIn("admin", Staff.PASSWORD);
    }

    @AfterAll
    void removeThem() {
        program.rows("delete from survey where ticket_id in (select id from ticket where category = 'long-list')");
        program.rows("delete from ticket where category = 'long-list'");
        program.rows("delete from resident where open_id like 'long-list-%'");
    }

    @Test
    void bothFormatsHaveEveryRowInOrder() throws Exception {
        assertThat(clerk.get("/inbox/tickets.csv?category=long-list")
                        .body()
                        .lines()
                        .skip(1))
                .extracting(line -> line.split(",", -1)[0])
                .isEqualTo(numbers);
        try (ReadableWorkbook book = new ReadableWorkbook(
                new ByteArrayInputStream(clerk.download("/inbox/tickets.xlsx?category=long-list")))) {
            assertThat(book.getFirstSheet().read().stream().skip(1))
                    .extracting(row -> row.getCellText(0))
                    .isEqualTo(numbers);
        }
    }

    @Test
    void aNameFindsTheTicketsOfAllNamesakes() throws Exception {
        assertThat(clerk.get("/inbox/tickets.csv?text=欧阳阿婆").body().lines()).hasSize(TICKETS + 1);
    }

    @Test
    void theFiguresCountEveryRowAndListThemInPages() throws Exception {
        LocalDate first = LocalDate.now(program.bean(Clock.class)).minusDays(502);
        Element row = Jsoup.parse(clerk.get("/inbox/figures?from=" + first).body())
                .selectFirst("tr:has(th:containsOwn(长名单))");

        assertThat(row.select("td").eachText())
                .containsExactly(
                        "1100", "6", "1094", "99% 1094/1100", "90% 984/1094", "40% 440/1100", "9.2 小时", "553.5 小时");
        List<String> listed = new ArrayList<>();
        for (String link = row.selectFirst("a").attr("href"); !link.isEmpty(); ) {
            Document page = Jsoup.parse(clerk.get(link).body());
            listed.addAll(page.select("#tickets tbody th").eachText());
            link = page.select("[rel=next]").attr("href");
        }
        assertThat(listed).containsExactlyInAnyOrderElementsOf(numbers);
        assertThat(clerk.get("/inbox/figures/ratings.csv?category=%E9%95%BF%E5%90%8D%E5%8D%95&from=" + first)
                        .body()
                        .lines())
                .hasSize(TICKETS + 1);
    }

    @Test
    void aSearchGoesOnBehindItsFirstPage() {
        TicketQueries lists = program.bean(TicketQueries.class);
        TicketFilter filter =
                TicketFilter.in(TicketFilter.View.ALL, TicketVisibility.ALL).withText("石凳裂了");

        TicketQueries.Page first = lists.page(filter, null, 1_000).block();
        TicketQueries.Page second = lists.page(filter, first.next(), 1_000).block();

        assertThat(Stream.concat(first.tickets().stream(), second.tickets().stream()))
                .extracting(ticket -> ticket.number().toString())
                .isEqualTo(numbers);
        assertThat(second.next()).isNull();
    }

    @Test
    void openTicketsAreGroupedAndSortedByDeadline() throws Exception {
        assertThat(clerk.get("/inbox/open-tickets.csv").body().lines().filter(line -> line.startsWith("长名单")))
                .extracting(line -> numbers.indexOf(line.split(",", -1)[1]) + 1)
                .containsExactly(6, 4, 2, 5, 3, 1);
    }

    @Test
    void aTicketThatChangesDuringAnExportIsNotMissed() {
        String shift = "update ticket set updated_at = updated_at + interval '%d days' where number = "
                + numbers.get(TICKETS - 1);
        List<String> read = new ArrayList<>();
        TicketFilter filter =
                TicketFilter.in(TicketFilter.View.ALL, TicketVisibility.ALL).withCategory("long-list");

        StepVerifier.create(
                        program.bean(TicketQueries.class)
                                .all(filter)
                                .doOnNext(batch -> batch.forEach(
                                        ticket -> read.add(ticket.number().toString()))),
                        1)
                .expectNextCount(1)
                .then(() -> program.rows(shift.formatted(100)))
                .thenRequest(2)
                .expectNextCount(2)
                .verifyComplete();
        program.rows(shift.formatted(-100));

        assertThat(read).isEqualTo(numbers);
    }
}
