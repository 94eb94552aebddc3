package org.bandeng.community;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Names several places in few words. Pure. */
public record PlaceNames(PlaceDirectory directory, Organisations organisations) {

    /** Returns an empty text for the area without limits. */
    public String of(Area area) {
        return of(area.placesIn(directory));
    }

    /** A community stands for all of its compounds, and an enclosing place is named only once: 幸福里3号楼、4号楼. */
    public String of(List<Place> places) {
        List<String> names = new ArrayList<>();
        Place last = null;
        for (Place place : places) {
            if (place.kind() == Place.Kind.COMPOUND) {
                String name = nameOfCompound(place, places);
                if (!names.contains(name)) {
                    names.add(name);
                }
            } else {
                names.add(
                        last != null && Objects.equals(last.parent(), place.parent())
                                ? place.name()
                                : place.fullName());
            }
            last = place;
        }
        return String.join("、", names);
    }

    /** Shortens a stored list of full names. It stays as it is if one of its places has since been renamed. */
    public String ofFullNames(String list) {
        List<String> names = List.of(list.split("、", -1));
        List<Place> places = directory.places().stream()
                .filter(place -> names.contains(place.fullName()))
                .toList();
        return places.size() == names.size() ? of(places) : list;
    }

    private String nameOfCompound(Place compound, List<Place> among) {
        return organisations
                .communityAt(compound, directory)
                .filter(community -> {
                    List<Place> own = organisations.compoundsOf(community, directory);
                    return own.size() > 1 && among.containsAll(own);
                })
                .map(Organisation::name)
                .orElse(compound.fullName());
    }
}
