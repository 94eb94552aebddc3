package org.bandeng.community;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests which places a staff member may see. */
class ScopeTest {

    private static final PlaceId MINE = new PlaceId(3);

    @Test
    void onlyTheWholeCommunityIncludesUnknownPlaces() {
        assertThat(Scope.EVERYWHERE.contains(null)).isTrue();
        assertThat(Scope.of(Set.of(MINE)).contains(null)).isFalse();
    }

    @Test
    void somebodyWithoutPlacesSeesNothingRatherThanEverything() {
        Scope none = Scope.of(Set.of());

        assertThat(none.isEverywhere()).isFalse();
        assertThat(none.contains(MINE)).isFalse();
    }
}
