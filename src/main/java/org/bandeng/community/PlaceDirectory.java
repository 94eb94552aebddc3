package org.bandeng.community;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A snapshot of all places and grids. Retired and merged places are in no list, but their ids are still found. */
public final class PlaceDirectory {

    private final Map<PlaceId, Place> places = new LinkedHashMap<>();
    private final Map<GridId, Grid> grids = new LinkedHashMap<>();
    private final Map<PlaceId, List<Place>> children = new HashMap<>();
    private final FormerPlaces former;
    private final List<Place> estates;

    public PlaceDirectory(Collection<Place> places) {
        this(places, List.of());
    }

    public PlaceDirectory(Collection<Place> places, Collection<Grid> grids) {
        this(places, grids, FormerPlaces.NONE);
    }

    public PlaceDirectory(Collection<Place> places, Collection<Grid> grids, FormerPlaces former) {
        this.former = former;
        places.forEach(place -> this.places.put(place.id(), place));
        for (Place place : this.places.values()) {
            if (place.parent() != null) {
                children.computeIfAbsent(place.parent(), id -> new ArrayList<>())
                        .add(place);
            }
        }
        grids.forEach(grid -> this.grids.put(grid.id(), grid));
        estates = this.places.values().stream()
                .filter(place -> place.kind() == Place.Kind.COMPOUND
                        && children.getOrDefault(place.id(), List.of()).stream()
                                .anyMatch(child -> child.kind() == Place.Kind.BUILDING))
                .toList();
    }

    /** Returns the compounds that have buildings. The others are streets. */
    public List<Place> estates() {
        return estates;
    }

    /** Returns whether a building's number alone may be ambiguous. */
    public boolean hasSeveralEstates() {
        return estates.size() > 1;
    }

    public Collection<Place> places() {
        return places.values();
    }

    public FormerPlaces former() {
        return former;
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
        for (Place at = place; at != null; at = parentOf(at)) {
            around.add(at);
        }
        return around;
    }

    /** Finds a place, even if it is retired. The id of a merged place finds the place that it has become. */
    public Optional<Place> place(PlaceId id) {
        PlaceId present = former.successors().getOrDefault(id, id);
        Place current = places.get(present);
        return Optional.ofNullable(current != null ? current : former.retired().get(present));
    }

    public boolean isRetired(Place place) {
        return former.retired().containsKey(place.id());
    }

    /** Returns the ids of the matching places, with those of retired and merged ones. */
    public Set<PlaceId> idsOf(Predicate<Place> matches) {
        return Stream.of(
                        places.keySet(),
                        former.retired().keySet(),
                        former.successors().keySet())
                .flatMap(Set::stream)
                .filter(id -> place(id).filter(matches).isPresent())
                .collect(Collectors.toSet());
    }

    public List<String> formerNamesOf(Place place) {
        return former.names().getOrDefault(place.id(), List.of());
    }

    /** Returns a place's full name, and then those that it had before it or an enclosing place was renamed or merged. */
    public List<String> fullNamesOf(Place place) {
        List<String> outer = Optional.ofNullable(place.parent())
                .flatMap(this::place)
                .map(this::fullNamesOf)
                .orElse(List.of(""));
        return outer.stream()
                .flatMap(start -> Stream.concat(Stream.of(place.name()), formerNamesOf(place).stream())
                        .map(name -> start + name))
                .toList();
    }

    public List<Place> ofKind(Place.Kind kind) {
        return places.values().stream().filter(place -> place.kind() == kind).toList();
    }

    public List<Place> childrenOf(Place parent) {
        return List.copyOf(children.getOrDefault(parent.id(), List.of()));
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
        Place parent = parentOf(place);
        return parent == null ? place : compoundOf(parent);
    }

    /** Whether {@code place} is {@code outer} or somewhere in it. */
    public boolean isWithin(Place place, Place outer) {
        Place at = place;
        while (at != null && at.id().value() != outer.id().value()) {
            at = parentOf(at);
        }
        return at != null;
    }

    /** Routing one report asks thousands of times, and a lambda would cost more than the look-up. */
    private @Nullable Place parentOf(Place place) {
        return place.parent() == null ? null : place(place.parent()).orElse(null);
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
        Place at = id == null ? null : place(id).orElse(null);
        while (at != null && at.kind() != Place.Kind.BUILDING) {
            at = parentOf(at);
        }
        return at == null ? null : at.id();
    }
}
