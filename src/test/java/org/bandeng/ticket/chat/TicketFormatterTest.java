package org.bandeng.ticket.chat;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.ParkingDetails;
import org.bandeng.community.ResidentId;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.TinyScripts;
import org.bandeng.dialog.Variable;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.FixedDialogs;
import org.bandeng.support.SampleTown;
import org.bandeng.ticket.Assignment;
import org.bandeng.ticket.Labels;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.Resolution;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TicketFormatterTest {

    private static final FixedDialogs DIALOGS = FixedDialogs.withNotices(
            TinyScripts.script("lighting", "subjects: [楼道灯 声控灯, 路灯, 地灯 草坪灯]\nsteps: [say: 好的]"));
    private static final DialogRelease RELEASE = DIALOGS.release();
    private static final TicketFormatter FORMATTER = formatterAt("11-23 10:00");

    @ParameterizedTest
    @CsvSource({
        "11-23 10:00, 11-23 17:30, 今天17:30",
        "11-23 23:50, 11-24 00:05, 明天0:05",
        "11-23 00:10, 11-22 23:50, 昨天23:50",
        "11-23 23:50, 11-25 09:00, 后天9:00",
        "11-23 10:00, 11-26 09:00, 11月26日9:00",
        "11-23 10:00, 11-21 09:00, 11月21日9:00"
    })
    void namesADayByTheLocalCalendarAndNotByHoursLeft(String now, String time, String text) {
        assertThat(formatterAt(now).relativeTime(SampleTown.at(time))).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({"2027-01-01T01:00:00Z, 明天9:00", "2027-01-04T01:00:00Z, 2027年1月4日9:00"})
    void aDateInAnotherYearCarriesTheYear(Instant time, String text) {
        assertThat(formatterAt("12-31 10:00").relativeTime(time)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({
        "DISPATCHED, COMPOUND, , 已派单，等待接单，幸福物业最晚今天17:30接单，过时报社区",
        "IN_PROGRESS, COMPOUND, , 处理中，幸福物业最晚今天17:30办好，过时报社区",
        "ACCEPTED, COMMUNITY, , 已接单，幸福物业最晚今天17:30办好",
        "WAITING, COMPOUND, , 等待中，幸福物业最晚今天17:30接着办",
        "RESOLVED, COMPOUND, FIXED, 已办结，等您评价",
        "CLOSED, COMPOUND, FIXED, 已解决",
        "CLOSED, COMPOUND, EXPLAINED, 已说明原因",
        "CLOSED, COMPOUND, UNCONFIRMED, 已结束，未确认",
        "WITHDRAWN, COMPOUND, , 已撤回"
    })
    void saysWhoMustDoWhatByWhenOrHowItEnded(TicketStatus status, Level level, Resolution outcome, String text) {
        assertThat(FORMATTER.statusWithDeadline(ticket(1010, "灯坏了", status, level, outcome), RELEASE.notices()))
                .isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({"501王丽华家门口声控灯坏了, 楼道灯", "我一个人住，门口黑得不敢出去, 照明报修", "路灯和草坪灯都不亮, 路灯、地灯"})
    void aNeighbourSeesNeitherTheNumberNorTheReportersWords(String words, String subject) {
        Ticket ticket = ticket(1010, words, TicketStatus.RESOLVED, Level.COMPOUND, Resolution.FIXED);

        assertThat(FORMATTER.lineForNeighbour(ticket, "3号楼", RELEASE))
                .isEqualTo("3号楼的" + subject + "是11月23日登记的，目前已办结，等您评价");
    }

    @Test
    void aLongListKeepsTheFirstTicketsThatFitOneMessage() {
        List<Ticket> tickets = Stream.concat(Stream.of(1032, 1029), Collections.nCopies(30, 1010).stream())
                .map(number -> ticket(number, "灯坏了", TicketStatus.DISPATCHED, Level.COMPOUND, null))
                .toList();

        List<Candidate> listed = FORMATTER.candidates(tickets, RELEASE.notices());

        assertThat(listed).extracting(Candidate::value).startsWith("1032", "1029", "1010");
        assertThat(listed.stream().map(Candidate::name).collect(Collectors.joining("\n")))
                .hasSizeLessThanOrEqualTo(Variable.MAX_LIST_LENGTH);
    }

    private static TicketFormatter formatterAt(String now) {
        return new TicketFormatter(DIALOGS, Clock.fixed(SampleTown.at(now), SampleTown.ZONE));
    }

    private static Ticket ticket(int number, String words, TicketStatus status, Level level, Resolution outcome) {
        Instant opened = SampleTown.at("11-23 07:00");
        return new Ticket(
                new TicketId(number),
                new TicketNumber(number),
                new ResidentId(1),
                "lighting",
                "照明报修",
                words,
                words,
                "",
                null,
                "3号楼2单元501",
                ParkingDetails.NONE,
                false,
                status,
                new Assignment(level, "幸福物业", null, null, SampleTown.at("11-23 17:30"), null),
                outcome,
                null,
                Labels.NONE,
                null,
                null,
                null,
                1,
                opened,
                opened,
                null,
                false);
    }
}
