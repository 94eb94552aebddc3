package org.bandeng.ticket.chat;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MisunderstandingDetectorTest {

    private static final RecentTicket LEAK = new RecentTicket(
            TicketNumber.parse("1010").orElseThrow(),
            "水电气暖",
            List.of(),
            "地库有个管子滴水",
            "地下车库",
            null,
            true,
            TicketStatus.DISPATCHED,
            Instant.EPOCH,
            Instant.EPOCH,
            null);

    @ParameterizedTest
    @CsvSource({
        "滴我车上了, 就是刚才那个管子, true",
        "滴我车上了, 是一回事, true",
        "滴我车上了, 不是一回事, false",
        "滴我车上了, 不是同一件事, false",
        "滴我车上了, 就是刚才那个地方, false",
        "水管漏水了, 就是刚才那个车库, false",
        "水管漏水了, 这哪是一回事, false",
        "水管漏水了, 不是跟刚才同一件事, false",
        "水管漏水了, 5号楼2单元，去年也是同一个问题, false",
        "路灯不亮, 我说的是路灯, false",
        "路灯不亮, 我说的是地库的路灯, false",
        "另外路灯不亮, 我说的是地库, false",
        "'', 是一回事, false"
    })
    void aProtestReturnsTheLastMessageToItsTicket(String unfinished, String protest, boolean returns) {
        assertThat(MisunderstandingDetector.meansEarlierReport(protest, unfinished, LEAK))
                .isEqualTo(returns);
    }

    @ParameterizedTest
    @CsvSource({"那你单独给我报吧, true", "点错了，不是同一件事, true", "我跟他的不是一回事, true", "是同一件事, false", "另外报个灯坏了, false"})
    void aFollowerAsksForHerOwnTicket(String words, boolean wants) {
        assertThat(MisunderstandingDetector.wantsOwnTicket(words)).isEqualTo(wants);
    }
}
