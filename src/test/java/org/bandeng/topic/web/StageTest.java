package org.bandeng.topic.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bandeng.community.StaffId;
import org.bandeng.poll.Poll;
import org.bandeng.poll.Tally;
import org.bandeng.topic.Topic;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which stage of a topic stands first on its page. */
class StageTest {

    private static final Instant NOW = Instant.parse("2026-11-16T02:00:00Z");

    @ParameterizedTest
    @CsvSource({
        "PROPOSED,   , false,      , REPORTS",
        "OPEN,       , false,      , DISCUSSION",
        "OPEN,     24, false,      , MEETING",
        "OPEN,     -1, false,      , MEETING",
        "OPEN,     -4, false,      , DECISION",
        "OPEN,     24, false, false, POLL",
        "OPEN,      0, true,  false, MEETING",
        "OPEN,       , false, true,  DECISION",
        "DECIDED,  -1, false, true,  RESULT",
        "DECIDED,  24, false,      , MEETING",
        "DROPPED,  24, false,      , RESULT"
    })
    void thePresentStageComesFirst(
            Topic.Status status, Integer hoursToMeeting, boolean chaired, Boolean pollClosed, Stage present) {
        Instant meeting = hoursToMeeting == null ? null : NOW.plus(Duration.ofHours(hoursToMeeting));
        Topic topic = new Topic(
                1,
                "bench",
                false,
                null,
                List.of(),
                "车棚",
                "",
                status,
                null,
                meeting,
                "",
                chaired ? new StaffId(1) : null,
                "",
                "",
                0,
                NOW);
        List<Tally> tallies = pollClosed == null ? List.of() : List.of(tally(pollClosed));

        assertThat(Stage.inPageOrder(new TopicView(topic, List.of(), List.of(), tallies, List.of()), NOW))
                .startsWith(present)
                .containsExactlyInAnyOrder(Stage.values());
    }

    private static Tally tally(boolean closed) {
        return new Tally(
                new Poll(
                        1,
                        1,
                        null,
                        List.of(),
                        "收费吗",
                        List.of("收", "不收"),
                        false,
                        Poll.Audience.HOMES,
                        false,
                        0,
                        0,
                        51,
                        NOW,
                        closed),
                List.of());
    }
}
