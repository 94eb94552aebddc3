package org.bandeng.community;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Says at which places colleagues work, by their area roles. Pure. */
public final class WorkAreas {

    private final RoleAssignments roles;
    private final PlaceDirectory directory;
    private final Map<GridId, List<Place>> outermostByGrid = new HashMap<>();

    public WorkAreas(RoleAssignments roles, PlaceDirectory directory) {
        this.roles = roles;
        this.directory = directory;
        for (Place place : directory.places()) {
            for (Grid grid : directory.gridsOf(place)) {
                if (!isParentIn(grid, place)) {
                    outermostByGrid
                            .computeIfAbsent(grid.id(), _ -> new ArrayList<>())
                            .add(place);
                }
            }
        }
    }

    private boolean isParentIn(Grid grid, Place place) {
        return Optional.ofNullable(place.parent())
                .flatMap(directory::place)
                .filter(parent -> directory.gridsOf(parent).contains(grid))
                .isPresent();
    }

    /** Returns the places of a colleague's roles. A grid stands for its places, and a role without an area adds none. */
    public List<Place> placesOf(StaffId colleague) {
        return roles.of(colleague).stream().flatMap(this::placesOf).distinct().toList();
    }

    private Stream<Place> placesOf(AreaRole role) {
        if (role.place() != null) {
            return directory.place(role.place()).stream();
        }
        return role.grid() == null ? Stream.empty() : outermostByGrid.getOrDefault(role.grid(), List.of()).stream();
    }

    /** Returns whether a colleague has a role without an area, which covers every place. */
    public boolean worksEverywhere(StaffId colleague) {
        return roles.of(colleague).stream().anyMatch(role -> role.place() == null && role.grid() == null);
    }

    /** Returns whether a colleague has a role at a place, inside it, or at a place around it. */
    public boolean worksAt(StaffId colleague, Place place) {
        return placesOf(colleague).stream()
                .anyMatch(own -> directory.isWithin(own, place) || directory.isWithin(place, own));
    }

    public PlaceNames names() {
        return new PlaceNames(directory, roles.organisations());
    }

    public RoleAssignments roles() {
        return roles;
    }

    public PlaceDirectory directory() {
        return directory;
    }
}
