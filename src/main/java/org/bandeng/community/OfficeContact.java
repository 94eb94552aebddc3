package org.bandeng.community;

import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.community.settings.Fact;
import org.bandeng.community.settings.OfficeFacts;

/** An office that a resident can call, under its own name. */
public record OfficeContact(String name, String phone) {

    /**
     * Finds the number of an office. If it has none, the place's community stands in, and then the office that runs the installation.
     *
     * @param office its name; empty for whoever stands above the property company
     */
    public static Optional<OfficeContact> of(String office, LocalFacts local) {
        Organisations all = local.owners().organisations();
        Stream<Organisation> nearest = Stream.of(
                        all.named(office),
                        all.communityAt(local.place(), local.owners().directory()))
                .flatMap(Optional::stream);
        return Stream.concat(
                        nearest.map(each -> all.own().equals(Optional.of(each)) ? own(local) : of(each, local)),
                        Stream.of(own(local)))
                .filter(contact -> !contact.phone.isEmpty())
                .findFirst();
    }

    private static OfficeContact of(Organisation organisation, LocalFacts local) {
        boolean company = organisation.kind() == Organisation.Kind.COMPANY;
        Fact fact = company ? Fact.PROPERTY_PHONE : Fact.COMMUNITY_PHONE;
        // The common number of 物业 is nobody's in particular where there are several companies.
        boolean holds = local.ownerOf(fact).isEverybody()
                ? company && isOnlyCompany(local.owners().organisations())
                : local.owners().at(local.place()).contains(Owner.of(organisation));
        String entered = holds ? local.get(fact) : "";
        return new OfficeContact(organisation.name(), entered.isEmpty() ? organisation.phone() : entered);
    }

    private static boolean isOnlyCompany(Organisations organisations) {
        return organisations.all().stream()
                        .filter(each -> each.kind() == Organisation.Kind.COMPANY)
                        .count()
                == 1;
    }

    /** A company that runs the installation may have a desk in each estate. */
    private static OfficeContact own(LocalFacts local) {
        OfficeFacts facts = local.office().facts();
        Fact fact = facts.own().phone();
        boolean hasDesk = local.ownerOf(fact).estate() != null
                && local.owners().organisations().isRunByCompany();
        return new OfficeContact(local.office().name(), hasDesk ? local.get(fact) : facts.get(fact));
    }
}
