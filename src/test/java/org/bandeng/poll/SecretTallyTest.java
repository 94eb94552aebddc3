package org.bandeng.poll;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ballots are written as a building and their number. {@code ?} is an unknown building, and {@code H} are raised hands. */
class SecretTallyTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            A5 B7       | A=5 B=7
            A4          | ''
            A1 B1 C2    | ''
            A4 H9       | ''
            A2 B3 C5    | AB=5 C=5
            A2 B6 C3    | B=6 AC=5
            A9 B6 C1    | A=9 BC=7
            A3 B3 C3 D3 | AB=6 CD=6
            A5 ?1       | A?=6
            A5 ?5 H2    | A=5 ?=5
            ?9          | ''
            """)
    void everyRowHasAtLeastFiveBallots(String ballots, String rows) {
        Tally tally = tally(true, false, 0, ballots);

        assertThat(tally.byBuilding().stream()
                        .map(row -> row.buildings().stream()
                                        .map(name -> name.isEmpty() ? "?" : name)
                                        .collect(Collectors.joining())
                                + "=" + row.tally().votes(1))
                        .collect(Collectors.joining(" ")))
                .isEqualTo(rows);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | 0  | A6    |
            false | 0  | A6 H2 | 2
            false | 0  | H2    | 2
            false | 51 | A6 H2 |
            true  | 0  | A6 H2 | 8
            true  | 51 | A6    |
            """)
    void anOpenPollShowsOnlyVotesThatAreNoSecret(boolean named, int quorum, String ballots, Long votes) {
        Tally tally = tally(false, named, quorum, ballots);

        assertThat(tally.shown() == null ? null : (Long) tally.shown().votes(1)).isEqualTo(votes);
        assertThat(tally.byBuilding()).isEmpty();
    }

    private static Tally tally(boolean closed, boolean named, int quorum, String ballots) {
        Poll poll = new Poll(
                1,
                1,
                null,
                List.of(),
                "装不装",
                List.of("装", "不装"),
                false,
                Poll.Audience.HOMES,
                named,
                50,
                quorum,
                51,
                Instant.EPOCH,
                closed);
        return new Tally(
                poll,
                Stream.of(ballots.split(" "))
                        .flatMap(group -> Collections.nCopies(group.charAt(1) - '0', ballot(group.charAt(0))).stream())
                        .toList());
    }

    private static Tally.Ballot ballot(char building) {
        return new Tally.Ballot(
                List.of(1),
                building == 'H' ? Tally.Source.HAND : Tally.Source.CHAT,
                building == 'H' || building == '?' ? "" : String.valueOf(building));
    }
}
