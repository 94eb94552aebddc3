package org.bandeng.ticket.issue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.bandeng.dialog.Script;
import org.bandeng.nlu.TextVectorizer;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestTime;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketVisibility;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.springframework.r2dbc.core.DatabaseClient;

/** Measures finding the issue of a new ticket and listing the hot issues, with few and many tickets in one year. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(1)
@Warmup(iterations = 2, time = 3)
@Measurement(iterations = 4, time = 3)
public class IssueBenchmark {

    private static final int SENTENCES = 40;
    private static final long FIRST_SERIAL = 1_000_000;

    private long serial;

    @Param({"1000", "100000"})
    int tickets;

    private TestProgram program;
    private DuplicateFinder finder;
    private IssueRepository issues;
    private DatabaseClient database;

    @Setup(Level.Trial)
    public void fill() throws IOException {
        program = TestProgram.start(Files.createTempDirectory("issues"), List.of(TestTime.Real.class));
        finder = program.bean(DuplicateFinder.class);
        issues = program.bean(IssueRepository.class);
        database = program.bean(DatabaseClient.class);
        PublishedDialogs dialogs = program.bean(PublishedDialogs.class);
        TextVectorizer vectorizer = dialogs.release().understanding().vectorizer();
        database.sql("insert into resident (open_id, account) select 'o' || i, '' from generate_series(1, 2000) i")
                .then()
                .block();
        List<Script> ticketScripts =
                dialogs.scripts().all().stream().filter(Script::opensTicket).toList();
        int each = tickets / ticketScripts.size() / SENTENCES + 1;
        for (Script script : ticketScripts) {
            for (String words :
                    script.head().examples().stream().limit(SENTENCES).toList()) {
                database.sql("""
                                insert into ticket (number, resident_id, category, title, summary, words, place_id, place_text, status,
                                        outcome, level, office, version, opened_at, updated_at)
                                    select number, 1 + floor(random() * 2000), :category, :title, :words, :words,
                                        (select id from place where kind in ('unit', 'spot') order by random() + number limit 1), '', 'closed', 'fixed', 'compound', '物业', 1,
                                        now() - random() * interval '365 days', now()
                                    from unnest(:numbers) number""")
                        .bind("category", script.name())
                        .bind("title", script.title())
                        .bind("words", words)
                        .bind("numbers", numbers(each))
                        .then()
                        .block();
            }
        }
        // Groups tickets with the same text and week into one issue.
        database.sql("""
                        update ticket t set issue_id = first.id from (
                            select min(id) as id, words, date_trunc('week', opened_at) as week from ticket group by 2, 3) first
                        where first.words = t.words and first.week = date_trunc('week', t.opened_at)""").then().block();
        database.sql("analyze").then().block();
    }

    private Long[] numbers(int count) {
        Long[] numbers = new Long[count];
        for (int i = 0; i < count; i++) {
            long serialOfThis = FIRST_SERIAL + serial++;
            numbers[i] = IntStream.range(0, 10)
                    .mapToObj(digit -> TicketNumber.parse(serialOfThis + String.valueOf(digit)))
                    .flatMap(Optional::stream)
                    .findFirst()
                    .orElseThrow()
                    .value();
        }
        return numbers;
    }

    @TearDown(Level.Trial)
    public void close() {
        program.close();
    }

    /** Clusters the latest noise ticket. Noise can affect a whole compound. */
    @Benchmark
    public Long findsTheProblemOfANewTicket() {
        database.sql(
                        "update ticket set issue_id = null where id = (select max(id) from ticket where category = 'noise')")
                .then()
                .block();
        return finder.clusterBatch().block();
    }

    @Benchmark
    public Long listsTheHottest() {
        return issues.hottest(TicketVisibility.ALL, 50).count().block();
    }
}
