package org.bandeng.interpreter.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import org.bandeng.interpreter.ForcedReadings;
import org.bandeng.interpreter.reading.Interpretation;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each row forces one reading, so the table holds whatever the model guesses. */
class FallbackTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1m | 就看你们的了 | Urge          | 0.95 | Urge
            1m | 就看你们的了 | Urge          | 0.85 | Comment
            2h | 就看你们的了 | Urge          | 0.75 | Urge
            2h | 就看你们的了 | Urge          | 0.65 | Comment PassOn
            1m | 剩下就看你们的了 | Fixed         | 0.85 | Comment PassOn
            1m | 就看你们的了 | RaisePriority | 0.85 | Comment PassOn
            1m | 就看你们的了 | RequestPerson | 0.85 | Comment PassOn
            1m | 就看你们的了 | Comment       | 0.3  | Comment
            1m | 晚饭我不回来吃 | Unclear:aside | 1    | Comment PassOn
               | 就看你们的了 | RequestPerson | 0.75 | RequestPerson
               | 就看你们的了 | ShowStatus    | 0.65 | PassOn
               | 晚饭我不回来吃 | Unclear:aside | 1    | PassOn
               | 楼道灯坏了   | Start         | 0.4  | Start
            """)
    void anUnsureCommandReachesAPerson(String told, String text, String guess, double probability, String expected) {
        ForcedReadings forced = besideLamp(told, text);

        assertThat(commands(forced, reading(forced, guess).withProbability(probability)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"false, Comment", "true, Start"})
    void onlyALanguageModelsReportLeavesAStoryWithoutEvidence(boolean chosen, String expected) {
        ForcedReadings forced = besideLamp("1m", "保洁员每个星期只来扫一回，台阶上的灰积得老厚，扶手也从来没有见人擦过");

        assertThat(commands(forced, reading(forced, "Start").withChosen(chosen)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"在医院呢，半小时后回, false", "这两天有停水停电吗, true"})
    void besideASubjectOutagesNeedANamedSupply(String text, boolean answered) {
        ForcedReadings forced = besideLamp("1m", text);

        assertThat(new CommandPolicy(forced.situation(), forced.message(), List.of(reading(forced, "Ask:outage")))
                        .decideInOrder().stream()
                                .anyMatch(result -> result.rules().contains(Rule.OUTAGE)))
                .isEqualTo(answered);
    }

    private static ForcedReadings besideLamp(String told, String text) {
        return ForcedReadings.of(
                told == null
                        ? ""
                        : "'tickets':[{'ref':'t1','script':'lighting','words':'楼道灯坏了','place':'3号楼2单元','told':'" + told
                                + "'}]",
                text);
    }

    private static Interpretation reading(ForcedReadings forced, String guess) {
        return forced.readings().stream()
                .filter(each -> each.labels().get(0).name().equals(guess))
                .findFirst()
                .orElseThrow();
    }

    private static String commands(ForcedReadings forced, Interpretation reading) {
        return new CommandPolicy(forced.situation(), forced.message(), List.of(reading))
                .decide().commands().stream()
                        .map(command -> command.getClass().getSimpleName())
                        .collect(Collectors.joining(" "));
    }
}
