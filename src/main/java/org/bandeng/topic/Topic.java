package org.bandeng.topic;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bandeng.community.Area;
import org.bandeng.community.PlaceId;
import org.bandeng.community.StaffId;
import org.jspecify.annotations.Nullable;

/**
 * Something to decide.
 *
 * @param id the number that people see
 * @param forum an id of {@code forums.yaml}; the label of a closed topic, such as 调解
 * @param closed whether only participants see it
 * @param placeId the first place of its {@link #area}; null: the whole community
 * @param furtherPlaceIds the places that it concerns besides the first
 * @param chairId who holds its meeting right now; null: no meeting is open
 * @param decision of a closed topic: the terms that the parties are asked to confirm
 * @param notified how many notifications residents got
 */
public record Topic(
        long id,
        String forum,
        boolean closed,
        @Nullable PlaceId placeId,
        List<Long> furtherPlaceIds,
        String title,
        String description,
        Status status,
        @Nullable StaffId convenorId,
        @Nullable Instant meetingAt,
        String venue,
        @Nullable StaffId chairId,
        String decision,
        String result,
        int notified,
        Instant updatedAt) {

    public static final int LONGEST_TITLE = 40;

    private static final int MOST_NOTIFICATIONS = 3;
    /** How far a topic is. */
    public enum Status {
        /** A resident or the program suggested it. It is not public before a convenor has checked its title. */
        PROPOSED,
        OPEN,
        DECIDED,
        DONE,
        DROPPED,
        /** A proposal that was not taken up. It never was public. */
        DECLINED
    }
    /** What a new topic is about. */
    public record Draft(String forum, boolean closed, String title, String description, Area area) {

        /** Creates a draft for one place; null is the whole community. */
        public Draft(String forum, boolean closed, @Nullable PlaceId place, String title, String description) {
            this(forum, closed, title, description, Area.of(place));
        }
    }
    /** When and where people meet. */
    public record Meeting(Instant at, String venue) {}

    /** Returns the places whose residents it concerns. */
    public Area area() {
        return Area.of(placeId, furtherPlaceIds);
    }

    public boolean isPublic() {
        return !closed && status != Status.PROPOSED && status != Status.DECLINED;
    }

    /** Returns the words by which a message is seen to be about it. */
    public String keywords() {
        return (title + "\n" + decision).strip();
    }

    /** Names it as the subject of residents' remarks. */
    public String subject() {
        return "topic:" + id;
    }

    public boolean isActive() {
        return status == Status.OPEN || status == Status.DECIDED;
    }
    /** Whether residents may get one more notification. The last one is kept for the result. */
    public boolean mayNotify() {
        return !isActive() || notified < MOST_NOTIFICATIONS - 1;
    }
    /** Whether its meeting is still to come. */
    public boolean awaitsMeeting(Instant now) {
        return isActive() && meetingAt != null && meetingAt.isAfter(now);
    }

    /** Whether people can sign in: during the meeting, or within three hours of its time. */
    public boolean meets(Instant now) {
        return isActive()
                && (chairId != null
                        || meetingAt != null
                                && Duration.between(meetingAt, now).abs().toHours() < 3);
    }
}
