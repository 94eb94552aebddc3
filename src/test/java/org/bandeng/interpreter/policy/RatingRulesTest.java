package org.bandeng.interpreter.policy;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.interpreter.ForcedReadings;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RatingRulesTest {

    private static final String SURVEYED = "'tickets':[{'ref':'t1','script':'lighting','words':'楼道灯坏了',"
            + "'place':'3号楼2单元','status':'resolved','told':'2m','survey':true}]";

    @ParameterizedTest
    @CsvSource({"2 三楼的还是不亮, 2", "1，楼道灯还不亮, 1", "2分，还是不亮, 2", "2 单元的还不亮, 0", "3 楼还不亮, 0", "1 灯还不亮 2 门坏了, 0"})
    void onlyAStatedScoreCountsWhateverIsGuessed(String words, int score) {
        assertThat(ForcedReadings.of(SURVEYED, words).outcomes())
                .filteredOn(outcome -> statedScore(outcome.decision()) != score)
                .extracting(ForcedReadings.Outcome::guess)
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"5分，师傅顺便把漏水的水龙头也修好了", "2分，师傅把水管碰漏水了", "师傅顺便把3号楼的门也修好了"})
    void aRemarkStartsNoReportWhateverIsGuessed(String words) {
        ForcedReadings forced = ForcedReadings.of(SURVEYED, words);

        assertThat(forced.outcomes())
                .filteredOn(outcome -> outcome.decision().any(command -> command.startsReport(forced.situation())))
                .extracting(ForcedReadings.Outcome::guess)
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            不想评价，别再问了 | true
            灯还是不亮，不评了 | true
            Stop asking me for ratings | true
            楼上的人老说别再问了还把音响开得很大 | false
            """)
    void declinesWhateverIsGuessed(String words, boolean declines) {
        assertThat(ForcedReadings.of(SURVEYED, words).outcomes())
                .filteredOn(outcome -> outcome.decision().has(GeneralCommand.DeclineSurvey.class) != declines)
                .extracting(ForcedReadings.Outcome::guess)
                .isEmpty();
    }

    private static int statedScore(Decision decision) {
        return decision.commands().stream()
                .mapToInt(command -> command instanceof FollowUpCommand.Rate rate && rate.stated() ? rate.score() : 0)
                .sum();
    }
}
