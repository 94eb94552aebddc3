package org.bandeng.community;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import org.bandeng.directory.importer.DirectoryImportService;
import org.bandeng.poll.PollService;
import org.bandeng.support.Clerk;
import org.bandeng.support.ConsoleCapture;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Places, flats, the register and binding polls. */
@ExtendWith(ConsoleCapture.class)
@Tag(Tags.SLOW)
class HouseholdsIT extends EmptyOffice {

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
        return Jsoup.parse(answer.body()).select(".entry-facts").stream()
                .map(facts -> facts.ownText().replaceFirst(" ·$", ""))
                .collect(Collectors.joining(" "));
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
    void theRegisterIsEncryptedAndHasNoIdNumber(ConsoleCapture.Output log) throws Exception {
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
        assertThat(program.value("select schema_to_xml('public', true, false, '')::text") + log.all())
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
        await("the erasure")
                .until(() ->
                        program.value("select count(*) from flat_confirmation").equals(0L));
        assertThat(page(flat("翠竹苑5号楼1单元", "302")).select("#links li")).isEmpty();
    }

    @Test
    void whoeverMovesAwayGivesUpFlatAndVote() throws Exception {
        generate("归雁居", "buildings=1", "units=1", "floors=1", "flats=2");
        long poll = poll("归雁居", 50);
        String flat = flat("归雁居1号楼1单元", "101");
        TestResident seller = livingAt("归雁居1号楼1单元101");
        admin.fillIn(page(flat), flat + "/confirm");
        votes(seller, poll);

        seller.says("房子卖了不住这儿了");
        assertThat(resident(seller).home()).isNotNull();
        seller.says("是");

        assertThat(page(flat).select("#links li")).isEmpty();
        assertThat(votes(seller, poll)).isEqualTo(PollService.Outcome.ADDRESS_NEEDED);
        assertThat(votes(livingAt("归雁居1号楼1单元101"), poll)).isEqualTo(PollService.Outcome.COUNTED);
        assertThat(program.value("select count(*) from poll_ballot where poll_id = " + poll))
                .isEqualTo(1L);
        seller.says("我住归雁居1号楼1单元101");
        assertThat(resident(seller).movedAway()).isFalse();
        assertThat(page(flat).text()).doesNotContain("工作人员确认");
    }

    @Test
    void onlyAnAddressThatStaffSawIsEmptied() throws Exception {
        TestResident tenant = TestResident.of(program);
        tenant.says("换地址");
        String card = "/inbox/residents/" + resident(tenant).id().value();
        Document stale = page(card);
        tenant.says("翠竹苑6号楼1单元301");
        admin.fillIn(stale, card + "/contact", "name=小陶");
        assertThat(resident(tenant).home()).isNotNull();

        admin.fillIn(page(card), card + "/contact", "place=");

        assertThat(resident(tenant).home()).isNull();
        assertThat(page(card).select("#moved-away").text()).contains("已搬走");
    }

    @Test
    void aSecondImportDeletesWhoeverHasMovedOut() throws Exception {
        imports("住址,姓名\n迎春里1栋1单元101,陶一、陶二、陶三、陶四\n");
        String later = "住址,姓名,迁出时间\n迎春里1栋1单元101,陶一,2020-03-01\n,陶二,2099-01-01\n,陶三,2019-01-01\n,陶三,\n";
        assertThat(preview(later).select("#removed").text()).contains("有 1 个人", "101 陶一");

        imports(later);

        assertThat(page(flat("迎春里1栋1单元", "101")).text())
                .contains("陶二", "陶三", "陶四")
                .doesNotContain("陶一");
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
}
