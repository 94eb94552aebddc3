package org.bandeng.community;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.community.household.OccupantRepository;
import org.bandeng.directory.importer.DirectoryImportService;
import org.bandeng.poll.PollService;
import org.bandeng.support.Browser;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.support.ui.Select;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.security.crypto.password.PasswordEncoder;

/** An office that begins with an empty directory: places, flats, the register and binding polls. Each test has its own compound. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
class HouseholdsIT {

    private static final String PLACES = "/inbox/directory/places";
    private static final String ID_NUMBER = "43010219500203123X";

    private TestProgram program;
    private Clerk admin;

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

    @Test
    void generatingAgainAddsOnlyWhatIsMissing() throws Exception {
        assertThat(generate("翠竹苑", "buildings=13", "units=4", "floors=6", "flats=2", "suffix=栋"))
                .endsWith("newPlaces=5&newFlats=48");
        assertThat(generate("翠竹苑", "buildings=14", "units=0", "floors=6", "flats=2"))
                .contains("problem=layout-other-shape");
        assertThat(generate("翠竹苑", "buildings=999", "units=20", "floors=99", "flats=2"))
                .contains("problem=layout-too-large");
        assertThat(page(PLACES).text()).contains("翠竹苑 13 栋楼 52 个单元 624 户");
    }

    @Test
    void everythingFollowsARenamedBuilding() throws Exception {
        generate("梅园", "buildings=2", "units=2");
        TicketNumber before = TestResident.of(program).reports("梅园1号楼2单元楼道灯坏了");
        PlaceId unit = id("梅园1号楼2单元");

        assertThat(change("梅园1号楼", "rename", "name=2栋")).contains("problem=name-taken");
        change("梅园1号楼", "rename", "name=7");
        change("梅园", "rename", "name=香梅苑");

        assertThat(placeOf(before)).isEqualTo("香梅苑7号楼2单元");
        assertThat(placeOf(TestResident.of(program).reports("梅园1号楼1单元楼道灯坏了"))).isEqualTo("香梅苑7号楼1单元");
        assertThat(TestResident.of(program).event("SCAN", unit.scene())).contains("香梅苑7号楼2单元");
        assertThat(page("/inbox/audit").text()).contains("梅园1号楼 → 梅园7号楼");
    }

    @Test
    void theInboxFindsTicketsByFormerNames() throws Exception {
        generate("枣林湾", "buildings=2", "units=1");
        String first = TestResident.of(program).reports("枣林湾1号楼1单元楼道灯坏了").toString();
        String second = TestResident.of(program).reports("枣林湾2号楼1单元楼道灯坏了").toString();
        change("枣林湾1号楼", "rename", "name=7");
        change("枣林湾", "rename", "name=望江台");

        assertThat(rows(admin, "枣林湾")).contains(first + " ", second + " ");
        assertThat(rows(admin, "棗林灣1号楼 灯")).contains(first + " ").doesNotContain(second + " ");
        assertThat(rows(admin, "枣林湾 电梯")).isEmpty();
        assertThat(rows(loggedIn(StaffMember.Role.VIEWER, "望江台"), "枣林湾7号楼")).contains(first);
        assertThat(rows(loggedIn(StaffMember.Role.HANDLER, "望江台2号楼"), "枣林湾"))
                .contains(second)
                .doesNotContain(first);
    }

    @Test
    void theInboxKnowsVerifiedResidentsByName() throws Exception {
        generate("听涛阁", "buildings=2", "units=1", "floors=1", "flats=2");
        imports("住址,姓名,电话\n听涛阁1号楼1单元101,邹凤兰,13800000091\n听涛阁1号楼1单元101,柏长顺,13800000092\n");
        TestResident zou = livingAt("听涛阁1号楼1单元101");
        assertThat(rows(admin, "邹凤兰")).as("on her own word").isEmpty();
        zou.says("我的电话是13800000091");
        assertThat(rows(admin, "鄒鳳蘭")).isEqualTo("邹凤兰");

        String ticket = zou.reports("听涛阁2号楼1单元楼道灯坏了").toString();
        TestResident bai = livingAt("听涛阁1号楼1单元101");
        bai.says("我的电话是13800000092");
        bai.says("人工");

        assertThat(rows(admin, "")).contains("柏长顺");
        assertThat(rows(admin, "邹凤兰")).contains(ticket).doesNotContain("柏长顺");
        assertThat(rows(loggedIn(StaffMember.Role.VIEWER, "听涛阁"), "邹凤兰")).isEmpty();
        Clerk nextDoor = loggedIn(StaffMember.Role.HANDLER, "听涛阁2号楼");
        assertThat(rows(nextDoor, "")).contains(ticket).doesNotContain("邹凤兰", "柏长顺");
        assertThat(rows(nextDoor, "邹凤兰")).isEmpty();
    }

    private static String rows(Clerk clerk, String text) throws Exception {
        HttpResponse<String> answer = clerk.get("/inbox/rows?text=" + URLEncoder.encode(text, UTF_8));
        assertThat(answer.statusCode()).isEqualTo(200);
        return Jsoup.parse(answer.body()).select(".entry-facts").text();
    }

    @Test
    void aNameBelongsToThePlaceThatHasItNow() throws Exception {
        generate("桃源居", "buildings=2", "units=1");
        change("桃源居1号楼", "rename", "name=5号楼");
        change("桃源居2号楼", "rename", "name=1栋");

        assertThat(placeOf(TestResident.of(program).reports("桃源居1号楼1单元楼道灯坏了"))).isEqualTo("桃源居1栋1单元");
    }

    @Test
    void anOldFileBringsNoFormerPlaceBack() throws Exception {
        String places = "compound,building,unit,spot,aliases,office\n荷塘里,1号楼,1单元,,,\n荷塘里,2号楼,1单元,,,\n荷塘里,3号楼,1单元,,,\n";
        String people = "name,role,scope,rank,duty\n何一,红管家,荷塘里1号楼,1,\n何三,红管家,荷塘里3号楼,1,\n";
        importDirectory(places, people);
        change("荷塘里1号楼", "rename", "name=8号楼");
        change("荷塘里2号楼", "merge", "target=" + id("荷塘里8号楼").value());
        change("荷塘里3号楼", "retire");

        importDirectory(places, people);

        assertThat(admin.get("/inbox/directory/places.csv").body())
                .contains("荷塘里,8号楼,1单元")
                .doesNotContainPattern("荷塘里,[123]号楼");
        assertThat(program.rows(
                        "select s.name, p.place_id from post p join staff s on s.id = staff_id where s.name like '何%'"))
                .containsExactly(Map.of("name", "何一", "place_id", id("荷塘里8号楼").value()));
    }

    @Test
    void everythingFollowsAMergedCompound() throws Exception {
        generate("金桂苑", "buildings=1", "units=1", "floors=2", "flats=2");
        generate("丹枫园", "buildings=2", "units=1", "floors=3", "flats=2", "suffix=栋");
        imports("住址,姓名\n丹枫园1栋1单元101,周一\n金桂苑1号楼1单元101,周二\n");
        program.bean(DirectoryImportService.class)
                .assignRole("吴管家", "", "红管家", "丹枫园1栋", 1, "")
                .block();
        Clerk handler = loggedIn(StaffMember.Role.HANDLER, "丹枫园1栋");
        TestResident zhou = livingAt("丹枫园1栋1单元101");
        TicketNumber ticket = zhou.reports("丹枫园1栋1单元楼道灯坏了");
        long poll = poll("丹枫园", 50);
        assertThat(votes(zhou, poll)).isEqualTo(PollService.Outcome.COUNTED);
        PlaceId printed = id("丹枫园1栋1单元");

        change("丹枫园", "merge", "target=" + id("金桂苑").value());

        assertThat(placeOf(ticket)).isEqualTo("金桂苑1号楼1单元");
        assertThat(resident(zhou).home()).isEqualTo(id("金桂苑1号楼1单元"));
        assertThat(TestResident.of(program).event("SCAN", printed.scene())).contains("金桂苑1号楼1单元");
        assertThat(admin.get("/inbox/directory/people.csv").body()).contains("吴管家,红管家,金桂苑1号楼");
        assertThat(votes(livingAt("金桂苑1号楼1单元101"), poll)).isEqualTo(PollService.Outcome.HOME_HAS_VOTED);
        assertThat(votes(livingAt("丹枫园2栋1单元301"), poll)).isEqualTo(PollService.Outcome.COUNTED);
        assertThat(program.value("select min(origin) from poll_ballot where poll_id = " + poll))
                .isEqualTo("金桂苑1号楼1单元101");
        await("the area, which is cached")
                .untilAsserted(() ->
                        assertThat(handler.get(flat("金桂苑1号楼1单元", "101")).body()).contains("周一", "周二"));
        assertThat(handler.get("/inbox/tickets/" + ticket).statusCode()).isEqualTo(200);
        assertThat(page(PLACES).text()).contains("金桂苑 2 栋楼 2 个单元 12 户").doesNotContain("丹枫园");
    }

    @Test
    void aRetiredBuildingKeepsItsTickets() throws Exception {
        generate("老厂区", "buildings=2", "units=1", "floors=1", "flats=2");
        TestResident sun = livingAt("老厂区1号楼1单元101");
        TicketNumber ticket = sun.reports("老厂区1号楼1单元楼道灯坏了");
        TicketNumber other = TestResident.of(program).reports("老厂区2号楼1单元楼道灯坏了");
        Clerk handler = loggedIn(StaffMember.Role.HANDLER, "老厂区1号楼");
        PlaceId printed = id("老厂区1号楼1单元");

        String page = change("老厂区1号楼", "retire").replaceFirst("\\?.*", "");
        sun.event("SCAN", printed.scene());

        assertThat(resident(sun).home()).isNull();
        assertThat(handler.get("/inbox/tickets/" + ticket).body()).contains("老厂区1号楼1单元");
        assertThat(handler.get("/inbox/tickets/" + other).statusCode()).isEqualTo(404);
        assertThat(generate("老厂区", "buildings=2", "units=2")).endsWith("newPlaces=1&newFlats=0");
        admin.fillIn(page(page), page + "/restore");
        assertThat(id("老厂区1号楼1单元")).isEqualTo(printed);
    }

    @Test
    void aBindingPollCountsOnlyFlatsThatExist() throws Exception {
        generate("松涛苑", "buildings=2", "units=1");
        long poll = poll("松涛苑", 50);
        TestResident early = livingAt("松涛苑1号楼1单元9997");
        assertThat(votes(early, poll)).isEqualTo(PollService.Outcome.COUNTED);
        generate("松涛苑", "buildings=1", "units=1", "floors=6", "flats=2");
        imports("住址,标签\n松涛苑2号楼1单元101,独居\n");
        TestResident late = livingAt("松涛苑1号楼1单元9998");

        late.says("投票");

        assertThat(late.says("1")).contains("没有找到您说的门牌（9998）", "人工");
        assertThat(late.says("松涛苑1号楼1单元602")).contains("同意");
        assertThat(votes(early, poll)).isEqualTo(PollService.Outcome.COUNTED);
        assertThat(votes(livingAt("松涛苑2号楼1单元302"), poll)).isEqualTo(PollService.Outcome.COUNTED);
        assertThat(program.value("select count(*) from poll_ballot where poll_id = " + poll))
                .isEqualTo(3L);
        String topic = "/inbox/topics/" + program.value("select topic_id from poll where id = " + poll);
        assertThat(admin.fillIn(page(topic), topic + "/poll/paper", "place=松涛苑1号楼1单元", "room=9998", "option=1"))
                .contains("problem=no-such-flat");
        assertThat(votes(livingAt("松涛苑1号楼1单元9998"), poll("松涛苑", 0))).isEqualTo(PollService.Outcome.COUNTED);
    }

    @Test
    void theRegisterIsEncryptedAndHasNoIdNumber(CapturedOutput log) throws Exception {
        String file = "小区,楼栋,单元,房号,姓名,身份证号,电话,备注\n杏花村,1,1,101,郑淑芬,%1$s,13800000011,独居 %1$s\n".formatted(ID_NUMBER);
        Document preview = preview(file);
        assertThat(preview.text()).contains("读到 1 户、1 个人", "杏花村1号楼1单元 101", "“身份证号”一列没有读");
        assertThat(preview.html() + preview(file.replace("101", ID_NUMBER)).html())
                .doesNotContain("19500203")
                .contains("第 2 行");

        admin.fillIn(preview, "/inbox/households/import");
        imports(file.replace("13800000011", "13800000012"));

        assertThat(page(flat("杏花村1号楼1单元", "101")).select("#occupants li"))
                .singleElement()
                .satisfies(row -> assertThat(row.text()).contains("郑淑芬 独居 13800000012"));
        assertThat(program.value("select schema_to_xml('public', true, false, '')::text") + log.getAll())
                .doesNotContain("19500203", "郑淑芬", "1380000001");
        assertThat(admin.fillIn(preview, "/inbox/households/import")).contains("problem=register-expired");
        String flat = flat("杏花村1号楼1单元", "101");
        assertThat(admin.fillIn(page(flat), flat + "/save-occupant", "tags=" + ID_NUMBER))
                .contains("problem=occupant-tags");
    }

    @Test
    void aMatchingNumberConfirmsAndTellsNothing() throws Exception {
        String lower = "住址,姓名,电话,标签\n银杏苑1栋1单元101,冯桂兰,13800000021,独居\n银杏苑1栋1单元102,褚建军,13800000022,租户\n";
        imports(lower + "银杏苑1栋1单元201,,,\n银杏苑1栋1单元202,卫红,13800000023,\n");
        TestResident feng = livingAt("银杏苑1栋1单元101");
        TestResident guest = livingAt("银杏苑1栋1单元102");

        assertThat(feng.says("我的电话是13800000021"))
                .isEqualTo(guest.says("我的电话是13800000021"))
                .doesNotContain("冯");

        Document residents = page("/inbox/residents");
        assertThat(residents.select("#contacts").text())
                .contains("冯桂兰 银杏苑1栋1单元101 独居 已核实：电话对得上", "银杏苑1栋1单元102 租户 自己说的 · 台账：褚建军");
        assertThat(residents.select("#reach").text()).contains("银杏苑1栋 微信 50%（2/4 户） 加上电话 75% 核实了 1 户");
        assertThat(page("/inbox/residents?text=13800000023").select("#found").text())
                .contains("卫红");
    }

    @Test
    void aConfirmationEndsWithAMoveOrErasure() throws Exception {
        TestResident jiang = livingAt("翠竹苑5号楼1单元301");
        String flat = flat("翠竹苑5号楼1单元", "301");
        admin.fillIn(page(flat), flat + "/confirm");
        assertThat(page(flat).text()).contains("工作人员确认");

        jiang.says("换地址");
        jiang.says("翠竹苑5号楼1单元302");
        assertThat(page(flat("翠竹苑5号楼1单元", "302")).text()).contains("自己说的").doesNotContain("工作人员确认");

        program.bean(ResidentRepository.class)
                .scheduleErasure(resident(jiang).id(), Instant.EPOCH)
                .block();
        await("the erasure").until(() -> program.value("select count(*) from flat_confirmation")
                .equals(0L));
        assertThat(page(flat("翠竹苑5号楼1单元", "302")).select("#links li")).isEmpty();
    }

    @Test
    void rolesAndAreasLimitTheRegister() throws Exception {
        imports("住址,姓名,电话\n翠竹苑7号楼1单元101,沈一,13800000031\n翠竹苑7号楼2单元101,沈二,13800000032\n");
        String own = flat("翠竹苑7号楼1单元", "101");
        String building = "/inbox/buildings/" + id("翠竹苑7号楼").value();
        Clerk handler = loggedIn(StaffMember.Role.HANDLER, "翠竹苑7号楼1单元");
        Document seen = Jsoup.parse(handler.get(own).body());
        Map<String, String> form = Map.of("_csrf", seen.select("[name=_csrf]").val(), "name", "沈三");

        assertThat(handler.get(own).body()).contains("沈一", "138****0031").doesNotContain("13800000031");
        assertThat(handler.get(building).body()).contains("沈一", "0/12").doesNotContain("沈二");
        assertThat(handler.get("/inbox/residents?text=%E6%B2%88").body())
                .contains("沈一")
                .doesNotContain("沈二");
        assertThat(handler.get(flat("翠竹苑7号楼2单元", "101")).statusCode()).isEqualTo(404);
        assertThat(handler.post(own + "/save-occupant", form).statusCode()).isEqualTo(403);
        assertThat(handler.post("/inbox/report-caller", form).statusCode()).isEqualTo(403);
        assertThat(handler.get("/inbox/households").statusCode()).isEqualTo(403);
        assertThat(loggedIn(StaffMember.Role.VIEWER, "翠竹苑").get(own).statusCode())
                .isEqualTo(403);
        assertThat(page("/inbox/audit").text())
                .contains("看了一户的台账 " + own.replace("/inbox/flats/", ""), "导入台账 户数=2")
                .doesNotContain("沈一");
    }

    @Test
    void staffAddAndDeleteFlatsAndPeople() throws Exception {
        generate("柳岸居", "buildings=1", "units=2", "floors=1", "flats=2", "through=true");
        String building = "/inbox/buildings/" + id("柳岸居1号楼").value();
        assertThat(page(building).select("#flats li").eachText())
                .containsExactly("1单元 101", "1单元 102", "2单元 103", "2单元 104");

        String flat = admin.fillIn(page(building), building + "/add-flat", "room=201室");
        admin.fillIn(page(flat), flat + "/save-occupant", "name=韩梅", "phone=138 0000 0041", "tags=独居、高龄");
        admin.fillIn(page(building), building + "/delete-empty-flats");
        assertThat(page(building).select("#flats li").eachText()).containsExactly("1单元 201 韩梅 独居 高龄");

        admin.fillIn(page(flat), flat + "/delete-occupant");
        assertThat(page(flat).text()).doesNotContain("韩梅");
        assertThat(admin.fillIn(page(flat), flat + "/delete-flat")).isEqualTo(building);
    }

    @Test
    void aConfirmedResidentHasTheirRegisteredName() throws Exception {
        String file = "住址,姓名,标签\n听涛苑1栋1单元101,罗素珍、罗小军,高龄\n听涛苑2栋1单元101,,\n";
        imports(file);
        TestResident luo = livingAt("听涛苑1栋1单元101");
        TicketNumber earlier = luo.reports("听涛苑1栋1单元楼道灯坏了");
        String ticket = "/inbox/tickets/" + luo.reports("听涛苑2栋1单元门口垃圾没人清");
        String flat = flat("听涛苑1栋1单元", "101");
        assertThat(page(ticket).select(".contact-name").text()).startsWith("居民");

        admin.fillIn(page(flat), flat + "/confirm", "name=罗素珍");
        imports(file, "replace=true");

        assertThat(page(ticket).select("#contact").text()).startsWith("罗素珍").contains("101", "高龄", earlier + " ");
        assertThat(page(ticket + "/panel").text()).contains("罗素珍", "高龄");
        assertThat(admin.get("/inbox/tickets.csv").body()).contains("罗素珍");
        for (Clerk other :
                List.of(loggedIn(StaffMember.Role.HANDLER, "听涛苑2栋"), loggedIn(StaffMember.Role.VIEWER, "听涛苑"))) {
            assertThat(other.get(ticket).body()).contains("垃圾").doesNotContain("罗素珍", "高龄", "tickets/" + earlier);
        }

        admin.fillIn(page(flat), flat + "/unconfirm");
        assertThat(page(ticket).select(".contact-name").text()).startsWith("居民");
    }

    @Test
    void ownerAndReporterStayUnknownToEachOther() throws Exception {
        TestResident owner = carOwner("望江苑", "宁A70315");
        TestResident reporter = livingAt("望江苑2栋1单元202");
        TicketNumber number = reporter.reports("望江苑2栋楼下我的车位B区23号被宁A70315占了");
        String ticket = "/inbox/tickets/" + number;
        assertThat(page(ticket).select("#car-owners").text())
                .contains("马国栋", "13900007031")
                .containsOnlyOnce("许文静");

        assertThat(asksToMove(ticket)).doesNotContain("problem");

        assertThat(asksToMove(ticket)).contains("owner-just-asked");
        assertThat(push(owner, "尾号 315")).doesNotContain("望江苑", "B区", "许文静", "编号", "宁A");
        assertThat(push(reporter, "给车主发了微信")).doesNotContain("马国栋", "1栋", "13900007031");
        assertThat(owner.says("是谁反映的") + owner.says("查进度")).doesNotContain("2栋", "许文静", "编号 " + number);
        assertThat(program.rows("select * from ticket_event").toString()).doesNotContain("马国栋");
        assertThat(page("/inbox/audit").select("tbody").text()).contains("请车主挪车", "望江苑1栋1单元101");

        // As when WeChat reports that an accepted message did not arrive.
        program.rows(
                "update delivery set status = 'held' where message_id = (select max(id) from message where notice = 'move-car') returning 1");
        push(reporter, "还没有联系上");
    }

    @Test
    void anOwnersAnswersReachOnlyStaff() throws Exception {
        TestResident owner = carOwner("映月苑", "宁A70321");
        TestResident reporter = TestResident.of(program);
        String ticket = "/inbox/tickets/" + reporter.reports("映月苑2栋楼下有辆车乱停 宁A70321");
        asksToMove(ticket);
        push(owner, "尾号 321");
        asksToMove(ticket, "called=true");

        assertThat(List.of("马上来", "不是我的车", "来不了", "不好意思，10分钟后到", "我在外地 让我儿子去挪", "挪好了", "已经挪走了"))
                .allSatisfy(answer -> {
                    assertThat(owner.says(answer)).contains("谢谢您回话").doesNotContain("？");
                    assertThat(page(ticket).select("#car-owners").text()).contains("尾号 321 的车主回话：" + answer);
                });
        assertThat(program.rows("select 1 from ticket_mention join move_request using (ticket_id, staff_id)"
                        + " where plate = '宁A70321'"))
                .hasSize(1);

        reporter.says("查进度");
        assertThat(program.rows("select content from message where content like '%车主回话%'"))
                .isEmpty();
        assertThat(owner.says("车开走了，映月苑1栋1单元楼道灯坏了")).contains("谢谢您回话", "编号");
    }

    @Test
    void anAskedOwnerCanStillReport() throws Exception {
        assertThat(askedOwner("枕流苑", "宁A70322").says("枕流苑1栋楼下我的车被别的车堵住了挪不了"))
                .contains("编号")
                .doesNotContain("谢谢您回话");

        assertThat(askedOwner("问津苑", "宁A70324").says("你们几点上班")).doesNotContain("谢谢您回话");

        TestResident owner = askedOwner("漱石苑", "宁A70323");
        assertThat(owner.says("来不了，我家着火了")).contains("119");
        assertThat(owner.says("马上来")).doesNotContain("谢谢您回话");
    }

    @Test
    void theMonthlyReportSkipsAnEmptyMonth() throws Exception {
        generate("望月台", "buildings=1", "units=1");
        TicketNumber number = TestResident.of(program).reports("望月台1号楼1单元楼道灯坏了");
        YearMonth month = YearMonth.now(program.bean(Clock.class));
        assertThat(page("/inbox/figures/month").select("[href*=.docx]").attr("href"))
                .contains("of=" + month);

        program.rows("update ticket set opened_at = '%s' where number = %s returning 1"
                .formatted(month.minusMonths(1).atDay(15), number));

        assertThat(page("/inbox/figures/month").select("[href*=.docx]").attr("href"))
                .contains("of=" + month.minusMonths(1));
    }

    @Test
    void anUnreachedOwnerIsAskedOnlyByACall() throws Exception {
        carOwner("临湖苑", "宁A70316");
        TestResident reporter = TestResident.of(program);
        String ticket = "/inbox/tickets/" + reporter.reports("临湖苑2栋楼下有辆车乱停 宁A70316");
        try {
            TestEnvironment.weChat().answersSending(43004, "require subscribe");
            assertThat(asksToMove(ticket)).doesNotContain("problem");
            program.rows("update move_request set at = at - interval '3 minutes' returning 1");
            await().untilAsserted(() ->
                    assertThat(page(ticket).select("#car-owners").text()).contains("没能确认送到"));
        } finally {
            TestEnvironment.weChat().works();
        }
        String told = "select content from message where content like '%车主%' and resident_id = "
                + resident(reporter).id().value();
        assertThat(program.rows(told)).isEmpty();

        asksToMove(ticket, "called=true");

        assertThat(program.rows(told)).singleElement().asString().contains("已经联系上车主");
        program.bean(ResidentRepository.class)
                .scheduleErasure(resident(reporter).id(), Instant.EPOCH)
                .block();
        await().until(() -> program.rows("select 1 from move_request where plate = '宁A70316'")
                .isEmpty());
    }

    @Test
    void anOwnerIsShownByRoleAndArea() throws Exception {
        imports("住址,姓名,电话,车牌\n栖霞苑1栋1单元101,韩立群,13900007032,宁A70317\n栖霞苑2栋1单元101,,,\n");
        livingAt("栖霞苑1栋1单元101");
        String ticket = "/inbox/tickets/" + TestResident.of(program).reports("栖霞苑2栋楼下有辆车乱停 宁A70317");
        // As after an update from a release without the hashes.
        program.rows("update flat_occupant set keys = null returning 1");
        program.bean(OccupantRepository.class).initialize().block();

        assertThat(asksToMove(ticket)).as("an unverified resident").contains("owner-unreachable");
        assertThat(loggedIn(StaffMember.Role.HANDLER, "栖霞苑").get(ticket).body())
                .contains("韩立群", "139****7032")
                .doesNotContain("13900007032");
        assertThat(loggedIn(StaffMember.Role.DISPATCHER, "栖霞苑2栋").get(ticket).body())
                .contains("没有这辆车")
                .doesNotContain("韩立群");
        assertThat(loggedIn(StaffMember.Role.VIEWER, "栖霞苑").get(ticket).body())
                .contains("乱停")
                .doesNotContain("韩立群", "宁A70317");
    }

    @Test
    void aSecretaryImportsAndTakesACall(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("register.csv"), """
                小区,楼栋编号,单元编号,房屋编号,当家人,电话,车牌,车位,标签
                春晖苑,31,1,101,沈玉梅,0951-5550125转802,,C7,独居
                秋实苑,31,1,101,杜长河,0951-5550125转803,宁A70318,,
                """);
        try (Browser browser = Browser.open(Browser.DESKTOP)) {
            browser.go(program.address() + "/inbox/households").logIn("admin");
            browser.find("#upload").findElement(By.name("file")).sendKeys(file.toString());
            browser.click("#upload button");
            new Select(browser.find("#columns select")).selectByVisibleText("姓名");
            browser.awaitWords("#rows", "沈玉梅");
            assertFits(browser, "register-columns");
            browser.click("#summary button");
            browser.find(".alert-success");

            browser.go(program.address() + "/inbox/report");
            browser.type("#words", "我的车位C07被宁A70318占了");
            browser.type("#phone", "0951-5550125转802");
            browser.awaitWords("#callers", "沈玉梅");
            assertThat(browser.find("#place").getDomProperty("value")).matches("春晖苑31.*1单元101");
            browser.fill("#place", "31号楼1单元");
            browser.click("#report-form [type=submit]");
            browser.awaitWords("#which-compound", "秋实苑");
            assertFits(browser, "register-report");
            browser.click("[name=compound][value=春晖苑]");

            assertThat(browser.awaitWords("#car-owners", "杜长河")).contains("转803");
            assertThat(browser.text(".panel-place")).startsWith("春晖苑31");
            assertThat(browser.text("#contact")).contains("沈玉梅", "独居", "09515550125转802");
            browser.click("[name=called]");
            browser.awaitWords("#car-owners", "已经电话");
            assertFits(browser, "register-ticket");
            assertThat(browser.complaints()).isEmpty();
        }
    }

    private static void assertFits(Browser browser, String picture) {
        browser.photograph(picture);
        browser.resize(Browser.PHONE).photograph(picture + "-phone");
        assertThat(browser.overflow()).isZero();
        browser.resize(Browser.DESKTOP);
    }

    private TestResident carOwner(String compound, String plate) throws Exception {
        imports("住址,姓名,电话,车牌,车位\n" + compound + "1栋1单元101,马国栋,13900007031," + plate + ",\n" + compound
                + "2栋1单元202,许文静,,,B-023\n");
        TestResident owner = livingAt(compound + "1栋1单元101");
        program.bean(PhoneContacts.class)
                .update(resident(owner).id(), "", "13900007031")
                .block();
        return owner;
    }

    private TestResident askedOwner(String compound, String plate) throws Exception {
        TestResident owner = carOwner(compound, plate);
        asksToMove("/inbox/tickets/" + TestResident.of(program).reports(compound + "2栋楼下有辆车乱停 " + plate));
        push(owner, "尾号");
        return owner;
    }

    private String asksToMove(String ticket, String... typed) throws Exception {
        return admin.fillIn(page(ticket), ticket + "/move-car", typed);
    }

    private static String push(TestResident resident, String words) {
        return TestEnvironment.weChat().awaitPush(resident.openId(), words).toString();
    }

    private Document page(String path) throws Exception {
        HttpResponse<String> answer = admin.get(path);
        assertThat(answer.statusCode()).as(path).isEqualTo(200);
        assertThat(answer.body()).as("a text is missing").doesNotContain("??");
        return Jsoup.parse(answer.body());
    }

    private String generate(String compound, String... typed) throws Exception {
        return admin.fillIn(
                page(PLACES),
                PLACES,
                Stream.concat(Stream.of("compound=" + compound), Stream.of(typed))
                        .toArray(String[]::new));
    }

    private String change(String place, String action, String... typed) throws Exception {
        String path = PLACES + "/" + id(place).value();
        return admin.fillIn(page(path), path + "/" + action, typed);
    }

    private Document preview(String csv) throws Exception {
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

    private void imports(String csv, String... typed) throws Exception {
        assertThat(admin.fillIn(preview(csv), "/inbox/households/import", typed))
                .contains("flats=");
    }

    private void importDirectory(String places, String people) {
        program.bean(DirectoryImportService.class)
                .importFiles(List.of(
                        new DirectoryImportService.NamedFile("places.csv", places),
                        new DirectoryImportService.NamedFile("people.csv", people)))
                .block();
    }

    private PlaceId id(String fullName) {
        return program.bean(PlaceRepository.class).directory().block().places().stream()
                .filter(place -> place.fullName().equals(fullName))
                .findFirst()
                .orElseThrow()
                .id();
    }

    private String flat(String door, String room) {
        return "/inbox/flats/"
                + program.value(
                        "select id from flat where door_id = %d and room = '%s'".formatted(id(door).value(), room));
    }

    private Object placeOf(TicketNumber number) {
        return program.value("select place_text from ticket where number = " + number);
    }

    private TestResident livingAt(String home) {
        TestResident resident = TestResident.of(program);
        resident.says("换地址");
        assertThat(resident.says(home)).contains("记下了");
        return resident;
    }

    private Resident resident(TestResident resident) {
        return program.bean(ResidentRepository.class)
                .findByOpenId(new OpenId(resident.openId()))
                .block();
    }

    private long poll(String place, int quorum) {
        return (long) program.value("""
                with topic as (insert into topic (forum, place_id, title, status, updated_at) values ('bench', %d, '加装电梯', 'open', now()) returning *)
                insert into poll (topic_id, place_id, question, options, multiple, audience, named, electorate, quorum, majority, closes_at)
                select id, place_id, title, '{同意,反对}', false, 'homes', true, 24, %d, 51, now() + interval '1 day' from topic returning id""".formatted(id(place).value(), quorum));
    }

    private PollService.Outcome votes(TestResident resident, long poll) {
        return program.bean(PollService.class)
                .vote(poll, resident(resident), List.of(1))
                .block()
                .outcome();
    }

    private Clerk loggedIn(StaffMember.Role role, String area) throws Exception {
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
