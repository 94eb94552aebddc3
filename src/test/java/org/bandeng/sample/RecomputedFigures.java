package org.bandeng.sample;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringReader;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVRecord;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.support.TestProgram;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketStatus;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/** Works the figures of the last 30 days out from the export and the histories, as an auditor would, and compares the pages. */
final class RecomputedFigures {

    private static final Set<TicketStatus> RUNNING =
            Set.of(TicketStatus.OPENED, TicketStatus.DISPATCHED, TicketStatus.ACCEPTED, TicketStatus.IN_PROGRESS);

    private final SampleOffice office;
    private final Clock clock;
    private final Map<StaffId, String> names;
    private final List<Entry> all = new ArrayList<>();

    /** A row of the export with its history. */
    private record Entry(CSVRecord row, List<TicketEvent> history) {
        String number() {
            return row.get("编号");
        }

        boolean counts() {
            return !Set.of("已撤回", "已合并").contains(row.get("状态"));
        }

        boolean isOpen() {
            return counts() && row.get("办结时间").isEmpty();
        }

        List<TicketEvent> events(TicketAction action) {
            return history.stream().filter(event -> event.action() == action).toList();
        }
    }

    /** A mark, with the resolution that it is about. */
    private record Mark(Entry entry, TicketEvent resolution, int score) {}

    RecomputedFigures(TestProgram program, SampleOffice office) throws Exception {
        this.office = office;
        clock = program.bean(Clock.class);
        names = program.bean(StaffRepository.class).names().block();
        TicketRepository tickets = program.bean(TicketRepository.class);
        String export = office.admin.get("/inbox/tickets.csv?view=all").body().substring(1);
        for (CSVRecord row : CSVFormat.RFC4180.builder().setHeader().get().parse(new StringReader(export))) {
            all.add(new Entry(
                    row,
                    tickets.byNumber(TicketNumber.parse(row.get("编号")).orElseThrow())
                            .flatMapMany(tickets::history)
                            .collectList()
                            .block()));
        }
    }

    void assertThePagesAgree() throws Exception {
        Document page = office.page("/inbox/figures");
        Function<String, Element> tile = name -> page.selectFirst(".tiles dt:matchesOwn(^%s$) + dd".formatted(name));
        assertWork(tile, entry -> true);
        assertLists(
                tile.apply("现在已超时"),
                where(entry -> entry.isOpen() && !entry.row.get("超时起").isEmpty()));
        assertLists(tile.apply("现在在办"), where(Entry::isOpen));

        Set<String> categories = new HashSet<>();
        where(entry -> within(entry.row.get("登记")) || within(entry.row.get("办结时间")))
                .forEach(entry -> categories.add(entry.row.get("类别")));
        for (String category : categories) {
            assertWork(
                    cells(page, "#categories", category),
                    entry -> entry.row.get("类别").equals(category));
        }
        assertThat(page.select("#buildings li")).hasSizeGreaterThan(5);
        for (Element building : page.select("#buildings li")) {
            assertLists(
                    building,
                    where(entry ->
                            within(entry.row.get("登记")) && entry.row.get("地点").startsWith(building.ownText())));
        }
        for (String person : page.select("#people tbody th").eachText()) {
            assertOwnWork(cells(page, "#people", person), person);
        }
        assertThat(page.select("#people [data-label=在手里超时]").eachText().stream()
                        .mapToInt(Integer::parseInt)
                        .sum())
                .isPositive()
                .isEqualTo(all.stream()
                        .filter(Entry::counts)
                        .mapToLong(entry -> missed(entry).values().stream()
                                .filter(this::within)
                                .count())
                        .sum());
        assertThat(page.select(".columns .series-1 text").eachText().stream()
                        .mapToInt(Integer::parseInt)
                        .sum())
                .isEqualTo(where(entry -> within(entry.row.get("办结时间"))).size());
    }

    private static Function<String, Element> cells(Document page, String table, String row) {
        return column ->
                page.selectFirst("%s tr:has(th:matchesOwn(^%s$)) [data-label=%s]".formatted(table, row, column));
    }

    private void assertWork(Function<String, Element> shown, Predicate<Entry> chosen) throws Exception {
        List<Entry> opened = where(chosen.and(entry -> within(entry.row.get("登记"))));
        List<Entry> finished = where(chosen.and(entry -> within(entry.row.get("办结时间"))));
        List<Entry> onTime = finished.stream()
                .filter(entry -> entry.row.get("超时起").isEmpty())
                .toList();
        assertLists(shown.apply("新登记"), opened);
        assertLists(shown.apply("期内办结"), finished);
        assertRate(
                shown.apply("办结率"),
                opened.stream().filter(entry -> !entry.isOpen()).toList(),
                opened);
        assertRate(shown.apply("按时率"), onTime, both(onTime, where(chosen.and(entry -> within(entry.row.get("超时起"))))));
        assertSatisfied(shown.apply("满意率"), mark -> chosen.test(mark.entry));
        assertMedian(
                shown.apply("接单用时"),
                opened.stream()
                        .flatMap(entry -> entry.events(TicketAction.ACCEPT).stream()
                                .limit(1)
                                .map(accept ->
                                        Duration.between(entry.history.get(0).at(), accept.at()))));
        assertMedian(
                shown.apply("办结用时"),
                finished.stream()
                        .map(entry -> Duration.between(entry.history.get(0).at(), resolvedAt(entry))));
    }

    private void assertOwnWork(Function<String, Element> shown, String person) throws Exception {
        List<Entry> finished = where(
                entry -> within(entry.row.get("办结时间")) && entry.row.get("经办人").equals(person));
        List<Entry> kept = finished.stream()
                .filter(entry -> !missed(entry).containsKey(person))
                .toList();
        List<Entry> late = where(entry -> within(missed(entry).getOrDefault(person, Instant.EPOCH)));
        assertLists(shown.apply("期内办结"), finished);
        assertLists(shown.apply("在手里超时"), late);
        assertRate(shown.apply("按时率"), kept, both(kept, late));
        assertSatisfied(shown.apply("满意率"), mark -> holder(mark.resolution).equals(person));
        assertMedian(shown.apply("办结用时"), finished.stream().map(entry -> {
            int first = entry.history.size() - 1;
            while (first > 0
                    && entry.history.get(first).action() != TicketAction.REOPEN
                    && holder(entry.history.get(first - 1)).equals(person)) {
                first--;
            }
            return Duration.between(entry.history.get(first).at(), resolvedAt(entry));
        }));
    }

    private static Instant resolvedAt(Entry entry) {
        List<TicketEvent> resolutions = entry.events(TicketAction.RESOLVE);
        return resolutions.get(resolutions.size() - 1).at();
    }

    /** Returns when each holder first let a deadline pass. */
    private Map<String, Instant> missed(Entry entry) {
        Map<String, Instant> missed = new HashMap<>();
        for (int i = 0; i < entry.history.size(); i++) {
            TicketEvent event = entry.history.get(i);
            Instant next =
                    i + 1 < entry.history.size() ? entry.history.get(i + 1).at() : clock.instant();
            Instant due = event.ticket().dueAt();
            if (RUNNING.contains(event.ticket().status())
                    && due != null
                    && due.isAfter(event.at())
                    && !due.isAfter(next)) {
                missed.putIfAbsent(holder(event), due);
            }
        }
        return missed;
    }

    private String holder(TicketEvent event) {
        return event.ticket().assignee() == null
                ? "没派到人"
                : names.get(event.ticket().assignee());
    }

    private void assertSatisfied(Element shown, Predicate<Mark> chosen) throws Exception {
        List<Mark> marks = new ArrayList<>();
        for (Entry entry : all) {
            TicketEvent resolution = null;
            for (TicketEvent event : entry.history) {
                if (event.action() == TicketAction.RESOLVE) {
                    resolution = event;
                } else if (event.action() == TicketAction.RATE && within(resolution.at())) {
                    marks.add(new Mark(entry, resolution, Integer.parseInt(event.note())));
                }
            }
        }
        assertRate(
                shown,
                marks.stream()
                        .filter(chosen)
                        .filter(mark -> mark.score >= 4)
                        .map(Mark::entry)
                        .toList(),
                marks.stream().filter(chosen).map(Mark::entry).toList());
    }

    private void assertRate(Element shown, List<Entry> part, List<Entry> whole) throws Exception {
        assertThat(shown.text())
                .as(shown.parent().text())
                .isEqualTo(
                        whole.isEmpty()
                                ? "—"
                                : "%d%% %d/%d"
                                        .formatted(
                                                Math.round(100.0 * part.size() / whole.size()),
                                                part.size(),
                                                whole.size()));
        List<List<Entry>> linked =
                Stream.of(part, whole).filter(entries -> !entries.isEmpty()).toList();
        for (int i = 0; i < linked.size(); i++) {
            assertLists(shown.select("a").get(i), linked.get(i));
        }
    }

    /** The count is right, and its link lists exactly these tickets. */
    private void assertLists(Element count, List<Entry> expected) throws Exception {
        assertThat(count.text()).as(count.parent().text()).matches("(.* )?" + expected.size());
        List<String> listed = new ArrayList<>();
        for (String link = count.select("a").attr("href"); !link.isEmpty(); ) {
            Document page = office.page(link);
            listed.addAll(page.select("#tickets tbody th, .ratings a").eachText());
            link = page.select("[rel=next]").attr("href");
        }
        assertThat(listed)
                .containsExactlyInAnyOrderElementsOf(
                        expected.stream().map(Entry::number).toList());
    }

    private static void assertMedian(Element shown, Stream<Duration> times) {
        List<Duration> sorted = times.sorted().toList();
        String expected = "—";
        if (!sorted.isEmpty()) {
            long minutes = sorted.get(sorted.size() / 2)
                    .plus(sorted.get((sorted.size() - 1) / 2))
                    .dividedBy(2)
                    .toMinutes();
            expected = minutes < 60 ? minutes + " 分钟" : "%.1f 小时".formatted(minutes / 60.0);
        }
        assertThat(shown.text()).as(shown.parent().text()).isEqualTo(expected);
    }

    private static List<Entry> both(List<Entry> some, List<Entry> others) {
        return Stream.concat(some.stream(), others.stream()).toList();
    }

    private List<Entry> where(Predicate<Entry> condition) {
        return all.stream().filter(Entry::counts).filter(condition).toList();
    }

    private boolean within(String exported) {
        return !exported.isEmpty()
                && within(LocalDateTime.parse(exported.replace(' ', 'T'))
                        .atZone(clock.getZone())
                        .toInstant());
    }

    private boolean within(Instant time) {
        return LocalDate.ofInstant(time, clock.getZone())
                .isAfter(LocalDate.now(clock).minusDays(30));
    }
}
