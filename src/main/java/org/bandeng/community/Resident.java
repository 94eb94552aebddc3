package org.bandeng.community;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A resident, usually a follower of the official account.
 *
 * @param account the gh_ id of the account that they follow
 * @param followed false after an unsubscribe
 * @param home where they live; null if unknown
 * @param homeRoom the room number, such as 501; empty if unknown
 * @param isErased whether their personal data was erased, leaving only their tickets
 * @param withStaffSince when staff took over the conversation; null while the bot answers
 * @param writesEnglish whether their last sentence was English
 * @param movedAway whether they have left the community, and have given no address since
 */
public record Resident(
        ResidentId id,
        OpenId openId,
        String account,
        boolean followed,
        @Nullable PlaceId home,
        String homeRoom,
        @Nullable Instant withStaffSince,
        boolean isErased,
        boolean writesEnglish,
        boolean movedAway) {

    public boolean isWithStaff() {
        return withStaffSince != null;
    }
}
