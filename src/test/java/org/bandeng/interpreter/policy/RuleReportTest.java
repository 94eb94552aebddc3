package org.bandeng.interpreter.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bandeng.interpreter.learned.LabelledTurn;
import org.bandeng.interpreter.reading.LearnedInterpreter;
import org.junit.jupiter.api.Test;

class RuleReportTest {

    @Test
    void aTurnThatNeedsARuleGetsWorseWithoutIt() {
        RuleReport report = reportOn("3号楼2单元着火了", "RaiseAlarm", "");

        assertThat(report.table()).contains("| `alarm` | 1 | 0 | 0 |", "| `phone` | 0 | 0 | 0 |");
        assertThat(report.lines()).anyMatch(line -> line.startsWith("alarm\tWORSE\t") && line.contains("着火了"));
    }

    @Test
    void aTurnThatARuleSpoilsGetsBetterWithoutIt() {
        assertThat(reportOn("电表箱上面在滴水", "Start", "today").count(Rule.DANGER_QUESTION, RuleReport.Effect.BETTER))
                .isOne();
    }

    @Test
    void aChangeThatTheLabelsCannotJudgeIsCountedApart() {
        assertThat(reportOn("3号楼2单元着火了", "SetHome", "").table()).contains("| `alarm` | 0 | 0 | 1 |");
    }

    private static RuleReport reportOn(String text, String command, String kind) {
        LabelledTurn turn = LabelledTurn.parse(
                "{\"message\":\"%s\",\"commands\":[{\"do\":\"%s\",\"kind\":\"%s\"}]}".formatted(text, command, kind));
        return RuleReport.of(List.of(turn), LearnedInterpreter.shipped());
    }
}
