package org.bandeng.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads the votes that the first release asked for, in a poll with three options. */
class FormerVoteTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1            | false | 1
            2 门口最好    | false | 2 门口最好
            4            | false | none
            1 2          | false | none
            ''           | false | none
            1、2         | true  | 1,2,-3
            1赞成 2反对   | true  | 1,-2
            都赞成        | true  | 1,2,3
            都反对        | true  | -1,-2,-3
            1：5 2:3     | true  | 1,-2
            1、4         | true  | none
            1不赞成       | true  | none
            ''           | true  | none
            """)
    void readsOnlyWhatIsClearlyAVote(String words, boolean multiple, String expected) {
        assertThat(FormerVote.parse(words, 3, multiple)
                        .map(vote -> (vote.options() + " " + vote.reason()).strip())
                        .orElse("none"))
                .isEqualTo(expected);
    }
}
