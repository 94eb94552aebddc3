package org.bandeng.community;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.directory.importer.DirectoryImportService;
import org.bandeng.poll.PollService;
import org.bandeng.support.Clerk;
import org.bandeng.support.PreparedData;
import org.bandeng.support.Staff;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.springframework.security.crypto.password.PasswordEncoder;

/** An office that begins with an empty directory. Each test has its own compound. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class EmptyOffice {

    static final String PLACES = "/inbox/directory/places";
    static final String ID_NUMBER = "43010219500203123X";

    TestProgram program;
    Clerk admin;

    @BeforeAll
    void openTheOffice() throws Exception {
        TestEnvironment.weChat().works();
        program = TestProgram.start(
                PreparedData.directory(),
                Stream.of(TestEnvironment.arguments("--bandeng.wechat.compatible=true"))
                        .filter(argument -> !argument.startsWith("--bandeng.community.import"))
                        .toArray(String[]::new));
        admin = new Clerk(program);
        admin.logIn("admin", Staff.PASSWORD);
        assertThat(program.value("select count(*) from place")).isEqualTo(0L);
        String result = generate("翠竹苑", "buildings=12", "units=4", "floors=6", "flats=2");
        assertThat(page(result).text()).contains("61 个地点、576 户");
    }

    @AfterAll
    void closeTheOffice() {
        program.close();
    }

    Document page(String path) throws Exception {
        HttpResponse<String> answer = admin.get(path);
        assertThat(answer.statusCode()).as(path).isEqualTo(200);
        assertThat(answer.body()).as("a text is missing").doesNotContain("??");
        return Jsoup.parse(answer.body());
    }

    String generate(String compound, String... typed) throws Exception {
        return admin.fillIn(
                page(PLACES),
                PLACES,
                Stream.concat(Stream.of("compound=" + compound), Stream.of(typed))
                        .toArray(String[]::new));
    }

    String change(String place, String action, String... typed) throws Exception {
        String path = PLACES + "/" + id(place).value();
        return admin.fillIn(page(path), path + "/" + action, typed);
    }

    Document preview(String csv) throws Exception {
        String html = admin.upload(
                        page("/inbox/households"),
                        "/inbox/households/upload",
                        "file",
                        Map.of(),
                        Map.of("住户.csv", csv.getBytes(UTF_8)))
                .body();
        assertThat(html).as("a text is missing").doesNotContain("??");
        return Jsoup.parse(html);
    }

    void imports(String csv, String... typed) throws Exception {
        assertThat(admin.fillIn(preview(csv), "/inbox/households/import", typed))
                .contains("flats=");
    }

    void importDirectory(String places, String people) {
        program.bean(DirectoryImportService.class)
                .importFiles(List.of(
                        new DirectoryImportService.NamedFile("places.csv", places),
                        new DirectoryImportService.NamedFile("people.csv", people)))
                .block();
    }

    PlaceId id(String fullName) {
        return program.bean(PlaceRepository.class).directory().block().places().stream()
                .filter(place -> place.fullName().equals(fullName))
                .findFirst()
                .orElseThrow()
                .id();
    }

    String flat(String door, String room) {
        return "/inbox/flats/"
                + program.value(
                        "select id from flat where door_id = %d and room = '%s'".formatted(id(door).value(), room));
    }

    Object placeOf(TicketNumber number) {
        return program.value("select place_text from ticket where number = " + number);
    }

    TestResident livingAt(String home) {
        TestResident resident = TestResident.of(program);
        resident.says("换地址");
        assertThat(resident.says(home)).contains("记下了");
        return resident;
    }

    Resident resident(TestResident resident) {
        return program.bean(ResidentRepository.class)
                .findByOpenId(new OpenId(resident.openId()))
                .block();
    }

    long poll(String place, int quorum) {
        return (long) program.value("""
                with topic as (insert into topic (forum, place_id, title, status, updated_at) values ('bench', %d, '加装电梯', 'open', now()) returning *)
                insert into poll (topic_id, place_id, question, options, multiple, audience, named, electorate, quorum, majority, closes_at)
                select id, place_id, title, '{同意,反对}', false, 'homes', true, 24, %d, 51, now() + interval '1 day' from topic returning id""".formatted(id(place).value(), quorum));
    }

    PollService.Outcome votes(TestResident resident, long poll) {
        return program.bean(PollService.class)
                .vote(poll, resident(resident), List.of(1))
                .block()
                .outcome();
    }

    Clerk loggedIn(StaffMember.Role role, String area) throws Exception {
        String username = "who" + System.nanoTime();
        StaffMember member = program.bean(StaffRepository.class)
                .add(username, "周明", role, program.bean(PasswordEncoder.class).encode(Staff.PASSWORD))
                .block();
        assertThat(program.bean(ScopeRepository.class)
                        .restrictTo(member.id(), List.of(area))
                        .block())
                .isEmpty();
        Clerk clerk = new Clerk(program);
        clerk.logIn(username, Staff.PASSWORD);
        return clerk;
    }
}
