package org.bandeng.community;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Narrows the scopes of those who work for a firm. A company's area ends with the places that it manages. */
final class FirmScopes {
    private final PlaceDirectory directory;
    private final Map<OrganisationId, Set<PlaceId>> managed = new HashMap<>();

    FirmScopes(PlaceDirectory directory) {
        this.directory = directory;
    }

    Scope narrowed(Scope own, Organisation employer) {
        Set<PlaceId> places = managed.computeIfAbsent(
                employer.id(), id -> directory.idsOf(place -> place.office().equals(employer.name())));
        Scope scope = own.employedBy(new Scope.Firm(employer.id(), places));
        return employer.kind() != Organisation.Kind.COMPANY || managesAllEstates(places) ? scope : scope.within(places);
    }

    /** Then a ticket without a place is in its area too. */
    private boolean managesAllEstates(Set<PlaceId> places) {
        return !places.isEmpty()
                && directory.ofKind(Place.Kind.BUILDING).stream().allMatch(building -> places.contains(building.id()));
    }
}
