package org.bandeng.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.support.SampleTown.at;

import java.util.List;
import org.bandeng.community.StaffId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopicTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PROPOSED | false | false
            DECLINED | false | false
            OPEN     | false | true
            DROPPED  | false | true
            OPEN     | true  | false
            DONE     | true  | false
            """)
    void mediationsAndUncheckedProposalsStayPrivate(Topic.Status status, boolean closed, boolean visible) {
        assertThat(topic(status, closed, 0, null).isPublic()).isEqualTo(visible);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            OPEN    | 1 | true
            OPEN    | 2 | false
            DECIDED | 2 | false
            DONE    | 2 | true
            """)
    void keepsTheThirdNotificationForTheResult(Topic.Status status, int sent, boolean allowed) {
        assertThat(topic(status, false, sent, null).mayNotify()).isEqualTo(allowed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            OPEN    | 11-23 11:59 | false
            OPEN    | 11-23 12:01 | true
            DECIDED | 11-23 17:59 | true
            OPEN    | 11-23 18:01 | false
            DROPPED | 11-23 15:00 | false
            """)
    void peopleSignInWithinThreeHours(Topic.Status status, String now, boolean possible) {
        assertThat(topic(status, false, 0, null).meets(at(now))).isEqualTo(possible);
    }

    @Test
    void aRunningMeetingAcceptsLateSignIns() {
        assertThat(topic(Topic.Status.OPEN, false, 0, new StaffId(1)).meets(at("11-23 20:00")))
                .isTrue();
    }

    private static Topic topic(Topic.Status status, boolean closed, int notified, StaffId chair) {
        return new Topic(
                1,
                "bench",
                closed,
                null,
                List.of(),
                "加装车棚",
                "",
                status,
                null,
                at("11-23 15:00"),
                "东门",
                chair,
                "",
                "",
                notified,
                at("11-20 09:00"));
    }
}
