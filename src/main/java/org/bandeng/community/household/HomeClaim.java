package org.bandeng.community.household;

import org.bandeng.community.PlaceId;
import org.bandeng.community.ResidentId;
import org.jspecify.annotations.Nullable;

/**
 * Where a resident says that they live.
 *
 * @param name the name on their contact card; may be empty
 * @param homeRoom as they wrote it; may be empty
 * @param phoneHash empty if they gave no number
 * @param confirmedFlat the flat in which staff confirmed them, perhaps before they moved
 * @param nameHash which of its people staff took them for; empty if none
 */
public record HomeClaim(
        ResidentId id,
        String name,
        PlaceId home,
        String homeRoom,
        boolean followed,
        String phoneHash,
        @Nullable Long confirmedFlat,
        String nameHash) {

    FlatAddress address() {
        return new FlatAddress(home, homeRoom);
    }
}
