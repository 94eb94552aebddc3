package org.bandeng.directory.web;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bandeng.community.Organisation;
import org.bandeng.community.Organisations;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.RoleAssignments;
import org.bandeng.community.StaffMember;
import org.bandeng.directory.editor.Estate;
import org.jspecify.annotations.Nullable;

/** The organisations and the estates, as their page lists them. */
record OrganisationOverview(List<Row> organisations, List<EstateRow> estates) {

    /**
     * An organisation with its estates and its people.
     *
     * @param own whether it runs the installation
     */
    record Row(Organisation organisation, boolean own, List<String> estates, List<StaffMember> people) {}

    /**
     * A compound with its organisations.
     *
     * @param office usually its company
     * @param otherOffices the offices of single places in it
     * @param unstaffed whether none of its company's people has a role there
     */
    record EstateRow(
            Place compound,
            @Nullable Organisation community,
            @Nullable Organisation office,
            List<String> otherOffices,
            boolean unstaffed) {

        private boolean belongsTo(Organisation organisation) {
            return organisation.equals(community)
                    || organisation.equals(office)
                    || otherOffices.contains(organisation.name());
        }
    }

    static OrganisationOverview of(
            Organisations all, PlaceDirectory directory, List<StaffMember> staff, RoleAssignments roles) {
        Map<Optional<Organisation>, List<StaffMember>> people =
                staff.stream().collect(Collectors.groupingBy(member -> all.employerOf(member.id())));
        List<EstateRow> estates = Estate.allIn(directory).stream()
                .map(estate -> new EstateRow(
                        estate.compound(),
                        all.communityAt(estate.compound(), directory).orElse(null),
                        all.named(estate.compound().office()).orElse(null),
                        estate.otherOffices(),
                        all.companyAt(estate.compound())
                                .filter(company -> !hasRoleIn(estate, peopleOf(company, people), roles))
                                .isPresent()))
                .toList();
        return new OrganisationOverview(
                all.all().stream()
                        .map(each -> row(each, all, estates, peopleOf(each, people)))
                        .toList(),
                estates);
    }

    private static Row row(
            Organisation organisation, Organisations all, List<EstateRow> estates, List<StaffMember> people) {
        boolean own = all.own().equals(Optional.of(organisation));
        return new Row(
                organisation,
                own,
                estates.stream()
                        .filter(estate -> estate.belongsTo(organisation) || (own && estate.community == null))
                        .map(estate -> estate.compound.name())
                        .toList(),
                people);
    }

    private static List<StaffMember> peopleOf(
            Organisation organisation, Map<Optional<Organisation>, List<StaffMember>> byEmployer) {
        return byEmployer.getOrDefault(Optional.of(organisation), List.of());
    }

    private static boolean hasRoleIn(Estate estate, List<StaffMember> people, RoleAssignments roles) {
        return people.stream().flatMap(member -> roles.of(member.id()).stream()).anyMatch(estate::isServedBy);
    }

    List<Organisation> ofKind(Organisation.Kind kind) {
        return organisations.stream()
                .map(Row::organisation)
                .filter(each -> each.kind() == kind)
                .toList();
    }
}
