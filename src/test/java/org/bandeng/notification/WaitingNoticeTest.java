package org.bandeng.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.bandeng.community.ResidentId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaitingNoticeTest {

    private static final LocalDate WRITTEN = LocalDate.of(2026, 12, 31);

    @ParameterizedTest
    @CsvSource({
        "最晚今天17:30接单, '', 最晚12月31日17:30接单",
        "最晚明天上午办好, '', 最晚1月1日上午办好",
        "后天, '', 1月2日",
        "最晚下周一上午接单, '', 最晚1月4日上午接单",
        "最晚这周日晚上办好, '', 最晚1月3日晚上办好",
        "每周六上午值班, '', 每周六上午值班",
        "今晚值班, '', 12月31日晚上值班",
        "约的是明天1月1日（周五）下午, '', 约的是1月1日（周五）下午",
        "回复“今天就要”, '', 回复“今天就要”",
        "原话：明天去。最晚明天办好, 明天去, 原话：明天去。最晚1月1日办好",
        "现在是：已接单，物业最晚明天办好, 已接单，物业最晚明天办好, 现在是：已接单，物业最晚1月1日办好",
        "原话：已接单，明天来, 已接单，明天来, 原话：已接单，明天来",
        "现在是：已接单（最晚明天办好）, 已接单（最晚明天办好）, 现在是：已接单（最晚1月1日办好）"
    })
    void ourOwnRelativeDaysBecomeDates(String text, String note, String expected) {
        WaitingNotice dated =
                notice(text, Map.of("note", note, "ticket.status", "已接单")).withDates(WRITTEN);

        assertThat(dated.text()).isEqualTo(expected);
        assertThat(dated.withDates(WRITTEN)).isEqualTo(dated);
    }

    @Test
    void aNameIsNoDay() {
        WaitingNotice notice =
                notice("光明天桥，最晚明天办好", Map.of("ticket.place", "光明天桥")).withDates(WRITTEN);

        assertThat(notice.text()).isEqualTo("光明天桥，最晚1月1日办好");
        assertThat(notice.fact("ticket.place")).isEqualTo("光明天桥");
    }

    @Test
    void aNewPlaceLeavesQuotedWordsAlone() {
        WaitingNotice offer = notice("3号楼\n3号楼的灯坏了", Map.of("ticket.place", "3号楼", "summary", "3号楼的灯坏了"));

        assertThat(offer.updated(Map.of("ticket.place", "9号楼")).text()).isEqualTo("9号楼\n3号楼的灯坏了");
    }

    private static WaitingNotice notice(String text, Map<String, String> facts) {
        return new WaitingNotice(new ResidentId(1), "accepted", facts, text, null, null, Instant.EPOCH, List.of());
    }
}
