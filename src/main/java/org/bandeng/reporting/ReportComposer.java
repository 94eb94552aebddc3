package org.bandeng.reporting;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.reporting.Block.Bar;
import org.bandeng.reporting.Block.Caption;
import org.bandeng.reporting.Block.Cell;
import org.bandeng.reporting.Block.Chart;
import org.bandeng.reporting.Block.Heading;
import org.bandeng.reporting.Block.Note;
import org.bandeng.reporting.Block.Paragraph;
import org.bandeng.reporting.Block.Photo;
import org.bandeng.reporting.Block.Table;
import org.bandeng.reporting.Block.Tile;
import org.bandeng.reporting.Block.Tiles;
import org.bandeng.ticket.search.Dimension;
import org.bandeng.ticket.search.Figure;
import org.bandeng.ticket.search.TicketTimes;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicStatistics;
import org.bandeng.visit.VisitCounts;

/** Writes one report, section by section. A section with nothing to tell is left out. */
final class ReportComposer {

    private static final int MAX_BARS = 8;
    private static final int LEADING_CATEGORIES = 3;

    private static final int MAX_NUMBERS = 3;

    private final ReportData data;
    private final ReportWording words;
    private final List<Block> blocks = new ArrayList<>();
    private final FigureBlocks shared;
    private final Figures figures;
    private int sections;

    ReportComposer(ReportData data, ReportWording words) {
        this.data = data;
        this.words = words;
        this.shared = new FigureBlocks(words);
        this.figures = data.figures();
    }

    WorkReport compose() {
        overview();
        rankings();
        categories();
        places();
        repeated();
        ratings();
        // These are the community's work, also in a company's estates.
        if (!isOfCompany()) {
            topics();
            neighbours();
            visits();
        }
        cases();
        method();
        ReportPeriod period = data.period();
        return new WorkReport(
                words.own("title." + period.unit().code(), marked(data.subject().name())),
                words.own("period", words.time("date", period.first()), words.time("date", period.last())),
                List.copyOf(blocks),
                List.of(marked(data.subject().signature()), words.time("date", data.madeAt())));
    }

    /** The name stands in the title and under the report, so no copy of an invented one passes as real. */
    private String marked(String name) {
        return data.invented() ? words.shared("sample.community", name) : name;
    }

    private void overview() {
        section("overview");
        Group total = figures.total();
        blocks.add(new Paragraph(lead(total)));
        coverage();
        if (!data.period().last().isBefore(data.madeAt().toLocalDate())) {
            blocks.add(new Note(words.own("unfinished", thisPeriod())));
        }
        blocks.add(shared.overview(figures, lastPeriod()));
        if (total.totals().count(Figure.OPENED, Figure.FINISHED) > 0) {
            chart(shared.timeline(figures));
        }
        if (total.count(Figure.OPEN_NOW) > 0) {
            blocks.add(
                    new Caption(words.own("backlog", words.time("date", data.madeAt()), total.count(Figure.OPEN_NOW))));
            blocks.add(shared.backlog(total));
        }
    }

    private void coverage() {
        List<String> chosen = data.subject().chosen(words);
        if (!chosen.isEmpty()) {
            blocks.add(new Note(words.own("chosen", String.join(words.own("between-items"), chosen))));
        }
        if (figures.total().query().only().containsKey(Dimension.ESTATE)) {
            blocks.add(new Note(words.own("without-confidential")));
        }
        if (isOfCompany()) {
            blocks.add(new Note(words.shared("figures.company.means")));
        }
        if (data.subject().isPartial()) {
            blocks.add(new Note(words.own(isOfCompany() ? "partial-company" : "partial-area")));
        }
    }

    private boolean isOfCompany() {
        return figures.total().query().isOfCompanies();
    }

    /** A firm sees too little of a community's work to rank it. */
    private void rankings() {
        boolean firm = isOfCompany() || data.scope().firm() != null;
        List<Comparison> ranked = data.comparisons().stream()
                .filter(each -> !firm || each.dimension() != Dimension.COMMUNITY)
                .toList();
        if (ranked.isEmpty() || figures.total().totals().count(Figure.OPENED, Figure.FINISHED, Figure.LATE) == 0) {
            return;
        }
        section("rankings");
        blocks.add(new Paragraph(words.own("rankings")));
        for (Comparison comparison : ranked) {
            ComparisonTables tables = new ComparisonTables(comparison, words);
            blocks.add(
                    new Caption(words.own("rankings." + comparison.dimension().code())));
            blocks.add(new Note(tables.explanation()));
            blocks.add(tables.ranking());
        }
    }

    private void chart(Chart chart) {
        blocks.add(new Caption(chart.name()));
        blocks.add(chart);
    }

    private String lead(Group total) {
        List<String> sentences = new ArrayList<>(inflow(total));
        long byOthers = total.count(Figure.OPENED) - total.count(Figure.SETTLED) - total.count(Figure.STILL_OPEN);
        if (isOfCompany() && byOthers > 0) {
            sentences.add(words.own("lead.by-others", byOthers));
        }
        if (total.count(Figure.FINISHED) > 0) {
            sentences.add(words.own("lead.finished", thisPeriod(), total.count(Figure.FINISHED)));
        }
        if (total.count(Figure.RATED) > 0) {
            sentences.add(words.own("lead.satisfied", words.rate(total.cell(Rate.SATISFIED))));
        }
        List<String> leading = leadingCategories(LEADING_CATEGORIES)
                .map(group -> words.own("counted", words.category(group.name()), group.count(Figure.OPENED)))
                .toList();
        if (!leading.isEmpty()) {
            sentences.add(words.own("lead.categories", String.join(words.own("between-items"), leading)));
        }
        return words.sentences(sentences);
    }

    private List<String> inflow(Group total) {
        long opened = total.count(Figure.OPENED);
        if (opened == 0) {
            return List.of(words.own("lead.none", thisPeriod()));
        }
        long before = figures.previous().count(Figure.OPENED);
        long open = total.count(Figure.STILL_OPEN);
        String trend = opened == before ? "lead.same" : opened > before ? "lead.more" : "lead.fewer";
        boolean running = data.period().unit() != ReportPeriod.Unit.YEAR
                && !data.period().last().isBefore(data.madeAt().toLocalDate());
        String lead = !data.comparable() ? "lead.first" : running ? "lead.running" : trend;
        return List.of(
                words.own(lead, thisPeriod(), opened, lastPeriod(), Math.abs(opened - before)),
                words.own(open == 0 ? "lead.all-done" : "lead.done", words.rate(total.cell(Rate.DONE)), open));
    }

    private Stream<Group> leadingCategories(int limit) {
        return figures.categories().stream()
                .filter(group -> !group.name().isEmpty() && group.count(Figure.OPENED) > 0)
                .limit(limit);
    }

    private void categories() {
        if (figures.categories().stream().allMatch(group -> group.name().isEmpty())) {
            return;
        }
        section("categories");
        List<Bar> bars = leadingCategories(MAX_BARS)
                .map(group -> new Bar(words.category(group.name()), List.of(group.bar(Figure.OPENED))))
                .toList();
        if (!bars.isEmpty()) {
            blocks.add(
                    new Chart(words.own("section.categories"), false, List.of(words.shared("figures.opened")), bars));
        }
        blocks.add(shared.categories(figures));
    }

    private void places() {
        section("places", new ReportPlaces(figures, data.tickets().directory(), data.scope()).blocks(words));
    }

    private void repeated() {
        List<List<Cell>> rows = data.tickets().repeated(data.subjects()).stream()
                .map(problem -> row(problem.getKey(), problem.getValue()))
                .toList();
        if (!rows.isEmpty()) {
            section("repeated");
            blocks.add(new Paragraph(words.own("repeated", thisPeriod())));
            blocks.add(new Table(
                    Stream.of("what", "where", "count", "numbers", "state")
                            .map(column -> words.own("repeated." + column))
                            .toList(),
                    List.of(26, 24, 10, 24, 16),
                    rows));
        }
    }

    /** The numbers tell two problems apart whose things the script has no names for. */
    private List<Cell> row(ReportTickets.Problem problem, List<TicketTimes> tickets) {
        String[] numbers =
                tickets.stream().map(each -> each.number().toString()).toArray(String[]::new);
        String listed = Stream.of(numbers).limit(MAX_NUMBERS).collect(Collectors.joining(", "));
        long open = tickets.stream().filter(TicketTimes::open).count();
        return List.of(
                Cell.of(name(problem)),
                Cell.of(problem.place().fullName()),
                new Cell(
                        String.valueOf(numbers.length),
                        figures.total()
                                .query()
                                .narrowed(Dimension.NUMBER, numbers)
                                .link(Figure.OPENED),
                        List.of()),
                Cell.of(numbers.length > MAX_NUMBERS ? listed + "…" : listed),
                Cell.of(open == 0 ? words.own("repeated.done") : words.own("repeated.open", open)));
    }

    private void ratings() {
        Group total = figures.total();
        if (total.count(Figure.ANSWERED) == 0) {
            return;
        }
        section("ratings");
        blocks.add(new Paragraph(words.sentences(List.of(
                words.own(
                        "ratings",
                        thisPeriod(),
                        words.rate(total.cell(Rate.ANSWERED)),
                        words.rate(total.cell(Rate.SATISFIED))),
                words.own(
                        total.count(Figure.LOW) == 0
                                ? "ratings.none-low"
                                : total.count(Figure.UNHAPPY) == 0 ? "ratings.low-again" : "ratings.won-back",
                        total.count(Figure.UNHAPPY),
                        total.count(Figure.WON_BACK))))));
        chart(shared.spread(data.marks()));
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
        section(
                "neighbours",
                data.neighbours().blocks(words, thisPeriod(), data.madeAt().getZone()));
    }

    private void visits() {
        VisitCounts visits = data.visits();
        // A visit has no place that a filter could match.
        if (visits.visits() == 0 || figures.total().query().isOfOnePart()) {
            return;
        }
        section("visits");
        blocks.add(new Paragraph(words.own("visits", thisPeriod(), visits.recipients(), visits.visits())));
        blocks.add(new Tiles(List.of(
                new Tile(words.own("visits.seen"), Cell.of(visits.seen())),
                new Tile(words.own("visits.reached"), Cell.of(visits.reached())),
                new Tile(words.own("visits.open"), Cell.of(visits.open())))));
    }

    private void cases() {
        if (!data.cases().isEmpty()) {
            section("cases");
        }
        for (CaseFinder.Case found : data.cases()) {
            TicketTimes ticket = found.ticket();
            blocks.add(new Block.Case(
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
        for (String figure : List.of("finished", "done", "onTime", "satisfied", "accepted", "resolved")) {
            define(figure);
        }
        if (!data.comparisons().isEmpty()) {
            define("per-hundred");
        }
    }

    private void define(String figure) {
        blocks.add(new Note(words.own(
                "method.figure", words.shared("figures." + figure), words.shared("figures." + figure + ".means"))));
    }

    private void section(String name, List<Block> content) {
        if (!content.isEmpty()) {
            section(name);
            blocks.addAll(content);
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
