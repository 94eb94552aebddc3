package org.bandeng.ui;

import static org.bandeng.data.ValidationException.require;

import java.util.List;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.jspecify.annotations.Nullable;

/**
 * Fills and reads the boxes with which a user ticks places in their scope.
 *
 * @param before the places that the form changes; null for a new choice
 */
public record PlaceChoice(
        Form form, PlaceDirectory directory, @Nullable List<PlaceId> before) {

    /** The value of the box for the whole community. */
    private static final long EVERYWHERE = 0;

    /** The places of a compound that the user may choose. */
    public record Compound(Place place, boolean offered, List<Place> buildings, List<Place> units) {}

    /** Returns the ticked places; empty for the whole community. */
    public List<PlaceId> places() {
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
        return before == null ? form.numbers("places").contains(place.id().value()) : before.contains(place.id());
    }

    public boolean isAnyTicked(List<Place> places) {
        return places.stream().anyMatch(this::isTicked);
    }
}
