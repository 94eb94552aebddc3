package org.bandeng.directory;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;
import static org.bandeng.spreadsheet.Workbooks.sheet;
import static org.bandeng.spreadsheet.Workbooks.xlsx;

import java.net.http.HttpResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bandeng.directory.importer.DirectoryChange;
import org.bandeng.directory.importer.DirectoryImportService;
import org.bandeng.directory.importer.DirectoryImportService.NamedFile;
import org.bandeng.directory.importer.DirectoryMistakesException;
import org.bandeng.directory.importer.DirectoryPreview;
import org.bandeng.spreadsheet.ImportLimiter;
import org.bandeng.support.Clerk;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import reactor.core.publisher.Sinks;

/** The directory's files and pages: import previews, repeated imports, and staff who leave. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(Tags.SLOW)
class DirectoryIT {

    private static final String PLACES = """
            compound,building,unit,spot,aliases,office,position,grid
            梦园,,,,梦园小区,梦园物业,,梦园支部
            梦园,1号楼,,,,,,梦园支部/第一网格/1号微网格
            梦园,1号楼,1单元,,,,,
            梦园,1号楼,2单元,,,,,梦园支部/第一网格/2号微网格
            梦园,,,北门,,,113.01 28.2,
            """;
    private static final String PEOPLE = """
            name,role,scope,rank,duty,code
            李桂英,红管家,梦园1号楼1单元,1,,
            王秀英,红管家,梦园支部/第一网格/2号微网格,1,,X01
            王秀英,红管家,梦园1号楼1单元,2,mon-fri 8:00-12:00 14:00-18:00; sat 9:00-12:00,X02
            """;

    private final FakeWeChat weChat = TestEnvironment.weChat();
    private TestProgram program;
    private DirectoryImportService files;
    private Clerk clerk;

    @BeforeAll
    void openTheOffice() throws Exception {
        program = TestEnvironment.program();
        files = program.bean(DirectoryImportService.class);
        files.importFiles(files(PLACES, PEOPLE)).block();
        clerk = new Clerk(program);
        clerk.logIn("admin", Staff.PASSWORD);
    }

    @BeforeEach
    void thePlatformWorks() {
        weChat.works();
    }

    private static List<NamedFile> files(String places, String people) {
        return List.of(new NamedFile("people.csv", people), new NamedFile("places.csv", places));
    }

    @Test
    void whatIsTakenInAgainChangesNothing() {
        assertThat(files.importFiles(files(PLACES, PEOPLE)).block()).isEmpty();
        assertThat(changes(List.of(exported("places.csv"), exported("people.csv"))))
                .as("what was exported is what there is")
                .isEmpty();
    }

    private List<DirectoryChange> changes(List<NamedFile> given) {
        DirectoryPreview preview = files.preview(new DirectoryImportService.Upload(given, Set.of(), Map.of()))
                .block();
        assertThat(preview.reading().isComplete()).isTrue();
        return preview.changes();
    }

    private NamedFile exported(String name) {
        return files.export().block().stream()
                .filter(file -> file.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aPreviewShowsEveryRowAndChangesNone() {
        String places = PLACES.replace("梦园物业", "新物业") + "梦园,2号楼,,,,,,\n";

        assertThat(changes(files(places, PEOPLE)))
                .extracting(change -> String.join(",", change.before()), change -> String.join(",", change.after()))
                .containsExactly(tuple("梦园,,,,梦园小区,梦园物业,,梦园支部,", "梦园,,,,梦园小区,新物业,,梦园支部,"), tuple("", "梦园,2号楼,,,,,,,"));
        assertThat(exported("places.csv").text()).contains("梦园物业").doesNotContain("新物业", "梦园,2号楼");
    }

    @Test
    void oneMistakeRejectsTheWholeImport() {
        String people = PEOPLE + "赵六,红管家,梦园9号楼,one,sometimes,\n,,梦园,1,,\n";

        assertThat(files.importFiles(files(PLACES + "梦园,3号楼,,,,,,a/b/c/d\n梦园,3号楼,,,,,,\n", people))
                        .map(List::toString)
                        .onErrorResume(
                                DirectoryMistakesException.class, e -> reactor.core.publisher.Mono.just(e.getMessage()))
                        .block())
                .contains(
                        "places.csv: row 7: column grid: \"a/b/c/d\" is none",
                        "places.csv: row 8: column compound: \"梦园3号楼\" stands here twice",
                        "people.csv: row 5: column scope: there is no place and no grid \"梦园9号楼\"",
                        "people.csv: row 5: column rank: \"one\" is none",
                        "people.csv: row 5: column duty: \"sometimes\" are no hours",
                        "people.csv: row 6: column name: must have 1 to 20 characters",
                        "people.csv: row 6: column role: is empty");
        assertThat(exported("places.csv").text()).doesNotContain("3号楼,,,,,,a");
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void anAdminLooksFirstAndThenTakesIn() throws Exception {
        Document page = Jsoup.parse(clerk.get("/inbox/directory").body());
        assertThat(page.text()).contains("2 微网格", "个单元没有红管家");

        HttpResponse<String> preview =
                clerk.upload(page, "/inbox/directory/preview", "files", Map.of("places.csv", PLACES + "梦园,,,南门,,,,\n"));
        Document looked = Jsoup.parse(preview.body());
        assertThat(looked.text()).contains("会改 1 行");
        assertThat(looked.select(".changes tbody tr").eachText()).containsExactly("新增 梦园 南门");
        assertThat(exported("places.csv").text()).doesNotContain("梦园,,,南门");

        Document taken = confirm(looked, Map.of());
        assertThat(taken.text()).contains("改了 1 行");
        assertThat(clerk.get("/inbox/directory/places.csv").body()).contains("梦园,,,南门");
        assertThat(confirm(looked, Map.of()).text()).contains("已经导入过");
    }

    @Test
    void anAnswerIsPreviewedBeforeItIsImported() throws Exception {
        Document asked = preview(Map.of("楼栋.xlsx", xlsx(book -> sheet(book, "Sheet1", "楼号,户数", "7,48"))));
        assertThat(asked.text()).contains("是哪个小区", "“户数”列：没有导入").doesNotContain("确认导入");

        Document answered = confirm(
                asked, Map.of(asked.expectFirst(".import-question input").attr("name"), "锦园"));
        assertThat(answered.select(".changes tbody tr").eachText()).containsExactly("新增 锦园", "新增 锦园 7号楼");
        assertThat(exported("places.csv").text()).doesNotContain("锦园");

        assertThat(confirm(answered, Map.of()).text()).contains("改了 2 行");
    }

    @Test
    void aFileReplacesTheRolesOfThoseItNames() throws Exception {
        Document page = Jsoup.parse(clerk.get("/inbox/directory").body());
        String csv = "name,role,scope,rank,duty\n何春梅,红管家,幸福里1号楼,2,\n何春梅,红管家,幸福里2号楼,2,\n";
        Map<String, String> fields =
                Map.of("_csrf", page.expectFirst("[name=_csrf]").val(), "name", "a.csv", "text", csv);
        assertThat(clerk.post("/inbox/directory", fields).body()).contains("改了 2 行");

        Document looked = preview(Map.of("人员.csv", "姓名,职务,负责楼栋\n何 春梅,红管家,幸福里2、4栋".getBytes(UTF_8)));

        assertThat(looked.select(".changes tbody tr").eachText())
                .containsExactly("撤掉 何春梅 红管家 幸福里1号楼 2", "新增 何春梅 红管家 幸福里4号楼 1");
    }

    @Test
    void aFileAboveTheLimitIsNamed() throws Exception {
        assertThat(preview(Map.of("照片.xlsx", new byte[10_000_001])).text()).contains("照片.xlsx 文件超过 10 MB");
    }

    @Test
    void theLimitCountsForAllFilesTogether() throws Exception {
        assertThat(preview(Map.of("一.xlsx", new byte[6_000_000], "二.xlsx", new byte[6_000_000]))
                        .text())
                .contains("文件超过 10 MB");
    }

    @Test
    void aSecondUploadIsAskedToWait() throws Exception {
        Sinks.Empty<Void> first = Sinks.empty();
        program.bean(ImportLimiter.class).run(first.asMono()).subscribe();
        try {
            assertThat(preview(Map.of("楼栋.csv", "小区,楼栋\n荷园,1".getBytes(UTF_8))).text())
                    .contains("另一个文件");
        } finally {
            first.tryEmitEmpty();
        }
    }

    @Test
    void onlyTheLatestPreviewsAreKept() throws Exception {
        Map<String, byte[]> file = Map.of("楼栋.csv", "小区,楼栋\n荷园,1".getBytes(UTF_8));
        Document oldest = preview(file);
        for (int later = 0; later < 8; later++) {
            preview(file);
        }

        assertThat(clerk.submit(oldest, "/inbox/directory", Map.of()).body()).contains("重新选");
    }

    private Document preview(Map<String, byte[]> chosen) throws Exception {
        Document page = Jsoup.parse(clerk.get("/inbox/directory").body());
        return Jsoup.parse(clerk.upload(page, "/inbox/directory/preview", "files", Map.of(), chosen)
                .body());
    }

    /** Sends the preview's form with all its choices, as a browser would. */
    private Document confirm(Document preview, Map<String, String> answers) throws Exception {
        Map<String, String> fields = new LinkedHashMap<>();
        preview.expectForm(".import-preview").formData().forEach(field -> fields.put(field.key(), field.value()));
        fields.remove("again");
        fields.putAll(answers);
        return Jsoup.parse(clerk.post("/inbox/directory", fields).body());
    }

    @Test
    void aPlaceIsAddedAndChangedOnThePage() throws Exception {
        Document page = Jsoup.parse(clerk.get("/inbox/directory").body());

        clerk.submit(page, "/inbox/directory/place", Map.of("compound", "梦园", "building", "9号楼", "office", "九号楼管家"));
        assertThat(exported("places.csv").text()).contains("梦园,9号楼,,,,九号楼管家,,");
        clerk.submit(page, "/inbox/directory/place", Map.of("compound", "梦园", "building", "9号楼", "aliases", "老九栋"));
        assertThat(exported("places.csv").text()).contains("梦园,9号楼,,,老九栋,,,");
        assertThat(clerk.submit(page, "/inbox/directory/place", Map.of("compound", "梦园", "unit", "1单元"))
                        .body())
                .contains("要写在哪栋楼");
    }

    @Test
    void aMistakeInAFileIsShownOnThePage() throws Exception {
        Document page = Jsoup.parse(clerk.get("/inbox/directory").body());

        Document told = Jsoup.parse(clerk.upload(
                        page, "/inbox/directory/preview", "files", Map.of("people.csv", "姓名,岗位,负责楼栋\n李四,红管家,99栋\n"))
                .body());

        assertThat(told.text()).contains("什么也没有导入", "people.csv 第 2 行 “负责楼栋”列：没有“99栋”这个地点");
    }

    @Test
    void doubtfulDutyHoursAreRefused() throws Exception {
        Map<String, String> post = Map.of("name", "夜班老吴", "role", "保安", "duty", "2:30-5:30");
        Document people = Jsoup.parse(clerk.get("/inbox/staff").body());

        assertThat(Jsoup.parse(clerk.submit(people, "/inbox/staff/roles", post).body())
                        .select(".alert-danger")
                        .text())
                .startsWith("看不懂“2:30-5:30”")
                .contains("14:00", "凌晨2:00");
        assertThat(program.value("select count(*) from staff where name = '夜班老吴'"))
                .isEqualTo(0L);
    }

    @Test
    void whoLeavesPassesOnWhatTheyHad() throws Exception {
        Map<String, String> post =
                new LinkedHashMap<>(Map.of("name", "周大姐", "role", "红管家", "scope", "梦园1号楼2单元", "rank", "1"));
        Document people = Jsoup.parse(clerk.get("/inbox/staff?text=王秀英").body());
        assertThat(clerk.submit(people, "/inbox/staff/roles", post).body()).contains("周大姐", "梦园1号楼2单元");
        TestResident zhou = bound("周大姐");
        TestResident xiuying = bound("王秀英");
        TestResident auntLi = TestResident.of(program);
        TicketNumber number = auntLi.reports("梦园1号楼2单元楼上半夜装修太吵了");
        weChat.awaitPush(zhou.openId(), "派给您一单，编号 " + number);
        zhou.says("接单");

        long id = (long) program.value("select id from staff where name = '周大姐'");
        Document page = Jsoup.parse(clerk.get("/inbox/staff").body());
        clerk.submit(page, "/inbox/staff/%d/left".formatted(id), Map.of());

        weChat.awaitPush(xiuying.openId(), "派给您一单，编号 " + number);
        assertThat(program.rows(
                        "select e.cause from ticket_event e join ticket t on t.id = e.ticket_id where t.number = "
                                + number + " order by e.version"))
                .extracting(row -> row.get("cause"))
                .endsWith("left");
        assertThat(zhou.says("我的任务")).doesNotContain("手上要办的");
        files.importFiles(List.of(new NamedFile("people.csv", "name,role,scope,rank,duty\n周大姐,红管家,梦园1号楼2单元,1,\n")))
                .block();
        Document gone = Jsoup.parse(clerk.get("/inbox/staff").body());
        assertThat(gone.select(".people").text())
                .as("an old file brings nobody back")
                .doesNotContain("周大姐");

        clerk.submit(gone, "/inbox/staff/%d/back".formatted(id), Map.of());
        assertThat(Jsoup.parse(clerk.get("/inbox/staff").body())
                        .select(".people")
                        .text())
                .as("it was a slip of the hand")
                .contains("周大姐", "梦园1号楼2单元");
    }

    @Test
    void deactivationEndsTheSession() throws Exception {
        Clerk other = new Clerk(program);
        Document staff = Jsoup.parse(clerk.get("/inbox/staff").body());
        clerk.submit(
                staff,
                "/inbox/staff",
                Map.of("username", "laoqian", "name", "老钱", "password", "a-long-password", "role", "dispatcher"));
        other.logIn("laoqian", "a-long-password");
        assertThat(other.get("/inbox").statusCode()).isEqualTo(200);

        long id = (long) program.value("select id from staff where username = 'laoqian'");
        Document people = Jsoup.parse(clerk.get("/inbox/staff").body());
        clerk.submit(people, "/inbox/staff/%d/left".formatted(id), Map.of());

        await("the login page").until(() -> other.get("/inbox").statusCode() == 302);
        assertThat(other.logIn("laoqian", "a-long-password")
                        .headers()
                        .firstValue("location")
                        .orElse(""))
                .contains("/login?error");
    }

    private TestResident bound(String name) throws Exception {
        TestResident person = TestResident.of(program);
        long id = (long) program.value("select id from staff where name = '%s' order by id limit 1".formatted(name));
        Document people = Jsoup.parse(clerk.get("/inbox/staff").body());
        String shown = Jsoup.parse(clerk.submit(people, "/inbox/staff/%d/invitation".formatted(id), Map.of())
                        .body())
                .selectFirst(".invitation")
                .text();
        String code = shown.replaceAll(".*绑定 ([A-Z0-9-]{9}).*", "$1");
        assertThat(person.says("绑定 " + code)).contains(name + "，欢迎您");
        return person;
    }

    @Test
    void aClerkWhoIsNoAdminDoesNotGetThere() throws Exception {
        Clerk other = new Clerk(program);
        Document staff = Jsoup.parse(clerk.get("/inbox/staff").body());
        clerk.submit(
                staff,
                "/inbox/staff",
                Map.of("username", "xiaoliu", "name", "小刘", "password", "a-long-password", "role", "dispatcher"));
        other.logIn("xiaoliu", "a-long-password");

        assertThat(other.get("/inbox/directory").statusCode()).isEqualTo(403);
        assertThat(other.get("/inbox/directory/people.csv").statusCode()).isEqualTo(403);
    }
}
