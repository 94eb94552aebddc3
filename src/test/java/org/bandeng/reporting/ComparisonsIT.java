package org.bandeng.reporting;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.bandeng.community.Organisation.Kind;
import org.bandeng.community.OrganisationId;
import org.bandeng.community.OrganisationRepository;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember.Role;
import org.bandeng.community.StaffRepository;
import org.bandeng.community.household.FlatAddress;
import org.bandeng.community.household.FlatRepository;
import org.bandeng.directory.importer.DirectoryImportService;
import org.bandeng.directory.importer.DirectoryImportService.NamedFile;
import org.bandeng.support.Clerk;
import org.bandeng.support.ConfidentialScript;
import org.bandeng.support.SeveralEstates;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.NewTicket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketService;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The head of a town asks who does their job. 东城社区 has the large 金水湾 and the small 怡园, and 西城社区 has 石油北苑 and 幸福里. 宁馨物业 manages
 * 金水湾 and 石油北苑, and 安居物业 manages 怡园. Only 幸福里 has no register.
 */
@Tag(Tags.SLOW)
class ComparisonsIT extends FigureStories {

    private static final String FIGURES = "/inbox/figures";

    private final OrganisationRepository organisations = program.bean(OrganisationRepository.class);
    private final TicketService service = program.bean(TicketService.class);
    private final String month = FIGURES + "/month?of=" + today();

    @BeforeEach
    void theTownIsSetUp() {
        String estates =
                SeveralEstates.HEADER + estate("金水湾", 4, "宁馨物业") + estate("石油北苑", 1, "宁馨物业") + estate("怡园", 1, "安居物业");
        program.bean(DirectoryImportService.class)
                .importFiles(List.of(new NamedFile("estates.csv", estates), new NamedFile("people.csv", """
                        name,role,scope,rank,duty
                        宁师傅,物业维修,金水湾,1,
                        宁师傅,物业维修,石油北苑,1,
                        安师傅,物业维修,怡园,1,
                        """)))
                .block();
        OrganisationId east = organisations.findOrAdd("东城社区", Kind.COMMUNITY).block();
        OrganisationId west = organisations.findOrAdd("西城社区", Kind.COMMUNITY).block();
        organisations
                .saveCommunities(Map.of(
                        place("金水湾").id(), east,
                        place("怡园").id(), east,
                        place("石油北苑").id(), west,
                        place("幸福里").id(), west))
                .then(organisations.saveEmployers(Map.of(person("宁师傅"), id("宁馨物业"), person("安师傅"), id("安居物业"))))
                .block();
        List<FlatAddress> flats =
                program.bean(PlaceRepository.class).directory().block().ofKind(Place.Kind.UNIT).stream()
                        .filter(unit -> !unit.fullName().startsWith("幸福里"))
                        .flatMap(unit -> IntStream.rangeClosed(1, 25)
                                .mapToObj(floor -> new FlatAddress(unit.id(), floor + "01")))
                        .toList();
        program.bean(FlatRepository.class).add(flats, true).block();
    }

    private static String estate(String name, int buildings, String company) {
        return SeveralEstates.estate(name, "", SeveralEstates.numbered(buildings, "号楼"))
                .replace(name + "物业", company);
    }

    @Test
    void theHeadFindsTheSlowestCompanyAndItsLateTickets() throws Exception {
        fixedBy("宁师傅", "金水湾1号楼");
        TicketNumber late = opened("lighting", "怡园1号楼");
        passesItsDeadline(late);

        Document figures = page(FIGURES);

        assertThat(names(figures)).startsWith("安居物业", "宁馨物业");
        assertThat(value(figures, "安居物业", "按时率").text()).isEqualTo("0% 0/1");
        assertThat(behind(value(figures, "安居物业", "在手里超时"))).containsExactly(late.toString());
        assertThat(behind(value(figures, "安居物业", "现在已超时"))).containsExactly(late.toString());
        Document own = page(figures.select("#compare th a:containsOwn(安居物业)").attr("href"));
        assertThat(tile(own, "按时率").text()).isEqualTo("0% 0/1");
        assertThat(own.select("#part option[selected]").text()).isEqualTo("安居物业");
    }

    @Test
    void aCompanyAnswersOnlyForItsOwnTime() throws Exception {
        TicketNumber number = opened("lighting", "金水湾1号楼");
        movesTo(Level.COMMUNITY, number);
        passesItsDeadline(number);
        movesTo(Level.COMPOUND, number);
        accepts("宁师傅", number);
        clock.goOn(Duration.ofMinutes(20));
        resolves("宁师傅", number, "换了灯泡");
        movesTo(Level.COMMUNITY, opened("lighting", "金水湾2号楼"));
        opened("property-mgmt", "金水湾3号楼");

        Document figures = page(FIGURES);

        assertThat(List.of("按时率", "在手里超时", "办结用时", "新登记"))
                .map(column -> value(figures, "宁馨物业", column).text())
                .containsExactly("100% 1/1", "0", "20 分钟", "1");
        assertThat(value(by("社区", figures), "东城社区", "按时率").text()).isEqualTo("0% 0/1");
        assertThat(value(by("社区", figures), "东城社区", "新登记").text()).isEqualTo("3");
    }

    @Test
    void theCommunitysRepairIsNotTheCompanys() throws Exception {
        TestResident resident = TestResident.of(program);
        TicketNumber number = resident.reports("怡园1号楼1单元楼道灯坏了");
        passesItsDeadline(number);
        wangFang.does(TicketAction.ACCEPT, number, "");
        assertThat(wangFang.resolves(number, "社区换了灯泡")).isTrue();
        hears(resident, "社区换了灯泡");
        resident.says("5");

        Document company = page(FIGURES + "?company=" + id("安居物业").value());

        assertThat(List.of("新登记", "期内办结", "办结率", "按时率", "满意率"))
                .map(name -> tile(company, name).text())
                .containsExactly("1", "0", "0% 0/1", "0% 0/1", "—");
        assertThat(page(month + "&company=" + id("安居物业").value()).text()).contains("1 件上报后由社区");
        assertThat(value(by("社区", page(FIGURES)), "东城社区", "满意率").text()).isEqualTo("100% 1/1");
    }

    @Test
    void aLargeEstateDoesNotLookBad() throws Exception {
        List.of("金水湾1号楼", "金水湾2号楼", "怡园1号楼", "幸福里3号楼").forEach(place -> opened("lighting", place));
        TicketNumber nowhere = opened("lighting", null);

        Document figures = page(FIGURES);
        Document estates = by("小区", figures);
        Document communities = by("社区", figures);

        assertThat(List.of("金水湾", "怡园", "石油北苑", "幸福里", "小区不详"))
                .map(estate -> value(estates, estate, "每百户登记").text())
                .containsExactly("1.0 2/200", "2.0 1/50", "0.0 0/50", "—", "—");
        assertThat(List.of("东城社区", "西城社区"))
                .map(community -> value(communities, community, "每百户登记").text())
                .containsExactly("1.2 3/250", "—");
        assertThat(tile(figures, "新登记").text()).isEqualTo("5");
        assertThat(behind(value(estates, "小区不详", "新登记"))).containsExactly(nowhere.toString());
        assertThat(behind(value(communities, "社区不详", "新登记"))).containsExactly(nowhere.toString());
        assertThat(clerk.get(figures.select("#comparison-files a:containsOwn(CSV)")
                                .attr("href"))
                        .body())
                .contains("社区,东城社区,250,3,1.2,", "物业公司,宁馨物业,250,2,0.8,", "小区,幸福里,,1,,", "小区,小区不详,,1,,");
    }

    @Test
    void everyCountOpensExactlyItsList() throws Exception {
        rated("宁师傅", "金水湾1号楼1单元", "5");
        rated("安师傅", "怡园1号楼1单元", "3");
        passesItsDeadline(opened("lighting", "石油北苑1号楼"));

        for (String path : List.of(
                FIGURES,
                FIGURES + "?by=community",
                FIGURES + "?by=estate&company=" + id("宁馨物业").value(),
                FIGURES + "/ratings",
                month)) {
            List<Element> counts = page(path).select("#compare td a, .paper table:contains(名次) td a");
            assertThat(counts).as(path).isNotEmpty();
            for (Element count : counts) {
                assertThat(page(count.attr("href").replace("#ratings", ""))
                                .select("#total")
                                .text())
                        .as(count.attr("href"))
                        .startsWith("共 " + count.text() + " ");
            }
        }
    }

    @Test
    void ratingsAreComparedFilteredAndExported() throws Exception {
        TicketNumber good = rated("宁师傅", "金水湾1号楼1单元", "5");
        TicketNumber middling = rated("安师傅", "怡园1号楼1单元", "3");

        Document ratings = page(FIGURES + "/ratings");
        Document own = page(ratings.select("#compare th a:containsOwn(安居物业)").attr("href"));

        assertThat(names(ratings)).startsWith("安居物业", "宁馨物业");
        assertThat(value(by("小区", ratings), "怡园", "每百户没到满意").text()).isEqualTo("2.0 1/50");
        assertThat(own.select(".ratings a").eachText()).containsExactly(middling.toString());
        assertThat(clerk.get(own.select("#ratings a:containsOwn(CSV)").attr("href"))
                        .body())
                .contains("后来怎样,社区,物业公司,小区", ",东城社区,安居物业,怡园")
                .doesNotContain(good + ",");
    }

    @Test
    void theTownsReportRanksCommunitiesAndCompanies() throws Exception {
        fixedBy("宁师傅", "石油北苑1号楼");
        passesItsDeadline(opened("lighting", "怡园1号楼"));
        opened("noise", "金水湾1号楼");

        Document report;
        try (var _ = new ConfidentialScript(program)) {
            report = page(month);
        }

        assertThat(report.select("table:contains(名次) tbody tr").eachText())
                .anyMatch(row -> row.startsWith("西城社区 1 100% 1/1"))
                .anyMatch(row -> row.startsWith("东城社区 2 0% 0/1"))
                .anyMatch(row -> row.startsWith("宁馨物业 1 100% 1/1"))
                .anyMatch(row -> row.startsWith("安居物业 2 0% 0/1"));
        assertThat(report.select("tr:has(th:containsOwn(金水湾)) [data-label=新登记]").text())
                .isEqualTo("0");
        assertThat(report.select("tr:has(th:containsOwn(小区不详或不公开)) [data-label=新登记]")
                        .text())
                .isEqualTo("1");
        assertThat(wordText(clerk, report)).contains("各社区", "东城社区", "各物业公司", "安居物业");
    }

    @Test
    void aChosenCompanyNamesTheReportAndItsFile() throws Exception {
        fixedBy("宁师傅", "石油北苑1号楼");
        opened("lighting", "怡园1号楼");

        Document report = page(month + "&company=" + id("宁馨物业").value());

        assertThat(List.of(report.select(".paper").text(), wordText(clerk, report)))
                .allSatisfy(text ->
                        assertThat(text).contains("宁馨物业工作月报", "共登记事项 1 件").doesNotContain("怡园", "安居物业", "制表人"));
        assertThat(report.select(".sign-off").text()).startsWith("幸福里社区");
        assertThat(page(report.select("[rel=prev]").attr("href")).select("h1").text())
                .isEqualTo("宁馨物业工作月报");
    }

    @Test
    void aCompanyLearnsNothingAboutAnother() throws Exception {
        fixedBy("宁师傅", "金水湾1号楼");
        fixedBy("安师傅", "怡园1号楼");
        opened("property-mgmt", "金水湾2号楼");
        Clerk manager = employeeOf("宁馨物业");
        String other = "company=" + id("安居物业").value();

        for (String path : List.of(
                FIGURES + "?by=company",
                FIGURES + "?by=estate",
                FIGURES + "/ratings",
                FIGURES + "/comparison.csv",
                month)) {
            assertThat(manager.get(path).body()).as(path).doesNotContain("安居物业", "怡园");
        }
        for (String path : List.of("?", "/tickets?figure=late&", "/ratings.csv?", "/month?", "/month.docx?")) {
            assertThat(manager.get(FIGURES + path + other).body()).as(path).contains("不在您的范围里");
        }
        assertThat(value(shown(manager, FIGURES + "?by=estate"), "金水湾", "新登记").text())
                .isEqualTo("1");
        Document report = shown(manager, month);
        assertThat(report.select("h1").text()).isEqualTo("宁馨物业工作月报");
        assertThat(report.select(".sign-off").text()).startsWith("宁馨物业");
        assertThat(report.select(".paper").text()).contains("共登记事项 1 件").doesNotContain("各社区", "制表人");
    }

    @Test
    void aCommunityComparesOnlyItsOwn() throws Exception {
        fixedBy("宁师傅", "金水湾1号楼");
        fixedBy("宁师傅", "石油北苑1号楼");
        Clerk secretary = colleague(Role.VIEWER, "东城社区");

        Document figures = shown(secretary, FIGURES);

        assertThat(figures.select("main").text()).doesNotContain("西城社区", "石油北苑", "按社区");
        assertThat(names(figures)).containsExactly("宁馨物业", "安居物业");
        assertThat(value(figures, "宁馨物业", "每百户登记").text()).isEqualTo("0.5 1/200");
        assertThat(shown(secretary, month).select(".paper").text())
                .contains("东城社区工作月报")
                .doesNotContain("制表人");
        assertThat(shown(secretary, FIGURES + "?community=" + id("西城社区").value())
                        .select("#rejected")
                        .text())
                .contains("不在您的范围里");
    }

    private OrganisationId id(String name) {
        return organisations.current().block().named(name).orElseThrow().id();
    }

    private static Place place(String fullName) {
        return program.bean(PlaceRepository.class).directory().block().places().stream()
                .filter(each -> each.fullName().equals(fullName))
                .findFirst()
                .orElseThrow();
    }

    private Clerk employeeOf(String company) throws Exception {
        StaffId member = program.bean(StaffRepository.class)
                .add("han", "韩经理", Role.DISPATCHER, "{noop}" + Staff.PASSWORD)
                .block()
                .id();
        organisations.saveEmployers(Map.of(member, id(company))).block();
        Clerk employee = new Clerk(program);
        employee.logIn("han", Staff.PASSWORD);
        return employee;
    }

    private TicketNumber opened(String category, @Nullable String place) {
        TestResident caller = TestResident.of(program);
        caller.says("你好");
        String words = category.equals("property-mgmt") ? "投诉物业态度太差" : "请来看看";
        NewTicket ticket = new NewTicket(
                new ResidentId(Long.parseLong(idOf(caller))),
                category,
                category,
                words,
                words,
                place == null ? null : place(place).id(),
                place == null ? "" : place,
                false);
        return service.open(ticket, Actor.staff(wangFang.id())).block().number();
    }

    private void movesTo(Level level, TicketNumber number) {
        service.change(
                        number,
                        TicketCommand.of(TicketAction.DISPATCH, Actor.staff(wangFang.id()), "")
                                .withLevel(level))
                .block();
    }

    private void fixedBy(String name, String place) {
        TicketNumber number = opened("lighting", place);
        accepts(name, number);
        resolves(name, number, "换了灯泡");
    }

    private static TicketNumber rated(String name, String place, String mark) {
        TestResident resident = TestResident.of(program);
        TicketNumber number = resident.reports(place + "楼道灯坏了");
        accepts(name, number);
        resolves(name, number, "换了灯泡");
        hears(resident, "换了灯泡");
        resident.says(mark);
        return number;
    }

    private static String wordText(Clerk reader, Document report) throws Exception {
        return xml(unzip(reader.download(report.select("#word").attr("href"))), "word/document.xml")
                .text();
    }

    /** Follows a tab of the comparison. */
    private Document by(String kind, Document page) throws Exception {
        return page(page.select("#compare nav a:containsOwn(按%s)".formatted(kind))
                .attr("href")
                .replace("#compare", ""));
    }

    private static List<String> names(Document page) {
        return page.select("#compare tbody th").eachText();
    }

    private static Element value(Document page, String name, String column) {
        return page.selectFirst("#compare tr:has(th:contains(%s)) td[data-label=%s]".formatted(name, column));
    }
}
