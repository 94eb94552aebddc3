package org.bandeng.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.bandeng.directory.importer.DemoTown;
import org.bandeng.directory.importer.DirectoryImportService.NamedFile;
import org.bandeng.support.Clerk;
import org.bandeng.support.Staff;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestTime;

/**
 * Measures searches, statistics and exports over HTTP. The first argument is the number of tickets, which are generated once and
 * kept. The others name the parts to run: {@code search}, {@code statistics} and {@code export}.
 */
public final class ScaleBenchmark {

    /** PostgreSQL may change to a generic plan after five runs of a statement, so the measured runs come after those. */
    private static final int WARM_UPS = 6;

    private static final int RUNS = 5;

    /** Longer than the statement timeout. */
    private static final Duration STALL = Duration.ofSeconds(22);

    private static final int MEGABYTE = 1 << 20;
    private static final List<String> SEARCHES = List.of(
            "灯",
            "电梯",
            "3号楼 电梯",
            "独居老人",
            "核酸",
            "电梯 垃圾",
            "1号楼 单元 楼道 老人",
            "没有这个词",
            "王阿姨",
            "李建国",
            "1234568",
            "疏通",
            "2-2-601");

    private final TestProgram program;
    private final Clerk clerk;

    private ScaleBenchmark(TestProgram program) throws Exception {
        this.program = program;
        this.clerk = new Clerk(program);
        clerk.logIn("admin", Staff.PASSWORD);
    }

    public static void main(String[] arguments) throws Exception {
        int tickets = Integer.parseInt(arguments[0]);
        try (TestProgram program = start(Path.of("target", "bench", "scale-" + tickets))) {
            if (program.rows("select 1 from ticket limit 1").isEmpty()) {
                try (Connection database = program.openDatabase()) {
                    GeneratedTickets.fill(database, tickets);
                }
            }
            new ScaleBenchmark(program).run(List.of(arguments));
        }
        System.exit(0);
    }

    private static TestProgram start(Path folder) throws IOException {
        Files.createDirectories(folder);
        List<String> files = new ArrayList<>();
        for (NamedFile file : DemoTown.files()) {
            files.add(Files.write(folder.resolve(file.name()), file.bytes()).toString());
        }
        return TestProgram.start(
                folder.resolve("data").toAbsolutePath(),
                List.of(TestTime.Real.class),
                "--bandeng.community.import=" + String.join(",", files),
                "--bandeng.job-interval=24h",
                "--spring.r2dbc.pool.max-size=16");
    }

    private void run(List<String> parts) throws Exception {
        if (parts.contains("search")) {
            for (String text : SEARCHES) {
                page(text, "/inbox?text=" + URLEncoder.encode(text, StandardCharsets.UTF_8));
            }
        }
        if (parts.contains("statistics")) {
            LocalDate first = LocalDate.now(program.bean(Clock.class)).minusDays(364);
            Object year = program.value("select count(*) from ticket where opened_at >= '" + first + "'");
            page("30 days", "/inbox/figures");
            page("a year of " + year + " tickets", "/inbox/figures?from=" + first);
            page("the ratings of that year", "/inbox/figures/ratings?from=" + first);
        }
        if (parts.contains("export")) {
            export("/inbox/open-tickets.csv", Duration.ZERO);
            export("/inbox/tickets.csv", STALL);
            export("/inbox/tickets.xlsx", STALL);
        }
    }

    private void page(String name, String path) throws Exception {
        long[] millis = new long[WARM_UPS + RUNS];
        Path data = Path.of(program.property("bandeng.data-dir"));
        ProcessorTime before = ProcessorTime.of(ProcessHandle.current(), data);
        for (int run = 0; run < millis.length; run++) {
            long start = System.nanoTime();
            assertThat(clerk.get(path).statusCode()).isEqualTo(200);
            millis[run] = (System.nanoTime() - start) / 1_000_000;
        }
        ProcessorTime used = ProcessorTime.of(ProcessHandle.current(), data).since(before);
        long[] measured = LongStream.of(millis).skip(WARM_UPS).sorted().toArray();
        System.out.printf(
                "%s: median %d ms, slowest %d ms, first %d ms; processor time: Java %d ms, PostgreSQL %d ms; load %.1f%n",
                name,
                measured[RUNS / 2],
                measured[RUNS - 1],
                millis[0],
                used.java() / millis.length,
                used.postgreSql() / millis.length,
                load());
    }

    /** Reads a megabyte, stalls, and reads the rest into a file. Notes the live heap after every eight megabytes. */
    private void export(String path, Duration stall) throws Exception {
        List<Long> heap = new ArrayList<>(List.of(liveMegabytes()));
        Path file = Path.of("target", "bench").resolve(Path.of(path).getFileName());
        long start = System.nanoTime();
        Object busy;
        try (InputStream in = clerk.open(path);
                OutputStream out = Files.newOutputStream(file)) {
            out.write(in.readNBytes(MEGABYTE));
            Thread.sleep(stall.toMillis());
            busy = program.value("""
                    select count(*) from pg_stat_activity
                    where datname = current_database() and backend_type = 'client backend' and state <> 'idle' and pid <> pg_backend_pid()""");
            for (int megabytes = 0; ; megabytes++) {
                if (megabytes % 8 == 0) {
                    heap.add(liveMegabytes());
                }
                byte[] bytes = in.readNBytes(MEGABYTE);
                if (bytes.length == 0) {
                    break;
                }
                out.write(bytes);
            }
        }
        System.out.printf(
                "%s: %.1f MB in %.1f s without the stall, %s busy connections in the stall, heap in MB before and during %s, load %.1f%n",
                file,
                Files.size(file) / (double) MEGABYTE,
                Duration.ofNanos(System.nanoTime() - start).minus(stall).toMillis() / 1e3,
                busy,
                heap,
                load());
    }

    private static long liveMegabytes() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / MEGABYTE;
    }

    private static double load() {
        return ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    }
}
