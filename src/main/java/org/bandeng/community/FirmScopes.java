package org.bandeng.community;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Narrows the scopes of those who work for a firm. A company's area ends with the places that it manages. */
final class FirmScopes {
    private final PlaceDirectory directory;
    private final Organisations organisations;
    private final Map<OrganisationId, Scope.Firm> firms = new HashMap<>();

    FirmScopes(PlaceDirectory directory, Organisations organisations) {
        this.organisations = organisations;
        this.directory = directory;
    }

    Scope narrowed(Scope own, Organisation employer) {
        Scope.Firm firm = firms.computeIfAbsent(
                employer.id(),
                id -> new Scope.Firm(
                        id,
                        directory.idsOf(place -> place.office().equals(employer.name())),
                        organisations.peopleOf(id)));
        Scope scope = own.employedBy(firm);
        return employer.kind() != Organisation.Kind.COMPANY || managesAllEstates(firm.managed())
                ? scope
                : scope.within(firm.managed());
    }

    /** Then a ticket without a place is in its area too. */
    private boolean managesAllEstates(Set<PlaceId> places) {
        return !places.isEmpty()
                && directory.ofKind(Place.Kind.BUILDING).stream().allMatch(building -> places.contains(building.id()));
    }
}
