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
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.Utility;
import org.bandeng.outage.Outage;
import org.bandeng.ui.Form;
import org.bandeng.ui.Times;
import org.jspecify.annotations.Nullable;

/**
 * Fills and reads the form of an outage.
 *
 * @param before the terms that the form changes; null for a new outage
 */
record OutageForm(Form form, PlaceDirectory directory, Times times, Outage.@Nullable Terms before) {

    /** The value of the box for the whole community. */
    private static final long EVERYWHERE = 0;

    private static final Duration STEP = Duration.ofMinutes(30);

    /** The places of a compound that the user may choose. */
    record Compound(Place place, boolean offered, List<Place> buildings, List<Place> units) {}

    Outage.Terms read() {
        Utility utility = form.choice("utility", Utility.class);
        List<PlaceId> places = places();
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

    /** Returns the ticked places; empty for the whole community. */
    List<PlaceId> places() {
        List<Long> ticked = form.numbers("places");
        require(!ticked.isEmpty(), "outage-places", "places");
        List<PlaceId> places = ticked.contains(EVERYWHERE)
                ? List.of()
                : ticked.stream().map(PlaceId::new).toList();
        require(
                places.isEmpty() ? form.scope().isEverywhere() : places.stream().allMatch(form.scope()::contains),
                "outage-places",
                "places");
        return places;
    }

    public List<Compound> compounds() {
        return directory.ofKind(Place.Kind.COMPOUND).stream()
                .map(compound -> new Compound(
                        compound,
                        form.scope().contains(compound.id()),
                        offered(Place.Kind.BUILDING, compound),
                        offered(Place.Kind.UNIT, compound)))
                .filter(each -> each.offered || !each.buildings.isEmpty() || !each.units.isEmpty())
                .toList();
    }

    private List<Place> offered(Place.Kind kind, Place compound) {
        return directory.ofKind(kind).stream()
                .filter(place -> form.scope().contains(place.id()) && directory.isWithin(place, compound))
                .toList();
    }

    /** A suggestion's link ticks its building. */
    public boolean isTicked(Place place) {
        return before == null
                ? form.numbers("places").contains(place.id().value())
                : before.places().contains(place.id());
    }

    public boolean isAnyTicked(List<Place> places) {
        return places.stream().anyMatch(this::isTicked);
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
