package org.bandeng.community;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.Organisation.Kind;
import org.jspecify.annotations.Nullable;

/** A snapshot of the organisations, their compounds and their people. Only the office of the settings is read anew each time. */
public final class Organisations {
    /** No records, and no employers. */
    public static final Organisations NONE = new Organisations(
            List.of(), Map.of(), Map.of(), () -> new Own(null, CommunityProperties.DEFAULT_OFFICE, false));

    private final Map<OrganisationId, Organisation> byId = new LinkedHashMap<>();
    private final Map<String, Organisation> byName = new HashMap<>();
    private final Map<OrganisationId, BusinessCalendar> weeks = new HashMap<>();
    private final Map<PlaceId, OrganisationId> communities;
    private final Map<StaffId, OrganisationId> employers;
    private final Supplier<Own> own;

    /**
     * The office that runs the installation.
     *
     * @param id null if it has no record
     */
    public record Own(@Nullable OrganisationId id, String name, boolean isCompany) {}

    /**
     * Creates a snapshot.
     *
     * @param others all organisations but the own one
     * @param communities the community of each compound that has one
     */
    public Organisations(
            List<Organisation> others,
            Map<PlaceId, OrganisationId> communities,
            Map<StaffId, OrganisationId> employers,
            Supplier<Own> own) {
        others.forEach(each -> byId.put(each.id(), each));
        others.forEach(each -> byName.put(each.name(), each));
        others.forEach(each -> Organisation.weekOf(each.hours()).ifPresent(week -> weeks.put(each.id(), week)));
        this.communities = Map.copyOf(communities);
        this.employers = Map.copyOf(employers);
        this.own = own;
    }

    /** Returns the office that runs the installation. It has the tickets that no other organisation has. */
    public Optional<Organisation> own() {
        Own office = own.get();
        Kind kind = office.isCompany ? Kind.COMPANY : hasSeveralCommunities() ? Kind.TOWN : Kind.COMMUNITY;
        return Optional.ofNullable(office.id).map(id -> new Organisation(id, office.name, kind, "", "", true));
    }

    private boolean hasSeveralCommunities() {
        return communities.values().stream().distinct().limit(2).count() > 1;
    }

    /** Returns whether a company runs the installation. Then nobody stands above it, and nothing is kept from its people. */
    public boolean isRunByCompany() {
        return own.get().isCompany;
    }

    /** Returns all organisations, the own one first. A record with its name is the same organisation. */
    public List<Organisation> all() {
        String ownName = own.get().name;
        return Stream.concat(
                        own().stream(),
                        byId.values().stream().filter(each -> !each.name().equals(ownName)))
                .toList();
    }

    public Optional<Organisation> find(@Nullable OrganisationId id) {
        Organisation found = byId.get(id);
        return found != null
                ? named(found.name())
                : own().filter(office -> office.id().equals(id));
    }

    /** Finds the organisation that a file, a setting or a place names. */
    public Optional<Organisation> named(String name) {
        return name.equals(own.get().name) ? own() : Optional.ofNullable(byName.get(name));
    }

    /** Returns the company that manages a place; empty if there is none, or if it runs the installation. */
    public Optional<Organisation> companyAt(@Nullable Place place) {
        return Optional.ofNullable(place)
                .flatMap(known -> named(known.office()))
                .filter(this::isSeparateCompany);
    }

    /** Returns whether this is a property company with a community above it, from which some tickets are kept. */
    public boolean isSeparateCompany(Organisation organisation) {
        return organisation.kind() == Kind.COMPANY && !isRunByCompany();
    }

    /** Returns the community that is recorded for a place's compound. */
    public Optional<Organisation> communityAt(@Nullable Place place, PlaceDirectory directory) {
        return Optional.ofNullable(place)
                .map(known -> communities.get(directory.compoundOf(known).id()))
                .flatMap(this::find);
    }

    /** Returns an organisation's own week with the office's holidays; the office's calendar if it has entered no hours. */
    public BusinessCalendar calendarOf(@Nullable OrganisationId id, BusinessCalendar office) {
        BusinessCalendar own = weeks.get(id);
        if (own == null) {
            return office;
        }
        // A make-up workday has Monday's hours, which must not replace those of a day that is worked anyway.
        Set<LocalDate> workdays = office.workdays().stream()
                .filter(day -> own.hoursOn(day).isEmpty())
                .collect(Collectors.toSet());
        return new BusinessCalendar(own.week(), office.holidays(), workdays);
    }

    /** Returns the organisation above the communities; empty if it is not known. */
    public Optional<Organisation> town() {
        return all().stream().filter(each -> each.kind() == Kind.TOWN).findFirst();
    }

    /** Returns the compounds that an organisation manages, or whose community it is. */
    public List<Place> compoundsOf(Organisation organisation, PlaceDirectory directory) {
        return directory.ofKind(Place.Kind.COMPOUND).stream()
                .filter(compound -> Stream.of(named(compound.office()), communityAt(compound, directory))
                        .flatMap(Optional::stream)
                        .anyMatch(each -> each.id().equals(organisation.id())))
                .toList();
    }

    /** Returns whether this is a property company other than the office of the settings, whoever runs the installation. */
    public boolean isCompany(@Nullable OrganisationId id) {
        return find(id).filter(found -> found.kind() == Kind.COMPANY && byId.containsKey(found.id()))
                .isPresent();
    }

    Set<StaffId> peopleOf(OrganisationId employer) {
        return employers.entrySet().stream()
                .filter(each -> each.getValue().equals(employer))
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the employer as it is recorded, whatever the settings say. */
    Optional<Organisation> recordedEmployerOf(StaffId staff) {
        return Optional.ofNullable(employers.get(staff)).map(byId::get);
    }

    public Optional<Organisation> employerOf(@Nullable StaffId staff) {
        return Optional.ofNullable(staff).map(employers::get).flatMap(this::find);
    }

    /** Returns a colleague's employer if it is a firm, which does not read what residents tell the community. */
    public Optional<Organisation> firmOf(@Nullable StaffId staff) {
        return employerOf(staff)
                .filter(employer ->
                        (employer.kind() == Kind.COMPANY || employer.kind() == Kind.CONTRACTOR) && !isRunByCompany());
    }
}
