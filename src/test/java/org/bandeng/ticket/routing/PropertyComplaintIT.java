package org.bandeng.ticket.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.bandeng.TownStories;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.NewTicket;
import org.bandeng.ticket.PriorityService;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketService;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A complaint about the property company never reaches that company's repairer, who is always on duty. */
@Tag(Tags.SLOW)
class PropertyComplaintIT extends TownStories {

    @ParameterizedTest
    @CsvSource({"property-mgmt, 物业乱收费, 0", "property-mgmt, 物业乱收费, 14", "policy-question, 怎么投诉物业, 14"})
    void itStaysWithTheCommunityForToday(String category, String words, int hoursAfterMorning) {
        clock.goOn(Duration.ofHours(hoursAfterMorning));
        Ticket lamp = ticket(TestResident.of(program).reports("5号楼1单元楼道灯坏了"));
        TicketNumber atOnce = open(lamp, category, words, true);
        TicketNumber later = open(lamp, category, words, false);

        program.bean(PriorityService.class)
                .makeForToday(later, Actor.RESIDENT, "今天必须解决")
                .block();

        assertThat(ticket(atOnce).level()).isEqualTo(Level.COMMUNITY);
        assertThat(ticket(later).level()).isEqualTo(Level.COMMUNITY);
        assertThat(ticket(later).isForToday()).isTrue();
        assertThat(program.rows("select content from message where resident_id = " + idOf(fitterZhao))
                        .toString())
                .doesNotContain(words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            投诉物业，5号楼1单元301暖气不热三天了没人管，今天必须解决 | 暖气不热
            我要投诉物业，5号楼1单元楼道灯坏了一个月都不修，赵师傅态度还特别差 | 楼道灯坏了
            我就是要投诉物业，5号楼1单元楼道灯坏了一个月 | 楼道灯坏了
            2号楼1单元402马桶堵了往外冒水，物业的赵师傅上回收了我两百块钱还骂人，我要投诉他 | 马桶堵了
            1号楼1单元楼道灯坏了半个月，对物业公司非常不满意，请社区管管他们，物业经理还吃回扣 | 楼道灯坏了
            5号楼1单元电梯又坏了，你们物业光收钱不干事，我要向社区举报物业公司 | 电梯又坏了
            我要投诉物业 / 我家暖气不热 / 2号楼2单元303 | 暖气不热
            我要投诉物业，太不负责了 / 3号楼2单元601家里停电了 | 停电了
            物业光收钱不干活，5号楼1单元电梯老坏，我要向社区投诉物业 | 电梯老坏
            """)
    void theRepairerGetsOnlyTheFault(String words, String fault) {
        List<String> pieces = List.of(words.split(" / "));

        pieces.forEach(TestResident.of(program)::says);

        assertThat(hears(fitterZhao, fault)).doesNotContain("投诉", "举报", "态度", "钱", "回扣");
        assertThat(program.value("select summary from ticket where level = 'community' and category = 'property-mgmt'"))
                .asString()
                .contains(pieces.get(0));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5号楼1单元楼道灯坏了，再不修我就投诉物业 | lighting
            5号楼1单元楼道灯坏了，再不修，我要投诉物业 | lighting
            我不是要投诉物业，5号楼1单元楼道灯坏了 | lighting
            我要投诉5号楼1单元楼上半夜装修 | noise
            投诉物业在5号楼门口乱划车位 | property-mgmt
            """)
    void oneMatterStaysOneTicket(String words, String category) {
        TestResident.of(program).says(words);

        assertThat(program.rows("select category from ticket"))
                .extracting(row -> row.get("category"))
                .containsExactly(category);
    }

    private static TicketNumber open(Ticket beside, String category, String words, boolean today) {
        NewTicket complaint = new NewTicket(
                beside.resident(), category, "物业服务", words, words, beside.place(), beside.placeText(), false, today);
        return program.bean(TicketService.class)
                .open(complaint, Actor.RESIDENT)
                .block()
                .number();
    }
}
