package org.bandeng.poll;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TallyTest {

    /** Each ballot is the digits of its options; 0 abstains. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                false | 4 | 51 | 51 | 1 1 2 | [1]
                false | 4 | 51 | 51 | 1 1 | []
                false | 3 | 67 | 51 | 1 1 | [1]
                false | 4 | 51 | 51 | 1 1 2 0 | []
                false | 3 | 51 | 67 | 1 1 2 | [1]
                false | 3 | 51 | 75 | 1 1 2 | []
                false | 0 | 0 | 51 | 1 1 2 3 0 | [1]
                false | 0 | 0 | 51 | 1 2 | []
                true | 3 | 51 | 51 | 123 13 1 | [1, 3]
                """)
    void quorumAndMajorityDecideWhichOptionsPass(
            boolean multiple, int electorate, int quorum, int majority, String ballots, String passed) {
        Poll poll = new Poll(
                1,
                1,
                null,
                List.of(),
                "怎么办",
                List.of("甲", "乙", "丙"),
                multiple,
                Poll.Audience.HOMES,
                false,
                electorate,
                quorum,
                majority,
                Instant.EPOCH,
                true);
        Tally tally = new Tally(
                poll,
                Stream.of(ballots.split(" "))
                        .map(each -> new Tally.Ballot(
                                each.chars()
                                        .map(Character::getNumericValue)
                                        .boxed()
                                        .toList(),
                                Tally.Source.CHAT,
                                ""))
                        .toList());
        assertThat(tally.passed()).hasToString(passed);
    }
}
