package org.bandeng.studio;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.TinyScripts;
import org.junit.jupiter.api.Test;

class CoverageTest {

    private static final Script LAMP = TinyScripts.script("lamp", """
    steps:
      - when: office.open
        then:
          - say: 马上来
      - say: 再见
    """);

    private final Coverage coverage = new Coverage();

    @Test
    void runningEveryStepStillLeavesABranchUncovered() {
        coverage.recordSteps(List.of("lamp:0", "lamp:1", "lamp:2"));
        assertThat(coverage.missing(LAMP)).containsExactly("line 6: no story where it does not hold");
        assertThat(coverage.summary(TinyScripts.scripts(LAMP))).isEqualTo("4 of 5 steps and branches");
    }

    @Test
    void aSkippedStepIsNamedByItsLine() {
        coverage.recordSteps(List.of("lamp:0", "lamp:2"));
        assertThat(coverage.missing(LAMP)).containsExactly("line 6: no story where it holds", "line 8: say");
    }

    @Test
    void severalStoriesCoverAScriptTogether() {
        coverage.recordSteps(List.of("lamp:0", "lamp:2"));
        coverage.recordSteps(List.of("lamp:0", "lamp:1", "lamp:2"));
        assertThat(coverage.missing(LAMP)).isEmpty();
    }

    @Test
    void storiesOfAnotherScriptCoverNothing() {
        coverage.recordSteps(List.of("noise:0", "noise:1", "noise:2"));
        assertThat(coverage.missing(LAMP)).contains("line 6: branch", "line 8: say", "line 9: say");
    }

    @Test
    void anUnreachedConditionCoversNeitherBranch() {
        assertThat(coverage.summary(TinyScripts.scripts(LAMP))).isEqualTo("0 of 5 steps and branches");
    }
}
