package org.bandeng.ticket.issue;

import java.util.ArrayList;
import java.util.List;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;

/** Finds the places where reports may describe the same problem. */
final class NearbyPlaces {

    private NearbyPlaces() {}

    /**
     * Returns the ids of the places that overlap {@code place}. For 3号楼2单元 these include 3号楼, but not 3号楼1单元.
     *
     * @param spreads whether to include the whole compound
     */
    static List<Long> of(Place place, PlaceDirectory directory, boolean spreads) {
        Place root = spreads ? directory.compoundOf(place) : place;
        List<Place> near = new ArrayList<>(List.of(root));
        // A lamp somewhere in the compound would otherwise make one problem of the lamps of all its buildings.
        boolean withParts = spreads || root.kind() != Place.Kind.COMPOUND;
        for (int i = 0; withParts && i < near.size(); i++) {
            near.addAll(directory.childrenOf(near.get(i)));
        }
        directory.selfAndAncestors(root).stream()
                .skip(1)
                .filter(each -> each.kind() != Place.Kind.COMPOUND)
                .forEach(near::add);
        return near.stream().map(each -> each.id().value()).toList();
    }
}
