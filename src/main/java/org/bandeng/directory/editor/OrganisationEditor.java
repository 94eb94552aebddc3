package org.bandeng.directory.editor;

import static org.bandeng.data.ValidationException.require;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Organisation;
import org.bandeng.community.Organisation.Kind;
import org.bandeng.community.OrganisationId;
import org.bandeng.community.OrganisationRepository;
import org.bandeng.community.OrganisationStore;
import org.bandeng.community.Organisations;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.ValidationException;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.stereotype.Service;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

/** Edits organisations, their estates and their people. A broken rule gives a {@link ValidationException} and changes nothing. */
@Service
@RequiredArgsConstructor
public class OrganisationEditor {

    private final OrganisationRepository organisations;
    private final PlaceRepository places;
    private final StaffRepository staff;
    private final OrganisationStore store;
    private final PlaceStore placeStore;
    private final TransactionalOperator transaction;

    /** What an administrator enters about an organisation. The telephone and the hours may be empty. */
    public record Details(String name, Kind kind, String phone, String hours) {

        Organisation of(OrganisationId id) {
            return new Organisation(id, name, kind, phone, hours, true);
        }
    }

    public Mono<Void> add(Details details) {
        return change((all, directory) -> {
            requireFreeName(details.name, null, all);
            return store.add(details.name, details.kind, details.phone, details.hours);
        });
    }

    /** Changes an organisation, which then counts as checked. */
    public Mono<Void> update(OrganisationId id, Details details) {
        return change((all, directory) -> {
            Organisation before = editable(id, all);
            requireFreeName(details.name, id, all);
            if (before.kind() == details.kind) {
                return store.update(details.of(id));
            }
            requireKindFitsPlaces(before, details.kind, all, directory);
            return store.update(details.of(id))
                    .then(requireNoAdministratorAt((firm, administrator) -> firm.equals(id)));
        });
    }

    private static void requireFreeName(String name, @Nullable OrganisationId self, Organisations all) {
        all.named(name).filter(other -> !other.id().equals(self)).ifPresent(other -> {
            throw new ValidationException(isOwn(other, all) ? "organisation-own" : "organisation-taken", "name");
        });
    }

    /** A community or a town may be a place's office too, so a wrong guess of the update can be corrected. */
    private static void requireKindFitsPlaces(
            Organisation organisation, Kind kind, Organisations all, PlaceDirectory directory) {
        boolean isCommunity = directory.places().stream()
                .anyMatch(place -> all.communityAt(place, directory).equals(Optional.of(organisation)));
        boolean isOffice =
                directory.places().stream().anyMatch(place -> place.office().equals(organisation.name()));
        require(!isCommunity || kind == Kind.COMMUNITY, "organisation-is-community", "kind");
        require(!isOffice || kind != Kind.CONTRACTOR, "organisation-is-office", "kind");
    }

    /** Accepts the kinds that the update has guessed. */
    public Mono<Void> confirmAll() {
        return change((all, directory) -> store.confirmAll());
    }

    /** Deletes an organisation to which nothing refers. */
    public Mono<Void> delete(OrganisationId id) {
        return change((all, directory) -> store.delete(editable(id, all).id())
                .onErrorReturn(DataIntegrityViolationException.class, false)
                .doOnNext(deleted -> require(deleted, "organisation-in-use", ""))
                .then());
    }

    /** Sets the employer of some colleagues. Null removes it. */
    public Mono<Void> setEmployer(Collection<StaffId> people, @Nullable OrganisationId employer) {
        return transaction.transactional(organisations
                .current()
                .flatMap(all -> store.setEmployer(
                        people, employer == null ? null : known(employer, all).id()))
                .then(requireNoAdministratorAtFirm(people)));
    }

    /** An administrator manages the accounts, so no employer could restrain them. Call it after a change, in its transaction. */
    public Mono<Void> requireNoAdministratorAtFirm(Collection<StaffId> people) {
        return requireNoAdministratorAt((firm, administrator) -> people.contains(administrator));
    }

    private Mono<Void> requireNoAdministratorAt(BiPredicate<OrganisationId, StaffId> changed) {
        return organisations
                .current()
                .flatMap(all -> staff.findActive()
                        .filter(member -> member.role() == StaffMember.Role.ADMIN)
                        .any(member -> all.firmOf(member.id())
                                .filter(firm -> changed.test(firm.id(), member.id()))
                                .isPresent())
                        .doOnNext(found -> require(!found, "admin-firm", ""))
                        .then());
    }

    /** Sets a compound's community. Null leaves it to the office that runs the installation. */
    public Mono<Void> setCommunity(PlaceId compound, @Nullable OrganisationId id) {
        return change((all, directory) -> {
            require(id == null || known(id, all).kind() == Kind.COMMUNITY, "not-a-community", "community");
            return store.setCommunity(estate(compound, directory).compound().id(), id);
        });
    }

    /** Gives a compound another company, or none for null. The old company's people lose their roles in it. */
    public Mono<Void> setCompany(PlaceId compound, @Nullable OrganisationId id) {
        return change((all, directory) -> {
            Estate estate = estate(compound, directory);
            Organisation next = id == null ? null : known(id, all);
            if (next != null && next.name().equals(estate.compound().office())) {
                return Mono.empty();
            }
            require(next == null || next.kind() == Kind.COMPANY, "not-a-company", "company");
            List<Organisation> former = estate.companies(all).stream()
                    .filter(company -> !company.equals(next))
                    .toList();
            return store.removeCompanies(compound, estate.ownGrids(), former)
                    .then(store.setOffice(compound, next == null ? null : next.name()));
        });
    }

    private static Estate estate(PlaceId compound, PlaceDirectory directory) {
        return Estate.allIn(directory).stream()
                .filter(each -> each.compound().id().equals(compound))
                .findFirst()
                .orElseThrow(() -> new ValidationException("changed", ""));
    }

    private static Organisation known(OrganisationId id, Organisations all) {
        return all.find(id).orElseThrow(() -> new ValidationException("changed", ""));
    }

    private static Organisation editable(OrganisationId id, Organisations all) {
        Organisation organisation = known(id, all);
        require(!isOwn(organisation, all), "organisation-own", "");
        return organisation;
    }

    private static boolean isOwn(Organisation organisation, Organisations all) {
        return all.own().equals(Optional.of(organisation));
    }

    /** The lock also announces the change, so the transaction reads past the cache. */
    private Mono<Void> change(BiFunction<Organisations, PlaceDirectory, Mono<Void>> change) {
        return transaction.transactional(placeStore
                .lock()
                .then(organisations.current())
                .flatMap(all -> places.directory().flatMap(directory -> change.apply(all, directory))));
    }
}
