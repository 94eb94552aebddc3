package org.bandeng.community;

import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The places that a staff member may see: the whole community or a subset. It also names their firm, if they work for one. */
public final class Scope {
    /** The whole community, including unknown places. */
    public static final Scope EVERYWHERE = new Scope(null, null);

    private final @Nullable Set<PlaceId> places;
    private final @Nullable Firm firm;

    /**
     * A company or contractor, whose people do not read what residents tell the community.
     *
     * @param managed the places that it manages
     */
    public record Firm(OrganisationId id, Set<PlaceId> managed, Set<StaffId> people) {}

    private Scope(@Nullable Set<PlaceId> places, @Nullable Firm firm) {
        this.places = places;
        this.firm = firm;
    }

    /** Creates a scope limited to these places. It excludes unknown places. */
    public static Scope of(Set<PlaceId> places) {
        return new Scope(Set.copyOf(places), null);
    }

    public Scope employedBy(Firm employer) {
        return new Scope(places, employer);
    }

    /** Returns the part that is among these places. */
    public Scope within(Set<PlaceId> others) {
        return new Scope(
                places == null
                        ? others
                        : places.stream().filter(others::contains).collect(Collectors.toUnmodifiableSet()),
                firm);
    }

    public @Nullable Firm firm() {
        return firm;
    }

    public boolean isEverywhere() {
        return places == null;
    }

    /** Returns whether neither an area nor an employer hides anything. */
    public boolean isUnrestricted() {
        return places == null && firm == null;
    }

    /** @param place null if unknown */
    public boolean contains(@Nullable PlaceId place) {
        return places == null || (place != null && places.contains(place));
    }

    /** Returns whether it has every place of another scope. */
    public boolean containsAll(Scope other) {
        return places == null || (other.places != null && places.containsAll(other.places));
    }

    /** Returns the place ids as an SQL parameter; empty for the whole community. */
    public Long[] ids() {
        return places == null
                ? new Long[0]
                : places.stream().map(PlaceId::value).sorted().toArray(Long[]::new);
    }
}
