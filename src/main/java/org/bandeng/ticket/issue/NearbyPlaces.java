package org.bandeng.ticket.issue;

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
        Place compound = directory.compoundOf(place);
        return directory.places().stream()
                .filter(each -> spreads
                        ? directory.isWithin(each, compound)
                        : directory.isWithin(each, place)
                                || (directory.isWithin(place, each) && each.kind() != Place.Kind.COMPOUND))
                .map(each -> each.id().value())
                .toList();
    }
}
