package org.bandeng.ticket;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestTime;
import org.bandeng.ticket.search.TicketCursor;
import org.bandeng.ticket.search.TicketFilter;
import org.bandeng.ticket.search.TicketQueries;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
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
import org.springframework.transaction.reactive.TransactionalOperator;

/**
 * Measures ticket list queries with few and many tickets, 300 of them open: the first page of 100 and a late page. No
 * ticket is overdue, because the SLA jobs would change it during the run.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(1)
@Warmup(iterations = 2, time = 2)
@Measurement(iterations = 3, time = 2)
public class TicketListBenchmark {

    private static final int PAGE = 100;

    @Param({"1000", "100000"})
    int tickets;

    @Param({"all", "open", "mine", "category", "status", "words", "rare word", "one sign", "number", "far down"})
    String list;

    private TestProgram program;
    private TicketQueries lists;
    private TicketFilter filter;
    private TicketCursor after;

    @Setup
    public void fill() throws IOException {
        // Filled once, for all lists.
        Path data = Files.createDirectories(Path.of("target", "bench", "lists-" + tickets));
        program = TestProgram.start(data.toAbsolutePath(), List.of(TestTime.Real.class));
        lists = program.bean(TicketQueries.class);
        StaffId admin = program.bean(StaffRepository.class).all().blockFirst().id();
        if (program.rows("select 1 from ticket limit 1").isEmpty()) {
            fill(program, admin, tickets, 300);
        }
        filter = filter(admin);
        after = list.equals("far down") ? deep() : null;
    }

    public static void fill(TestProgram program, StaffId admin, int tickets, int open) {
        DatabaseClient database = program.bean(DatabaseClient.class);
        database.sql("insert into resident (open_id, account) select 'o' || i, '' from generate_series(1, 2000) i")
                .then()
                .block();
        database.sql("set local statement_timeout = 0")
                .then()
                .then(database.sql("""
                        insert into ticket (number, resident_id, category, title, summary, words, place_id, place_text, status, outcome,
                            level, office, assignee_id, due_at, resolve_by, version, opened_at, updated_at, issue_id)
                        select numbered.number, (select min(id) from resident) + i % 2000, 'category-' || i % 17, '类别' || i % 17,
                            (array['楼道灯坏了', '电梯又停了', '下水道堵了', '垃圾没人清运', '楼上半夜装修', '消防通道被车堵住'])[(1 + i % 6)::int]
                                || case when i % 997 = 0 then '，独居老人' else '' end,
                            '', p.id, '幸福里' || i % 12 + 1 || '号楼' || i % 4 + 1 || '单元',
                            case when i <= :open then 'dispatched' else 'closed' end, case when i <= :open then null else 'fixed' end,
                            'compound', '幸福里物业', case when i % 50 = 0 then :admin::bigint end,
                            case when i <= :open then now() + i * interval '1 hour' end,
                            case when i <= :open then now() + i * interval '1 hour' end, 1,
                            now() - i * interval '5 minutes', now() - i * interval '5 minutes', i
                from unnest(:numbers::bigint[]) with ordinality numbered (number, i)
                            join lateral (select id from place where kind = 'unit' order by id offset i % 40 limit 1) p on true""")
                        .bind("admin", admin.value())
                        .bind("numbers", numbers(tickets))
                        .bind("open", open)
                        .then())
                .as(program.bean(TransactionalOperator.class)::transactional)
                .block();
        database.sql("update ticket set remind_at = due_at - interval '1 minute' where open")
                .then()
                .block();
        database.sql("vacuum analyze").then().block();
    }

    private static Long[] numbers(int tickets) {
        return LongStream.rangeClosed(1, tickets)
                .mapToObj(serial -> TicketNumber.ofSerial(100_000 + serial).value())
                .toArray(Long[]::new);
    }

    private static TicketFilter all(TicketFilter.View view) {
        return TicketFilter.in(view, TicketVisibility.ALL);
    }

    private TicketFilter filter(StaffId admin) {
        return switch (list) {
            case "open" -> all(TicketFilter.View.OPEN);
            case "mine" -> all(TicketFilter.View.ALL).withAssignee(admin);
            case "category" -> all(TicketFilter.View.ALL).withCategory("category-3");
            case "status" -> all(TicketFilter.View.ALL).withStatus(TicketStatus.CLOSED);
            case "words" -> all(TicketFilter.View.ALL).withText("3号楼 电梯");
            case "rare word" -> all(TicketFilter.View.ALL).withText("独居老人");
            case "one sign" -> all(TicketFilter.View.ALL).withText("灯");
            case "number" ->
                all(TicketFilter.View.ALL)
                        .withText(TicketNumber.ofSerial(100_099).toString());
            default -> all(TicketFilter.View.ALL);
        };
    }

    /** Returns a cursor at 90% of the list. */
    private TicketCursor deep() {
        return lists.page(all(TicketFilter.View.ALL), null, tickets * 9 / 10)
                .block()
                .next();
    }

    @TearDown
    public void close() {
        program.close();
    }

    @Benchmark
    public List<Ticket> page() {
        return lists.page(filter, after, PAGE).block().tickets();
    }
}
