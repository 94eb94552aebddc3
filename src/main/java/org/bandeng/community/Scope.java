package org.bandeng.community;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The places that a staff member may see: the whole community or a subset. */
public final class Scope {

    /** The whole community, including unknown places. */
    public static final Scope EVERYWHERE = new Scope(null);

    private final @Nullable Set<PlaceId> places;

    private Scope(@Nullable Set<PlaceId> places) {
        this.places = places;
    }

    /** Creates a scope limited to these places. It excludes unknown places. */
    public static Scope of(Set<PlaceId> places) {
        return new Scope(Set.copyOf(places));
    }

    public boolean isEverywhere() {
        return places == null;
    }

    /** @param place null if unknown */
    public boolean contains(@Nullable PlaceId place) {
        return places == null || place != null && places.contains(place);
    }

    /** Returns the place ids as an SQL parameter; empty for the whole community. */
    public Long[] ids() {
        return places == null
                ? new Long[0]
                : places.stream().map(PlaceId::value).sorted().toArray(Long[]::new);
    }
}
