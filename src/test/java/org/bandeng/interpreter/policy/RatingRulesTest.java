package org.bandeng.interpreter.policy;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.interpreter.ForcedReadings;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    private static int statedScore(Decision decision) {
        return decision.commands().stream()
                .mapToInt(command -> command instanceof FollowUpCommand.Rate rate && rate.stated() ? rate.score() : 0)
                .sum();
    }
}
