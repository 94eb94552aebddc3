package org.bandeng.directory.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.bandeng.spreadsheet.Workbooks.sheet;
import static org.bandeng.spreadsheet.Workbooks.xlsx;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.community.PlaceId;
import org.bandeng.directory.editor.PlaceEditor;
import org.bandeng.directory.importer.DirectoryImportService.NamedFile;
import org.bandeng.support.Clerk;
import org.bandeng.support.PreparedData;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestProgram;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Imports into a program of its own. The times are printed and not asserted, because other tests run beside it. */
@Tag(Tags.SLOW)
class LargeImportIT {

    private static final int ROWS = 14_000;

    private static TestProgram program;

    @BeforeAll
    static void start() throws Exception {
        program = TestProgram.start(PreparedData.directory());
    }

    @AfterAll
    static void stop() {
        program.close();
    }

    @Test
    void editsOfPlacesNeverStopAStart() throws Exception {
        DirectoryImportService imports = program.bean(DirectoryImportService.class);
        PlaceEditor editor = program.bean(PlaceEditor.class);
        List<NamedFile> files = List.of(new NamedFile("people.csv", "姓名,职务,负责楼栋\n何一,红管家,701号楼\n"));
        imports.importFiles(List.of(new NamedFile("places.csv", "小区,楼栋\n荷园,701\n梅园,702\n")))
                .block();
        imports.importAtStartup(files).block();

        editor.rename(place("702号楼"), "701号楼").block();
        imports.importAtStartup(List.of(new NamedFile("people.csv", "姓名,职务,负责楼栋,先后\n何一,红管家,701号楼,2\n")))
                .block();
        imports.importAtStartup(files).block();
        assertThat(imports.export().block().get(1).text())
                .contains("何一,红管家,荷园701号楼,2")
                .doesNotContain("梅园");

        editor.retire(place("荷园")).block();
        imports.importAtStartup(files).block();
        assertThat(imports.export().block().get(1).text()).doesNotContain("何一");
    }

    @Test
    void aFormRefusesARetiredPlace() throws Exception {
        DirectoryImportService imports = program.bean(DirectoryImportService.class);
        imports.savePlace(Map.of("compound", "老厂区")).block();
        program.bean(PlaceEditor.class).retire(place("老厂区")).block();

        assertThatThrownBy(() -> imports.savePlace(Map.of("compound", "老厂区", "spot", "东门"))
                        .block())
                .hasMessageContaining("\"老厂区东门\" is retired");
        assertThatThrownBy(
                        () -> imports.assignRole("何二", "", "红管家", "老厂区", 1, "").block())
                .hasMessageContaining("\"老厂区\" is retired");
    }

    private static PlaceId place(String name) {
        return new PlaceId((long) program.value("select id from place where name = '%s'".formatted(name)));
    }

    @Test
    void importsFourteenThousandUnitsWithTheirStewards() throws Exception {
        String[] rows = Stream.concat(
                        Stream.of("序号,小区,楼栋,单元,所属网格,红管家"),
                        IntStream.range(0, ROWS)
                                .mapToObj(row -> "%d,第%d苑,%d栋,%d,第%d网格,管家%c"
                                        .formatted(
                                                row,
                                                row / 400,
                                                row / 4 % 100 + 1,
                                                row % 4 + 1,
                                                row / 100,
                                                0x6000 + row / 4)))
                .toArray(String[]::new);
        byte[] workbook = xlsx(book -> sheet(book, "楼栋", rows));

        Clerk clerk = new Clerk(program);
        clerk.logIn("admin", Staff.PASSWORD);
        Document page = Jsoup.parse(clerk.get("/inbox/directory").body());

        Document preview = timed(
                "the places' preview",
                () -> clerk.upload(page, "/inbox/directory/preview", "files", Map.of(), Map.of("楼栋.xlsx", workbook))
                        .body());
        Document done = timed(
                "their import",
                () -> clerk.submit(preview, "/inbox/directory", Map.of()).body());

        assertThat(done.text()).contains("导入好了");
        assertThat(program.value("select count(*) from post p join place u on u.id = p.place_id where u.kind = 'unit'"))
                .isEqualTo((long) ROWS);
        importsAFlatInEachUnit(clerk);
    }

    private static void importsAFlatInEachUnit(Clerk clerk) throws Exception {
        String[] rows = Stream.concat(
                        Stream.of("小区,楼栋,单元,房号,姓名,电话,备注"),
                        IntStream.range(0, ROWS)
                                .mapToObj(row -> "第%d苑,%d,%d,101,住户%c,138%08d,独居"
                                        .formatted(row / 400, row / 4 % 100 + 1, row % 4 + 1, 0x6000 + row, row)))
                .toArray(String[]::new);
        Map<String, byte[]> file = Map.of("住户.xlsx", xlsx(book -> sheet(book, "住户", rows)));
        Document page = Jsoup.parse(clerk.get("/inbox/households").body());

        Document preview = timed(
                "the register's preview",
                () -> clerk.upload(page, "/inbox/households/upload", "file", Map.of(), file)
                        .body());
        timed("its import", () -> clerk.fillIn(preview, "/inbox/households/import"));
        Object estate = program.value("select id from place where name = '第0苑'");
        Document residents = timed(
                "the page of residents",
                () -> clerk.get("/inbox/residents?estate=" + estate).body());

        assertThat(program.value("select count(*) from flat_occupant")).isEqualTo((long) ROWS);
        assertThat(residents.select("#reach").text()).contains("第0苑1栋");
    }

    private static Document timed(String what, Callable<String> request) throws Exception {
        Duration cpu = cpuTime();
        long start = System.nanoTime();
        String answer = request.call();
        System.out.printf(
                "%d rows, %s: %d ms, and %d ms of CPU in the JVM and its stores%n",
                ROWS,
                what,
                (System.nanoTime() - start) / 1_000_000,
                cpuTime().minus(cpu).toMillis());
        return Jsoup.parse(answer);
    }

    private static Duration cpuTime() {
        return Stream.concat(
                        Stream.of(ProcessHandle.current()),
                        ProcessHandle.current().descendants())
                .flatMap(process -> process.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }
}
