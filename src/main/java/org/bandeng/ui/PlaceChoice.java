package org.bandeng.ui;

import static org.bandeng.data.ValidationException.require;

import java.util.List;
import org.bandeng.community.Area;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;

/** Reads the places that a user has picked in the field {@code places}. */
public record PlaceChoice(Form form, PlaceDirectory directory) {

    /** The value of the box for the whole community. */
    private static final long EVERYWHERE = 0;

    /** Returns the picked places, which must be in the user's scope; empty for the whole community. */
    public List<PlaceId> places() {
        List<Long> picked = form.numbers("places");
        Area area = picked.contains(EVERYWHERE) ? Area.EVERYWHERE : Area.of(null, picked);
        require(!picked.isEmpty() && area.isWithin(form.scope()), "outage-places", "places");
        return area.places();
    }

    /** Also leaves out a place within another picked one, whose residents would be told twice. */
    public List<Place> outermost() {
        List<PlaceId> ids = places();
        require(ids.stream().allMatch(id -> directory.place(id).isPresent()), "outage-places", "places");
        List<Place> picked = new Area(ids).placesIn(directory);
        return picked.stream()
                .filter(place ->
                        picked.stream().noneMatch(other -> !other.equals(place) && directory.isWithin(place, other)))
                .toList();
    }
}
