package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.Organisation.Kind;
import org.bandeng.community.OrganisationId;
import org.bandeng.community.OrganisationRepository;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember.Role;
import org.bandeng.community.StaffRepository;
import org.bandeng.directory.importer.DirectoryImportService;
import org.bandeng.directory.importer.DirectoryImportService.NamedFile;
import org.bandeng.support.Clerk;
import org.bandeng.support.SeveralEstates;
import org.bandeng.support.Staff;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.junit.jupiter.api.BeforeEach;

/** Base class for stories in a town of two communities and two companies. 家属院 has no company. */
abstract class CompanyStories extends TownStories {
    private static final String STAFF = """
            name,role,scope,rank,duty
            韩经理,物业经理,石油北苑,1,
            朱电工,电工,石油北苑,1,
            张保安,保安,石油北苑,1,mon-sun 0:00-24:00
            胡经理,物业经理,金水湾,1,
            林电工,电工,金水湾,1,
            冯书记,社区书记,石油北苑,1,
            冯书记,社区书记,家属院,1,
            梁师傅,综合维修,家属院,1,
            罗大姐,红管家,石油北苑3号楼,1,
            """;

    TestResident managerHan;
    TestResident electricianZhu;
    TestResident guardZhang;
    TestResident secretaryFeng;
    Clerk company;
    Clerk community;

    @BeforeEach
    void theTownIsOrganised() throws Exception {
        String places = SeveralEstates.HEADER + estate("石油北苑", "长庆物业") + estate("金水湾", "金地物业") + estate("家属院", "");
        imports(new NamedFile("town.csv", places), new NamedFile("staff.csv", STAFF));
        belongTo("石油社区", "石油北苑", "家属院");
        belongTo("朝阳社区", "金水湾");
        employ("长庆物业", Kind.COMPANY, "韩经理", "朱电工", "张保安");
        employ("金地物业", Kind.COMPANY, "胡经理", "林电工");
        employ("石油社区", Kind.COMMUNITY, "冯书记", "罗大姐");
        employ("便民服务队", Kind.CONTRACTOR, "梁师傅");
        managerHan = linked("韩经理");
        electricianZhu = linked("朱电工");
        guardZhang = linked("张保安");
        secretaryFeng = linked("冯书记");
        company = dispatcher("韩经理", "han");
        community = dispatcher("冯书记", "feng");
    }

    static String estate(String name, String company) {
        return SeveralEstates.estate(name, "", SeveralEstates.numbered(6, "号楼")).replace(name + "物业", company);
    }

    static void imports(NamedFile... files) {
        program.bean(DirectoryImportService.class).importFiles(List.of(files)).block();
    }

    private static void belongTo(String community, String... estates) {
        OrganisationRepository organisations = program.bean(OrganisationRepository.class);
        OrganisationId id = organisations.findOrAdd(community, Kind.COMMUNITY).block();
        organisations
                .saveCommunities(program.bean(PlaceRepository.class).directory().block().estates().stream()
                        .filter(estate -> List.of(estates).contains(estate.name()))
                        .collect(Collectors.toMap(estate -> estate.id(), estate -> id)))
                .block();
    }

    static void employ(String employer, Kind kind, String... names) {
        OrganisationRepository organisations = program.bean(OrganisationRepository.class);
        OrganisationId id = organisations.findOrAdd(employer, kind).block();
        Map<StaffId, OrganisationId> employers =
                Stream.of(names).collect(Collectors.toMap(CompanyStories::id, name -> id));
        organisations.saveEmployers(employers).block();
    }

    static long placeId(String fullName) {
        return program.bean(PlaceRepository.class).directory().block().places().stream()
                .filter(place -> place.fullName().equals(fullName))
                .findFirst()
                .orElseThrow()
                .id()
                .value();
    }

    static StaffId id(String name) {
        return new StaffId(Long.parseLong(staffId(name)));
    }

    /** The account has no area of its own, so only the employer restricts it. */
    static Clerk dispatcher(String name, String username) throws Exception {
        program.bean(StaffRepository.class)
                .addLogin(id(name), username, Role.DISPATCHER, "{noop}" + Staff.PASSWORD)
                .block();
        Clerk browser = new Clerk(program);
        assertThat(browser.logIn(username, Staff.PASSWORD)
                        .headers()
                        .firstValue("location")
                        .orElseThrow())
                .endsWith("/inbox");
        return browser;
    }

    /** Returns the resident's tickets, oldest first. */
    static List<Ticket> ticketsOf(TestResident resident) {
        return program.rows("select number from ticket where resident_id = " + idOf(resident) + " order by id").stream()
                .map(row ->
                        ticket(TicketNumber.parse(row.get("number").toString()).orElseThrow()))
                .toList();
    }

    static Ticket reports(TestResident resident, String words) {
        assertThat(resident.says(words)).contains("编号");
        return ticketsOf(resident).get(ticketsOf(resident).size() - 1);
    }

    static String path(Ticket ticket) {
        return "/inbox/tickets/" + ticket.number();
    }

    /** Returns everything that was written to a colleague, delivered or not. */
    static String pushedTo(TestResident colleague) {
        return program.rows("select content from message where notice <> '' and resident_id = " + idOf(colleague))
                .toString();
    }
}
