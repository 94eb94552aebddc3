package org.bandeng.nlu;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bandeng.nlu.IncrementalClustering.Member;
import org.junit.jupiter.api.Test;

class IncrementalClusteringTest {

    @Test
    void theFirstTextStartsANewGroup() {
        assertThat(groupsAmong()).isEmpty();
    }

    @Test
    void onlyASimilarTextJoinsAGroup() {
        assertThat(groupsAmong(member(1, 68))).containsExactly(1L);
        assertThat(groupsAmong(member(1, 71))).isEmpty();
    }

    @Test
    void oneSimilarMemberDoesNotChainUnrelatedTexts() {
        assertThat(groupsAmong(member(1, 30), member(1, 90), member(1, 90))).isEmpty();
    }

    @Test
    void onlyTheThreeClosestMembersCount() {
        assertThat(groupsAmong(member(1, 90), member(1, 90), member(1, 60), member(1, 60), member(1, 60)))
                .containsExactly(1L);
    }

    @Test
    void similarGroupsMergeWithTheBestFirst() {
        assertThat(groupsAmong(member(1, 30), member(2, 10))).containsExactly(2L, 1L);
    }

    @Test
    void aTextBetweenUnrelatedGroupsJoinsOnlyOne() {
        assertThat(groupsAmong(member(1, -50), member(2, 40))).containsExactly(2L);
    }

    @Test
    void aTieGoesToTheLowerGroupId() {
        assertThat(groupsAmong(member(2, 20), member(1, 20))).containsExactly(1L, 2L);
    }

    /** Assigns a text at 0°. */
    private static List<Long> groupsAmong(Member... members) {
        return IncrementalClustering.assign(vector(0), List.of(members)).groups();
    }

    private static Member member(long group, int degrees) {
        return new Member(group, vector(degrees));
    }

    /** The similarity of two such vectors is the cosine of their angle. The join threshold lies at 69.5°. */
    private static TextVector vector(int degrees) {
        double angle = Math.toRadians(degrees);
        float[] direction = {(float) Math.cos(angle), (float) Math.sin(angle)};
        return new TextVector(new long[] {1, 2}, direction, SentenceEmbedding.of(direction));
    }
}
