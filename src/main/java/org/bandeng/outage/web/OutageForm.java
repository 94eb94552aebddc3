package org.bandeng.outage.web;

import static org.bandeng.data.ValidationException.require;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.community.Area;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.Utility;
import org.bandeng.outage.Outage;
import org.bandeng.ui.Form;
import org.bandeng.ui.PlaceChoice;
import org.bandeng.ui.Times;
import org.jspecify.annotations.Nullable;

/**
 * Fills and reads the form of an outage.
 *
 * @param before the terms that the form changes; null for a new outage
 */
record OutageForm(Form form, PlaceDirectory directory, Times times, Outage.@Nullable Terms before) {

    private static final Duration STEP = Duration.ofMinutes(30);

    Outage.Terms read() {
        Utility utility = form.choice("utility", Utility.class);
        List<PlaceId> places = new PlaceChoice(form, directory).places();
        LocalDate firstDay = form.parsed("startDay", LocalDate::parse);
        require(form.has("start") || firstDay.equals(times.today()), "outage-start", "start");
        LocalDateTime start =
                form.has("start") ? firstDay.atTime(form.<LocalTime>parsed("start", LocalTime::parse)) : now();
        LocalDate lastDay = form.has("endDay") ? form.parsed("endDay", LocalDate::parse) : firstDay;
        LocalDateTime end = lastDay.atTime(form.<LocalTime>parsed("end", LocalTime::parse));
        require(end.isAfter(start) && end.isAfter(now()), "outage-end", "end");
        String description = form.optional("description", Outage.Terms.LONGEST_DESCRIPTION);
        return new Outage.Terms(utility, places, instant(start), instant(end), description);
    }

    /** Returns the places that the form starts with. A suggestion's link names its building. */
    public List<Place> picked() {
        Area area = before == null ? Area.of(null, form.numbers("places")) : new Area(before.places());
        return area.placesIn(directory).stream()
                .filter(place -> form.scope().contains(place.id()))
                .toList();
    }

    public @Nullable LocalDateTime start() {
        return before == null ? null : times.local(before.startsAt());
    }

    public @Nullable LocalDateTime end() {
        return before == null ? null : times.local(before.endsAt());
    }

    /** Returns each half hour, and the times that the outage has now. */
    public List<LocalTime> clockTimes() {
        return Stream.concat(
                        IntStream.range(0, (int) Duration.ofDays(1).dividedBy(STEP))
                                .mapToObj(step -> LocalTime.MIDNIGHT.plus(STEP.multipliedBy(step))),
                        Stream.of(start(), end()).filter(Objects::nonNull).map(LocalDateTime::toLocalTime))
                .distinct()
                .sorted()
                .toList();
    }

    private LocalDateTime now() {
        return times.local(times.now());
    }

    private Instant instant(LocalDateTime time) {
        return time.atZone(times.zone()).toInstant();
    }
}
