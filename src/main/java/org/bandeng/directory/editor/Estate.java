package org.bandeng.directory.editor;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.bandeng.community.AreaRole;
import org.bandeng.community.Grid;
import org.bandeng.community.GridId;
import org.bandeng.community.Organisation;
import org.bandeng.community.Organisations;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;

/**
 * A compound with what lies in it.
 *
 * @param places the compound and all places in it
 * @param grids the grids that contain any of them
 * @param ownGrids those of the grids that reach into no other compound
 */
public record Estate(Place compound, Map<PlaceId, Place> places, Set<GridId> grids, Set<GridId> ownGrids) {

    /** Returns all compounds that are in use. */
    public static List<Estate> allIn(PlaceDirectory directory) {
        Map<Place, List<Place>> contents =
                directory.places().stream().collect(Collectors.groupingBy(directory::compoundOf));
        Map<Place, Set<GridId>> grids = contents.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, each -> gridsOf(each.getValue(), directory)));
        return directory.ofKind(Place.Kind.COMPOUND).stream()
                .map(compound -> of(compound, contents.getOrDefault(compound, List.of()), grids))
                .toList();
    }

    private static Set<GridId> gridsOf(List<Place> places, PlaceDirectory directory) {
        return places.stream()
                .flatMap(place -> directory.gridsOf(place).stream())
                .map(Grid::id)
                .collect(Collectors.toSet());
    }

    private static Estate of(Place compound, List<Place> places, Map<Place, Set<GridId>> gridsByCompound) {
        Set<GridId> grids = gridsByCompound.getOrDefault(compound, Set.of());
        Set<GridId> own = new HashSet<>(grids);
        gridsByCompound.forEach((other, theirs) -> own.removeAll(other.equals(compound) ? Set.of() : theirs));
        return new Estate(compound, places.stream().collect(Collectors.toMap(Place::id, place -> place)), grids, own);
    }

    /** Returns the offices that places in it have instead of the compound's. */
    public List<String> otherOffices() {
        return places.values().stream()
                .map(Place::office)
                .filter(office -> !office.equals(compound.office()))
                .distinct()
                .sorted()
                .toList();
    }

    /** Earlier imports wrote the company on each building. So the buildings count if the compound has no office. */
    List<Organisation> companies(Organisations organisations) {
        return places.values().stream()
                .filter(place ->
                        compound.office().isEmpty() ? place.kind() == Place.Kind.BUILDING : place.equals(compound))
                .flatMap(place -> organisations.named(place.office()).stream())
                .filter(office -> office.kind() == Organisation.Kind.COMPANY)
                .distinct()
                .toList();
    }

    /** Returns whether a role covers any part of it. */
    public boolean isServedBy(AreaRole role) {
        if (role.place() != null) {
            return places.containsKey(role.place());
        }
        return role.grid() == null || grids.contains(role.grid());
    }
}
