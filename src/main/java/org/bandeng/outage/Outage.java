package org.bandeng.outage;

import static org.bandeng.data.ValidationException.require;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.bandeng.activity.Activity;
import org.bandeng.community.Area;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.Scope;
import org.bandeng.community.Utility;
import org.jspecify.annotations.Nullable;

/**
 * The activity that says when water, power, gas, heating or a lift is off.
 *
 * @param venue the names of its places, as residents were told them
 * @param sender the organisation that has announced it; empty if it is simply the community
 */
public record Outage(long id, Activity.Status status, String venue, String progress, Terms terms, String sender) {

    /** Repairs overrun, and the office often hears of that only after the announced end. */
    private static final Duration EXTENSIBLE_AFTER_END = Duration.ofDays(1);

    /**
     * What is off, where and when.
     *
     * @param places empty for the whole community
     * @param description the reason and advice; may be empty
     */
    public record Terms(Utility utility, List<PlaceId> places, Instant startsAt, Instant endsAt, String description) {

        public static final int LONGEST_DESCRIPTION = 200;

        public Terms {
            require(description.length() <= LONGEST_DESCRIPTION, "too-long", "description");
            places = places.stream()
                    .distinct()
                    .sorted(Comparator.comparingLong(PlaceId::value))
                    .toList();
        }

        /** Returns whether all of a place is affected; null is an unknown place. */
        public boolean covers(@Nullable PlaceId place, PlaceDirectory directory) {
            return new Area(places).contains(place, directory);
        }

        /** Returns whether a part of a place may be affected. An unknown place may be anywhere. */
        public boolean touches(@Nullable PlaceId place, PlaceDirectory directory) {
            return covers(place, directory) || places.stream().anyMatch(area -> directory.contains(place, area));
        }

        /** Returns the affected places in a scope, with all places inside them. */
        public Scope area(PlaceDirectory directory, Scope scope) {
            return areaOf(places, directory, scope);
        }

        /** Returns whether a scope has any affected place. */
        public boolean isSeenFrom(Scope scope, PlaceDirectory directory) {
            return places.isEmpty()
                    || scope.isEverywhere()
                    || places.stream().anyMatch(scope::contains)
                    || area(directory, scope).ids().length > 0;
        }

        /** Returns whether a scope has all affected places. */
        public boolean isWithin(Scope scope) {
            return new Area(places).isWithin(scope);
        }
    }

    /** Where an outage stands. */
    public enum Stage {
        COMING,
        RUNNING,
        OVER,
        CANCELLED
    }

    /** Returns the part of a scope that lies in some places; all of it if there are none. */
    public static Scope areaOf(List<PlaceId> places, PlaceDirectory directory, Scope scope) {
        return places.isEmpty()
                ? scope
                : Scope.of(new Area(places)
                        .idsIn(directory).stream().filter(scope::contains).collect(Collectors.toSet()));
    }

    public Stage stageAt(Instant now) {
        if (status == Activity.Status.CANCELLED) {
            return Stage.CANCELLED;
        }
        if (status == Activity.Status.DONE || !now.isBefore(terms.endsAt)) {
            return Stage.OVER;
        }
        return now.isBefore(terms.startsAt) ? Stage.COMING : Stage.RUNNING;
    }

    public boolean isCurrentAt(Instant now) {
        return stageAt(now) == Stage.COMING || stageAt(now) == Stage.RUNNING;
    }

    public boolean isChangeableAt(Instant now) {
        return status != Activity.Status.CANCELLED && now.isBefore(terms.endsAt.plus(EXTENSIBLE_AFTER_END));
    }
}
