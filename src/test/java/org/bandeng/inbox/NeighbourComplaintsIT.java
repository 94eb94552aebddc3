package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.community.StaffMember.Role.HANDLER;
import static org.bandeng.community.StaffMember.Role.VIEWER;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.bandeng.api.ApiClient;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffRepository;
import org.bandeng.nlu.TextAnalyses;
import org.bandeng.support.Clerk;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRelations;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketTaskService;
import org.bandeng.ticket.issue.SimilarTickets;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.security.crypto.password.PasswordEncoder;

/** A complaint about a neighbour sends nobody to the complainant's door, and only those who work on it learn who is meant. */
@Tag(Tags.SLOW)
class NeighbourComplaintsIT {

    private final TestProgram program = TestEnvironment.program();
    private final TestResident auntLi = TestResident.of(program);
    private final Staff wangFang = Staff.wangFang(program);

    @BeforeEach
    void thePlatformWorks() {
        TestEnvironment.weChat().works();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            我住3号楼2单元202 / 楼上302每天半夜吵                       | 302
            我住3号楼2单元202 / 楼下102天天打麻将吵得睡不着             | 102
            我住3号楼2单元202 / 我家楼上每天半夜吵                      | 3层
            我住3号楼2单元202 / 隔壁的狗不拴绳                          | 2层
            我住3号楼2单元202，楼上302在阳台私搭乱建                    | 302
            隔壁说我占了他的地方，天天骂人 / 3号楼2单元202              | 2层
            楼上每天半夜吵 / 我住3号楼2单元202                          | 3层
            楼上每天半夜吵 / 3号楼2单元302                              | 302
            我住3号楼2单元202 / 楼上漏水，我家卫生间天花板一直滴        | 202
            """)
    void thePlaceIsTheNeighboursFlat(String messages, String detail) {
        String reply = "";
        for (String message : messages.split(" / ", -1)) {
            reply = auntLi.says(message);
        }
        TicketNumber number = TestResident.numberIn(reply);
        wangFang.does(TicketAction.WITHDRAW, number, "测试结束");

        assertThat(program.value("select place_text from ticket where number = " + number))
                .isEqualTo("幸福里3号楼2单元" + detail);
        assertThat(reply.contains("单元202")).as(reply).isEqualTo(detail.equals("202"));
    }

    @Test
    void aViewerGetsNeitherNamesNorRooms() throws Exception {
        TicketNumber number = auntLi.reports("3号楼2单元楼上1702的大刘每天半夜吵");
        int version = wangFang.does(TicketAction.NOTE, number, "找过大刘了").version();
        program.bean(TicketRelations.class)
                .tag(number, version, List.of("大刘"), wangFang.id())
                .block();
        program.bean(TicketTaskService.class)
                .add(number, "约谈大刘", "派出所", null, wangFang.id())
                .block();
        Clerk viewer = viewer();
        ApiClient token = ApiClient.as(program, VIEWER);
        ApiClient handler = ApiClient.as(program, HANDLER);

        for (String page : List.of("/inbox/tickets/", "/inbox?view=all&text=", "/inbox/tickets.csv?view=all&text=")) {
            assertThat(Jsoup.parse(viewer.get(page + number).body()).text())
                    .as(page)
                    .contains("噪音扰民", "幸福里3号楼2单元")
                    .doesNotContain("大刘", "单元1702", "1702的");
        }
        for (String query : List.of("text=", "tag=")) {
            assertThat(viewer.get("/inbox?view=all&" + query + URLEncoder.encode("大刘", StandardCharsets.UTF_8))
                            .body())
                    .doesNotContain("/inbox/tickets/" + number);
        }
        for (String call : List.of("/tickets/" + number, "/tickets/" + number + "/events")) {
            assertThat(token.get(call).body().toString()).doesNotContain("大刘", "单元1702");
            assertThat(handler.get(call).body().toString()).contains("大刘");
        }
        token.leave();
        handler.leave();
    }

    @Test
    void aFollowerHearsTheResultWithoutNamesOrRooms() {
        TicketNumber first = auntLi.reports("3号楼2单元楼上1702的大刘每天半夜吵");
        TestResident neighbour = TestResident.of(program);
        TicketNumber second = neighbour.reports("3号楼2单元有人每天半夜吵");
        int version = wangFang.does(TicketAction.NOTE, second, "").version();
        program.bean(TicketRelations.class)
                .merge(second, version, first, wangFang.id())
                .block();

        wangFang.does(TicketAction.ACCEPT, first, "");
        wangFang.does(TicketAction.RESOLVE, first, "大刘答应铺地毯");
        neighbour.says("查进度");

        assertThat(messagesOf(neighbour)).contains("已办结：这件事牵涉邻居").doesNotContain("大刘", "单元1702");
        assertThat(messagesOf(auntLi)).contains("已办结：大刘答应铺地毯");
    }

    @Test
    void aFollowerIsNotToldOfANoteThatIsNotThere() {
        TicketNumber first = auntLi.reports("3号楼2单元楼上1702的大刘每天半夜吵");
        TestResident neighbour = TestResident.of(program);
        TicketNumber second = neighbour.reports("3号楼2单元有人每天半夜吵");
        int version = wangFang.does(TicketAction.NOTE, second, "").version();
        program.bean(TicketRelations.class)
                .merge(second, version, first, wangFang.id())
                .block();

        wangFang.does(TicketAction.WITHDRAW, first, "");

        assertThat(messagesOf(neighbour)).contains("已撤回").doesNotContain("这件事牵涉邻居");
    }

    @Test
    void aComplaintIsNotOfferedToANeighbour() {
        TicketNumber first = wangFang.registersFor(greeted(), "sanitation", "9号楼1单元", "楼上的大刘把垃圾堆在楼道里，没人清");
        PlaceDirectory directory =
                program.bean(PlaceRepository.class).directory().block();
        Ticket complaint = program.bean(TicketRepository.class).byNumber(first).block();

        assertThat(program.bean(SimilarTickets.class)
                        .find(
                                new ResidentId(Long.MAX_VALUE),
                                "sanitation",
                                directory.place(complaint.place()).orElseThrow(),
                                directory,
                                complaint.words(),
                                new TextAnalyses())
                        .map(Ticket::number)
                        .block())
                .isNotEqualTo(first);
        wangFang.does(TicketAction.WITHDRAW, first, "测试结束");
    }

    private String messagesOf(TestResident resident) {
        return (String) program.value(
                "select string_agg(content, ' ') from message m join resident r on r.id = resident_id where open_id = '%s'"
                        .formatted(resident.openId()));
    }

    @Test
    void aViewersQueueMasksOtherTickets() throws Exception {
        TicketNumber number = wangFang.registersFor(greeted(), "lighting", "3号楼2单元", "灯坏了13812345678");

        assertThat(viewer().get("/inbox?view=all&text=" + number).body())
                .contains("灯坏了138****5678")
                .doesNotContain("13812345678");
    }

    private String greeted() {
        auntLi.says("你好");
        return auntLi.openId();
    }

    private Clerk viewer() throws Exception {
        String username = "viewer" + System.nanoTime();
        program.bean(StaffRepository.class)
                .add(username, "周明", VIEWER, program.bean(PasswordEncoder.class).encode(Staff.PASSWORD))
                .block();
        Clerk clerk = new Clerk(program);
        clerk.logIn(username, Staff.PASSWORD);
        return clerk;
    }
}
