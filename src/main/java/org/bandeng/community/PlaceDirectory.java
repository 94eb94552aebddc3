package org.bandeng.community;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A snapshot of all places and grids. */
public final class PlaceDirectory {

    private final Map<PlaceId, Place> places = new LinkedHashMap<>();
    private final Map<GridId, Grid> grids = new LinkedHashMap<>();

    public PlaceDirectory(Collection<Place> places) {
        this(places, List.of());
    }

    public PlaceDirectory(Collection<Place> places, Collection<Grid> grids) {
        places.forEach(place -> this.places.put(place.id(), place));
        grids.forEach(grid -> this.grids.put(grid.id(), grid));
    }

    public Collection<Place> places() {
        return places.values();
    }

    public Collection<Grid> grids() {
        return grids.values();
    }

    public Optional<Grid> grid(GridId id) {
        return Optional.ofNullable(grids.get(id));
    }

    /** Returns the grids that contain a place, smallest first. */
    public List<Grid> gridsOf(Place place) {
        List<Grid> around = new ArrayList<>();
        Optional<Grid> at = Optional.ofNullable(place.grid()).flatMap(this::grid);
        while (at.isPresent()) {
            around.add(at.get());
            at = Optional.ofNullable(at.get().parent()).flatMap(this::grid);
        }
        return around;
    }

    /** Returns a place and its enclosing places, smallest first. */
    public List<Place> selfAndAncestors(Place place) {
        List<Place> around = new ArrayList<>();
        Optional<Place> at = Optional.of(place);
        while (at.isPresent()) {
            around.add(at.get());
            at = Optional.ofNullable(at.get().parent()).flatMap(this::place);
        }
        return around;
    }

    public Optional<Place> place(PlaceId id) {
        return Optional.ofNullable(places.get(id));
    }

    public List<Place> ofKind(Place.Kind kind) {
        return places.values().stream().filter(place -> place.kind() == kind).toList();
    }

    public List<Place> childrenOf(Place parent) {
        return places.values().stream()
                .filter(place -> parent.id().equals(place.parent()))
                .toList();
    }

    /** Returns the places that have a position, nearest first. */
    public List<Place> nearest(Position from) {
        return places.values().stream()
                .filter(place -> place.position() != null)
                .sorted(Comparator.comparingDouble(
                        place -> Objects.requireNonNull(place.position()).metresTo(from)))
                .toList();
    }

    /** Returns the compound that contains a place, or the place itself if it is a compound. */
    public Place compoundOf(Place place) {
        return Optional.ofNullable(place.parent())
                .flatMap(this::place)
                .map(this::compoundOf)
                .orElse(place);
    }

    /** Whether {@code place} is {@code outer} or somewhere in it. */
    public boolean isWithin(Place place, Place outer) {
        return place.id().equals(outer.id())
                || Optional.ofNullable(place.parent())
                        .flatMap(this::place)
                        .filter(parent -> isWithin(parent, outer))
                        .isPresent();
    }

    /** Returns whether a place is in an area. A null area means the whole community, including unknown places. */
    public boolean contains(@Nullable PlaceId area, @Nullable PlaceId id) {
        return area == null
                || Optional.ofNullable(id).flatMap(this::place).stream()
                        .flatMap(place -> selfAndAncestors(place).stream())
                        .anyMatch(each -> each.id().equals(area));
    }

    /** Returns a place's full name; empty for null or an unknown place. */
    public String nameOf(@Nullable PlaceId id) {
        return Optional.ofNullable(id).flatMap(this::place).map(Place::fullName).orElse("");
    }

    /** Returns the building that is or contains the place; null if the place is outdoors or unknown. */
    public @Nullable PlaceId buildingOf(@Nullable PlaceId id) {
        return Optional.ofNullable(id).flatMap(this::place).stream()
                .flatMap(place -> selfAndAncestors(place).stream())
                .filter(each -> each.kind() == Place.Kind.BUILDING)
                .map(Place::id)
                .findFirst()
                .orElse(null);
    }
}
