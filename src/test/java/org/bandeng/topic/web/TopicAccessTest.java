package org.bandeng.topic.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.support.SampleTown.placeId;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.bandeng.account.web.SampleUsers;
import org.bandeng.community.PlaceId;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffMember.Role;
import org.bandeng.topic.Topic;
import org.bandeng.ui.Form;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.util.LinkedMultiValueMap;

/** Tests who may change a topic that they can see. */
class TopicAccessTest {

    private static final Scope UNIT_TWO = Scope.of(Set.of(placeId("2单元")));

    @ParameterizedTest
    @CsvSource({"STEWARD, false", "VIEWER, false", "HANDLER, false", "DISPATCHER, true", "ADMIN, true"})
    void changingTakesADispatcher(Role role, boolean may) {
        assertThat(mayChange(role, Scope.EVERYWHERE, false, null)).isEqualTo(may);
        assertThat(mayChange(role, Scope.EVERYWHERE, true, null)).isEqualTo(may);
    }

    @ParameterizedTest
    @CsvSource({"2单元, true", "1单元, false", "3号楼, false"})
    void aPublicTopicMustLieWithinTheDispatchersArea(String where, boolean may) {
        assertThat(mayChange(Role.DISPATCHER, UNIT_TWO, false, placeId(where))).isEqualTo(may);
    }

    @Test
    void aTopicOfTheWholeCommunityIsBeyondALimitedArea() {
        assertThat(mayChange(Role.DISPATCHER, UNIT_TWO, false, null)).isFalse();
    }

    @Test
    void aClosedTopicDoesNotDependOnTheArea() {
        assertThat(mayChange(Role.DISPATCHER, UNIT_TWO, true, placeId("老街"))).isTrue();
    }

    private static boolean mayChange(Role role, Scope scope, boolean closed, @Nullable PlaceId where) {
        Topic topic = new Topic(
                1,
                "bench",
                closed,
                where,
                List.of(),
                "车棚",
                "",
                Topic.Status.OPEN,
                null,
                null,
                "",
                null,
                "",
                "",
                0,
                Instant.EPOCH);
        return TopicAccess.mayChange(
                topic, new Form(new LinkedMultiValueMap<>(), SampleUsers.withRole(role), scope, name -> List.of()));
    }
}
