package org.bandeng.activity;

import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import java.util.regex.Pattern;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.jspecify.annotations.Nullable;

/**
 * A notice with a date.
 *
 * @param id the number that people see
 * @param placeId whose residents are told; null: the whole community
 * @param endsAt of a duty list only the time of day counts; a time before the start means the next day
 * @param slots what residents sign up for; of a duty list the weekdays
 * @param capacities of each slot; 0: no limit
 * @param topicId the topic that decided it, such as the upkeep rule of a duty list
 * @param noiseHours when works may be loud, as {@link BusinessCalendar#parseDutyHours} reads it; empty: not said
 * @param contractorId who hears complaints about works
 * @param supervisorId the volunteer who inspects works every week
 * @param progress what staff have noted since, a line each
 */
public record Activity(
        long id,
        Kind kind,
        Status status,
        String title,
        String description,
        @Nullable PlaceId placeId,
        String venue,
        Instant startsAt,
        Instant endsAt,
        @Nullable StaffId organizerId,
        List<String> slots,
        List<Integer> capacities,
        boolean monthly,
        @Nullable Long topicId,
        String noiseHours,
        @Nullable StaffId contractorId,
        @Nullable ResidentId supervisorId,
        int itemsIn,
        int itemsOut,
        String progress) {

    private static final Pattern ABOUT_WORKS =
            Pattern.compile("施工|装修|工地|(?<!环卫|清洁|保洁)工人|电钻|钻[墙孔]|砸墙|敲墙|切割|(?<!玻璃)渣|灰尘|扬尘|建筑垃圾|脚手架|围挡|挖");
    private static final Pattern NEIGHBOUR = Pattern.compile("楼上|隔壁|邻居|对门|装修");
    private static final Pattern OTHER_NOISE = Pattern.compile("狗|猫|孩|舞|琴|歌|音响|电视|麻将|吵架|空调|电梯");
    /** What residents do about an activity. */
    public enum Kind {
        /** They sign up for one slot. */
        EVENT,
        /** They sign up with what they bring. */
        COLLECTION,
        /** They sign up for weekdays, which repeat. */
        DUTY,
        /** They do not sign up. Their complaints are linked. */
        WORKS
    }
    /** Whether it goes on. */
    public enum Status {
        OPEN,
        DONE,
        CANCELLED
    }

    /** Returns the key of what residents write about it. */
    public String subject() {
        return "activity:" + id;
    }

    public boolean isOpen() {
        return status == Status.OPEN;
    }
    /** The name of a slot, counted from 1; empty if the activity has only one without a name. */
    public String slot(int number) {
        return slots.get(number - 1);
    }
    /** Whether a report complains about these works. Works in a stairwell concern its building; outdoor works concern no stairwell. */
    public boolean explains(String category, String words, @Nullable PlaceId place, PlaceDirectory directory) {
        PlaceId building = directory.buildingOf(placeId);
        boolean named = ABOUT_WORKS.matcher(words).find();
        return building == null
                ? named && !NEIGHBOUR.matcher(words).find() && directory.contains(placeId, place)
                : building.equals(directory.buildingOf(place))
                        && (named
                                || category.equals("noise")
                                        && !OTHER_NOISE.matcher(words).find());
    }
    /** Whether works must be quiet at that time. */
    public boolean mustBeQuiet(LocalDateTime time) {
        return !noiseHours.isEmpty()
                && BusinessCalendar.parseDutyHours(noiseHours)
                        .filter(hours -> !hours.isOpen(time))
                        .isPresent();
    }
}
