package org.bandeng.poll;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.support.SampleTown.DIRECTORY;
import static org.bandeng.support.SampleTown.placeId;

import org.bandeng.community.OpenId;
import org.bandeng.community.PlaceId;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentId;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when an address is exact enough to give its home one vote. */
class KnownHouseholdTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2单元  | 501 | true
            # A座 has no units, so its rooms are unique. 3号楼 has a 501 in each unit.
            A座    | 501 | true
            3号楼  | 501 | false
            幸福里 | 501 | false
            老街   | 501 | false
            东门   | 501 | false
            2单元  | ''  | false
            2单元  | ' ' | false
            """)
    void aHomeNeedsADoorAndARoom(String home, String room, boolean known) {
        assertThat(isKnown(placeId(home), room)).isEqualTo(known);
    }

    @Test
    void aRoomWithoutAPlaceInTheDirectoryIsNoHome() {
        assertThat(isKnown(null, "501")).isFalse();
        assertThat(isKnown(new PlaceId(999), "501")).isFalse();
    }

    private static boolean isKnown(@Nullable PlaceId home, String room) {
        return Household.isKnown(
                new Resident(new ResidentId(1), new OpenId("o1"), "gh_1", true, home, room, null, false, false, false),
                DIRECTORY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0501", "五零一", "五〇幺室", "5楼01", "501#"})
    void anotherSpellingOfARoomGetsNoSecondVote(String room) {
        assertThat(Household.of(new PlaceId(1), room)).isEqualTo(Household.of(new PlaceId(1), "501"));
    }

    @ParameterizedTest
    @CsvSource({"1楼12, 11楼2号", "1#101, 1101", "三楼, 3号"})
    void similarRoomsVoteSeparately(String one, String other) {
        assertThat(Household.of(new PlaceId(1), one)).isNotEqualTo(Household.of(new PlaceId(1), other));
    }
}
