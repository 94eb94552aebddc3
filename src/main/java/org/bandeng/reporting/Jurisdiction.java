package org.bandeng.reporting;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.chinese.NaturalOrder;
import org.bandeng.community.Organisation;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceId;
import org.bandeng.community.Scope;
import org.bandeng.data.ValidationException;
import org.bandeng.ticket.search.Dimension;
import org.bandeng.ticket.search.PlaceKeys;

/** The communities, companies and estates that one reader may compare and choose among. Pure. */
public final class Jurisdiction {

    /** From the largest to the smallest. */
    public static final List<Dimension> DIMENSIONS = List.of(Dimension.COMMUNITY, Dimension.COMPANY, Dimension.ESTATE);

    private static final int MAX_GRIDS = 30;

    private final Scope scope;
    private final PlaceKeys keys;
    private final Map<Dimension, Map<String, List<Place>>> places = new EnumMap<>(Dimension.class);

    /** An option of a filter. */
    public record Choice(String key, String name) {}

    Jurisdiction(Scope scope, PlaceKeys keys) {
        this.scope = scope;
        this.keys = keys;
        List<Place> seen = keys.directory().places().stream()
                .filter(place -> scope.contains(place.id()))
                .toList();
        for (Dimension dimension : DIMENSIONS) {
            places.put(dimension, seen.stream().collect(Collectors.groupingBy(place -> keys.of(dimension, place))));
        }
    }

    public Scope scope() {
        return scope;
    }

    PlaceKeys keys() {
        return keys;
    }

    /** An office with one estate compares nothing, whatever streets and offices it has. */
    public boolean hasSeveralEstates() {
        return keys.directory().hasSeveralEstates();
    }

    /** Returns whether the reader has more than one of a kind. A firm learns nothing about the work of another. */
    public boolean compares(Dimension dimension) {
        return hasSeveralEstates()
                && (dimension != Dimension.COMPANY || scope.firm() == null)
                && keysOf(dimension).size() > 1;
    }

    /** Returns the kinds of which a query leaves the reader more than one. */
    List<Dimension> comparedIn(FigureQuery query) {
        return DIMENSIONS.stream()
                .filter(dimension ->
                        compares(dimension) && keysIn(dimension, query).size() > 1)
                .toList();
    }

    /** A town has hundreds of grids, whose rows would bury those of its estates. */
    boolean hasManyGrids(FigureQuery query) {
        return comparedIn(query).contains(Dimension.ESTATE)
                && keysIn(Dimension.GRID, query).size() > MAX_GRIDS;
    }

    /** Returns the options of a filter, by name. */
    public List<Choice> choices(Dimension dimension) {
        return keysOf(dimension).stream()
                .map(key -> new Choice(key, nameOf(dimension, key)))
                .sorted(Comparator.comparing(Choice::name, NaturalOrder::compare))
                .toList();
    }

    /** Returns the keys under which the reader has places. */
    List<String> keysOf(Dimension dimension) {
        return places.getOrDefault(dimension, Map.of()).keySet().stream()
                .filter(key -> !key.equals(Dimension.NONE))
                .toList();
    }

    /** Returns the keys that have places in the part that a query is narrowed to. */
    Set<String> keysIn(Dimension dimension, FigureQuery query) {
        return placesIn(query)
                .map(place -> keys.of(dimension, place))
                .filter(key -> !key.equals(Dimension.NONE))
                .collect(Collectors.toSet());
    }

    /** Returns the reader's places in the part that a query is narrowed to. Those of a company are the ones that it manages now. */
    Stream<Place> placesIn(FigureQuery query) {
        Dimension narrowest = DIMENSIONS.reversed().stream()
                .filter(query.only()::containsKey)
                .findFirst()
                .orElse(Dimension.ESTATE);
        return places.getOrDefault(narrowest, Map.of()).entrySet().stream()
                .filter(group -> query.admits(narrowest, group.getKey()))
                .flatMap(group -> group.getValue().stream())
                .filter(place -> isIn(query, place));
    }

    private boolean isIn(FigureQuery query, Place place) {
        // A page asks this for thousands of places, and a stream would cost more than the look-up.
        for (Dimension dimension : DIMENSIONS) {
            if (query.only().containsKey(dimension) && !query.admits(dimension, keys.of(dimension, place))) {
                return false;
            }
        }
        return true;
    }

    /** Returns the reader's scope without the places that a query leaves out. */
    Scope scopeIn(FigureQuery query) {
        return query.isOfOnePart() ? scope.within(keys.directory().idsOf(place -> isIn(query, place))) : scope;
    }

    /** Returns whether the reader sees every place of the part that a query is narrowed to. */
    boolean seesAllOf(FigureQuery query) {
        return keys.directory().places().stream().allMatch(place -> scope.contains(place.id()) || !isIn(query, place));
    }

    /** Returns the name of a key; empty if there is no such thing. */
    public String nameOf(Dimension dimension, String key) {
        if (dimension == Dimension.ESTATE) {
            return estate(key).map(Place::name).orElse("");
        }
        return keys.organisations().all().stream()
                .filter(each -> PlaceKeys.of(each).equals(key))
                .filter(each ->
                        dimension != Dimension.COMPANY || keys.organisations().isCompany(each.id()))
                .map(Organisation::name)
                .findFirst()
                .orElse("");
    }

    private Optional<Place> estate(String key) {
        return Optional.of(key)
                .filter(id -> id.matches("[0-9]{1,18}"))
                .flatMap(id -> keys.directory().place(new PlaceId(Long.parseLong(id))))
                .filter(place -> String.valueOf(place.id().value()).equals(key) && place.parent() == null);
    }

    /** Refuses a query about something that is not the reader's, because its zeros would pass for facts. */
    void check(FigureQuery query) {
        for (Dimension dimension : DIMENSIONS) {
            for (String key : query.only().getOrDefault(dimension, List.of())) {
                ValidationException.require(mayAskAbout(dimension, key), "figure-area-unknown", dimension.code());
            }
        }
    }

    /** A former company and a retired estate have no places any more, but still have their figures. */
    private boolean mayAskAbout(Dimension dimension, String key) {
        Scope.Firm firm = scope.firm();
        if (dimension == Dimension.COMPANY) {
            return !nameOf(dimension, key).isEmpty()
                    && (firm == null || key.equals(String.valueOf(firm.id().value())));
        }
        return key.equals(Dimension.NONE)
                || keysOf(dimension).contains(key)
                || keys.directory().former().retired().values().stream()
                        .anyMatch(place -> scope.contains(place.id())
                                && keys.of(dimension, place).equals(key));
    }
}
