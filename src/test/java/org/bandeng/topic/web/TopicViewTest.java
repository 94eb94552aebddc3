package org.bandeng.topic.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.topic.ActionItem;
import org.bandeng.topic.Participant;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the page of a topic picks from its entries, participants and decision. */
class TopicViewTest {

    @Test
    void aSectionShowsOnlyTheKindsThatItNamesInTheOrderTheyWereSaid() {
        List<TopicEntry> entries = Stream.of(TopicEntry.Kind.TERMS, TopicEntry.Kind.STATEMENT, TopicEntry.Kind.OFFER)
                .map(kind -> new TopicEntry(
                        1, 1, kind, null, "楼上", "十点后不练琴", null, null, TopicEntry.Consent.NONE, 1, Instant.EPOCH))
                .toList();

        assertThat(new TopicView(topic(""), entries, List.of(), List.of(), List.of()).entries("OFFER TERMS"))
                .extracting(TopicEntry::kind)
                .containsExactly(TopicEntry.Kind.TERMS, TopicEntry.Kind.OFFER);
    }

    @Test
    void theRatingAveragesOnlyThoseWhoRated() {
        List<Participant> people = List.of(
                person(Participant.Role.RATER, 5),
                person(Participant.Role.ATTENDEE, 0),
                person(Participant.Role.RATER, 5),
                person(Participant.Role.RATER, 4));

        assertThat(new TopicView(topic(""), List.of(), people, List.of(), List.of()).rating())
                .matches("4[.,]7");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            装充电桩              | 装充电桩（赵师傅，12月4日前）
            询价，电话13812345678 | 询价，电话138****5678（赵师傅，12月4日前）
            """)
    void theRuleLeavesOutTheLinesOfMeasures(String measure, String line) {
        assertThat(rule("晚十点后不跳舞\n" + line + "\n周末不施工", measure)).isEqualTo("晚十点后不跳舞\n周末不施工");
    }

    @ParameterizedTest
    @ValueSource(strings = {"装充电桩以后楼道不许充电", "钥匙放在赵师傅那里"})
    void aRuleThatOnlyResemblesAMeasureStays(String line) {
        assertThat(rule(line, "装充电桩")).isEqualTo(line);
    }

    private static String rule(String decision, String measure) {
        ActionItem item = new ActionItem(
                1,
                "车棚",
                measure,
                "赵师傅",
                "",
                LocalDate.of(2026, 12, 4),
                new TicketNumber(1010),
                TicketStatus.ACCEPTED,
                null,
                "");
        return new TopicView(topic(decision), List.of(), List.of(), List.of(), List.of(item)).rule();
    }

    private static Participant person(Participant.Role role, int score) {
        return new Participant(1, 1, role, null, null, "", null, false, score);
    }

    private static Topic topic(String decision) {
        Topic.Status status = Topic.Status.DECIDED;
        return new Topic(
                1,
                "bench",
                false,
                null,
                List.of(),
                "车棚",
                "",
                status,
                null,
                null,
                "",
                null,
                decision,
                "",
                0,
                Instant.EPOCH);
    }
}
