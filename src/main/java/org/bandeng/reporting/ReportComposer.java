package org.bandeng.reporting;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Place;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.reporting.WorkReport.Bar;
import org.bandeng.reporting.WorkReport.Block;
import org.bandeng.reporting.WorkReport.Building;
import org.bandeng.reporting.WorkReport.Buildings;
import org.bandeng.reporting.WorkReport.Caption;
import org.bandeng.reporting.WorkReport.Chart;
import org.bandeng.reporting.WorkReport.Heading;
import org.bandeng.reporting.WorkReport.Note;
import org.bandeng.reporting.WorkReport.Paragraph;
import org.bandeng.reporting.WorkReport.Photo;
import org.bandeng.reporting.WorkReport.Table;
import org.bandeng.reporting.WorkReport.Tile;
import org.bandeng.reporting.WorkReport.Tiles;
import org.bandeng.ticket.search.TicketTimes;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicStatistics;
import org.bandeng.visit.VisitCounts;

/** Writes one report, section by section. A section with nothing to tell is left out. */
@RequiredArgsConstructor
final class ReportComposer {

    private static final int MAX_BARS = 8;
    private static final int LEADING_CATEGORIES = 3;

    private final ReportData data;
    private final ReportWording words;
    private final List<Block> blocks = new ArrayList<>();
    private int sections;

    WorkReport compose() {
        overview();
        categories();
        places();
        repeated();
        topics();
        neighbours();
        visits();
        cases();
        method();
        ReportPeriod period = data.period();
        return new WorkReport(
                words.own("title." + period.unit().code(), data.community()),
                words.own("period", words.time("date", period.first()), words.time("date", period.last())),
                List.copyOf(blocks),
                List.of(data.community(), words.time("date", data.madeAt())));
    }

    private void overview() {
        section("overview");
        Summary now = data.tickets().total();
        Summary was = data.previous();
        blocks.add(new Paragraph(lead(now, was)));
        if (!data.scope().isEverywhere()) {
            blocks.add(new Note(words.own("partial-area")));
        }
        if (!data.period().last().isBefore(data.madeAt().toLocalDate())) {
            blocks.add(new Note(words.own("unfinished", thisPeriod())));
        }
        blocks.add(new Tiles(List.of(
                tile("opened", now.opened(), was.opened()),
                tile("done", words.percent(now.done()), words.percent(was.done())),
                tile("onTime", words.percent(now.onTime()), words.percent(was.onTime())),
                tile("satisfied", words.percent(now.satisfied()), words.percent(was.satisfied())),
                tile("accepted", words.duration(now.untilAccepted()), words.duration(was.untilAccepted())),
                tile("resolved", words.duration(now.untilResolved()), words.duration(was.untilResolved())))));
        if (now.opened() > 0) {
            days();
        }
        backlog();
    }

    private String lead(Summary now, Summary was) {
        if (now.opened() == 0) {
            return words.own("lead.none", thisPeriod());
        }
        long change = now.opened() - was.opened();
        List<String> sentences = new ArrayList<>();
        String trend = change == 0 ? "lead.same" : change > 0 ? "lead.more" : "lead.fewer";
        // In an office's first year, the work has not grown from nothing.
        sentences.add(words.own(
                isYear() && was.opened() == 0 ? "lead.first" : trend,
                thisPeriod(),
                now.opened(),
                lastPeriod(),
                Math.abs(change)));
        sentences.add(
                words.own(now.open() == 0 ? "lead.all-done" : "lead.done", words.percent(now.done()), now.open()));
        if (now.satisfied() != null) {
            sentences.add(words.own("lead.satisfied", words.percent(now.satisfied())));
        }
        List<String> leading = data.tickets().categories().stream()
                .limit(LEADING_CATEGORIES)
                .map(group -> words.own(
                        "counted", words.category(group.key()), group.summary().opened()))
                .toList();
        if (!leading.isEmpty()) {
            sentences.add(words.own("lead.categories", String.join(words.own("between-items"), leading)));
        }
        return words.sentences(sentences);
    }

    private Tile tile(String figure, Object now, Object was) {
        return new Tile(words.shared("figures." + figure), now.toString(), lastPeriod() + " " + was);
    }

    private void days() {
        ReportPeriod period = data.period();
        Map<LocalDate, Long> days = new Breakdown(data.tickets().all())
                .byDay(period.first(), period.last(), data.madeAt().getZone());
        String pattern = isYear() ? "month" : "day-of-" + period.unit().code();
        Map<String, Long> bars = new LinkedHashMap<>();
        days.forEach((day, count) -> bars.merge(words.time(pattern, day), count, Long::sum));
        String name = words.own(isYear() ? "months" : "days");
        blocks.add(new Caption(name));
        blocks.add(new Chart(
                name,
                true,
                bars.entrySet().stream()
                        .map(bar -> new Bar(bar.getKey(), bar.getValue()))
                        .toList()));
    }

    private boolean isYear() {
        return data.period().unit() == ReportPeriod.Unit.YEAR;
    }

    private void backlog() {
        long open = data.ages().values().stream().mapToLong(count -> count).sum();
        if (open > 0) {
            blocks.add(new Caption(words.own("backlog", words.time("date", data.madeAt()), open)));
            blocks.add(new Tiles(data.ages().entrySet().stream()
                    .map(age -> new Tile(
                            words.shared("figures.age." + age.getKey()),
                            age.getValue().toString(),
                            ""))
                    .toList()));
        }
    }

    private void categories() {
        List<Breakdown.Group<String>> shown = data.tickets().categories().stream()
                .map(group -> new Breakdown.Group<>(words.category(group.key()), group.summary()))
                .toList();
        if (shown.isEmpty()) {
            return;
        }
        section("categories");
        blocks.add(new Chart(
                words.own("section.categories"),
                false,
                shown.stream()
                        .limit(MAX_BARS)
                        .map(group -> new Bar(group.key(), group.summary().opened()))
                        .toList()));
        List<Breakdown.Group<String>> rows = new ArrayList<>(shown);
        Summary withheld = data.tickets().withheld();
        if (withheld.opened() > 0) {
            rows.add(new Breakdown.Group<>(words.own("withheld"), withheld));
        }
        rows.add(new Breakdown.Group<>(words.own("total"), data.tickets().total()));
        blocks.add(figures(words.shared("inbox.category"), rows));
    }

    private Table figures(String heading, List<Breakdown.Group<String>> groups) {
        return new Table(
                Stream.concat(
                                Stream.of(heading),
                                Stream.of("opened", "open", "done", "onTime", "satisfied", "resolved")
                                        .map(figure -> words.shared("figures." + figure)))
                        .toList(),
                List.of(26, 11, 11, 12, 12, 12, 16),
                groups.stream().map(group -> row(group.key(), group.summary())).toList());
    }

    private List<String> row(String name, Summary summary) {
        return List.of(
                name,
                String.valueOf(summary.opened()),
                String.valueOf(summary.open()),
                words.percent(summary.done()),
                words.percent(summary.onTime()),
                words.percent(summary.satisfied()),
                words.duration(summary.untilResolved()));
    }

    private void places() {
        List<Map.Entry<Place, Long>> buildings = data.tickets().buildings(data.scope());
        List<Breakdown.Group<String>> grids =
                data.tickets().shown().byGrid(data.tickets().directory());
        long most = buildings.stream().mapToLong(Map.Entry::getValue).max().orElse(0);
        if (most > 0 || !grids.isEmpty()) {
            section("places");
        }
        if (most > 0) {
            buildings(buildings, most);
        }
        if (!grids.isEmpty()) {
            blocks.add(new Caption(words.shared("figures.byGrid")));
            blocks.add(figures(words.shared("place.grid"), grids));
        }
    }

    private void buildings(List<Map.Entry<Place, Long>> buildings, long most) {
        buildings.stream()
                .collect(Collectors.groupingBy(
                        each -> data.tickets().directory().compoundOf(each.getKey()),
                        LinkedHashMap::new,
                        Collectors.mapping(
                                each -> new Building(
                                        each.getKey().name(), each.getValue(), Breakdown.heat(each.getValue(), most)),
                                Collectors.toList())))
                .forEach((compound, own) -> {
                    blocks.add(new Caption(compound.name()));
                    blocks.add(new Buildings(own));
                });
        long elsewhere = data.tickets().all().size()
                - buildings.stream().mapToLong(Map.Entry::getValue).sum();
        blocks.add(new Note(words.own(elsewhere == 0 ? "heat" : "heat.elsewhere", elsewhere)));
    }

    private void repeated() {
        List<List<String>> rows = data.tickets().repeated(data.subjects()).stream()
                .map(group -> List.of(
                        name(group.key()),
                        group.key().place().fullName(),
                        String.valueOf(group.summary().opened()),
                        group.summary().open() == 0
                                ? words.own("repeated.done")
                                : words.own("repeated.open", group.summary().open())))
                .toList();
        if (!rows.isEmpty()) {
            section("repeated");
            blocks.add(new Paragraph(words.own("repeated", thisPeriod())));
            blocks.add(new Table(
                    Stream.of("what", "where", "count", "state")
                            .map(column -> words.own("repeated." + column))
                            .toList(),
                    List.of(28, 34, 14, 24),
                    rows));
        }
    }

    private String name(ReportTickets.Problem problem) {
        String category = words.category(problem.title());
        String subject = problem.subject().name();
        return subject.isEmpty() ? category : words.own("repeated.subject", category, subject);
    }

    private void topics() {
        if (data.topics().isEmpty()) {
            return;
        }
        section("topics");
        long done = data.topics().stream()
                .filter(each -> each.topic().status() == Topic.Status.DONE)
                .count();
        blocks.add(new Paragraph(words.own(
                done == 0 ? "topics" : "topics.done",
                thisPeriod(),
                data.topics().size(),
                done)));
        for (TopicStatistics.Digest digest : data.topics()) {
            blocks.add(new Caption(
                    words.own("topic.title", PersonalData.redact(digest.topic().title()), digest.forum())));
            blocks.add(new Paragraph(progress(digest)));
        }
    }

    /** Title and result are on the topic's public page already. Minutes and residents' comments are never quoted. */
    private String progress(TopicStatistics.Digest digest) {
        List<String> sentences = new ArrayList<>();
        if (digest.attendees() > 0) {
            sentences.add(words.own("topic.attendees", digest.attendees()));
        }
        if (digest.ballots() > 0) {
            sentences.add(words.own("topic.ballots", digest.ballots()));
        }
        if (!digest.actionItems().isEmpty()) {
            LocalDate today = data.madeAt().toLocalDate();
            long done = digest.actionItems().stream()
                    .filter(item -> item.state(today).equals("done"))
                    .count();
            sentences.add(words.own("topic.action-items", digest.actionItems().size(), done));
        }
        sentences.add(words.own(
                "topic." + digest.topic().status(),
                PersonalData.redact(digest.topic().result())));
        return words.sentences(sentences);
    }

    private void neighbours() {
        List<Block> told =
                data.neighbours().blocks(words, thisPeriod(), data.madeAt().getZone());
        if (!told.isEmpty()) {
            section("neighbours");
            blocks.addAll(told);
        }
    }

    private void visits() {
        VisitCounts visits = data.visits();
        if (visits.visits() == 0) {
            return;
        }
        section("visits");
        blocks.add(new Paragraph(words.own("visits", thisPeriod(), visits.recipients(), visits.visits())));
        blocks.add(new Tiles(List.of(
                new Tile(words.own("visits.seen"), String.valueOf(visits.seen()), ""),
                new Tile(words.own("visits.reached"), String.valueOf(visits.reached()), ""),
                new Tile(words.own("visits.open"), String.valueOf(visits.open()), ""))));
    }

    private void cases() {
        if (!data.cases().isEmpty()) {
            section("cases");
        }
        for (CaseFinder.Case found : data.cases()) {
            TicketTimes ticket = found.ticket();
            blocks.add(new WorkReport.Case(
                    ticket.number(),
                    words.own(
                            "case.title",
                            data.tickets().placeOf(ticket).orElseThrow().fullName(),
                            words.category(ticket.title())),
                    words.own(
                            ticket.mark() == null ? "case" : "case.rated",
                            words.time(
                                    "day",
                                    ticket.openedAt().atZone(data.madeAt().getZone())),
                            words.duration(ticket.untilResolved()),
                            String.valueOf(ticket.mark())),
                    List.of(
                            new Photo(found.before(), words.own("case.before")),
                            new Photo(found.after(), words.own("case.after")))));
        }
    }

    private void method() {
        blocks.add(new Caption(words.own("method")));
        blocks.add(new Note(words.own("method.basis", words.time("time", data.madeAt()))));
        for (String figure : List.of("done", "onTime", "satisfied", "accepted", "resolved")) {
            blocks.add(new Note(words.own(
                    "method.figure", words.shared("figures." + figure), words.shared("figures." + figure + ".means"))));
        }
    }

    private void section(String name) {
        String numeral = words.own("numerals").split(",", -1)[sections++];
        blocks.add(new Heading(words.own("heading", numeral, words.own("section." + name))));
    }

    private String thisPeriod() {
        return words.own("this." + data.period().unit().code());
    }

    private String lastPeriod() {
        ReportPeriod period = data.period();
        return words.own(
                period.isRunningYear(data.madeAt().toLocalDate())
                        ? "last.year-to-date"
                        : "last." + period.unit().code());
    }
}
