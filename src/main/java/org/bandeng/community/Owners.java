package org.bandeng.community;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bandeng.community.settings.Fact;
import org.bandeng.community.settings.Office;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the estates and organisations that can have their own answers, with the facts that they have entered. What the office
 * that runs the installation says is for everybody, so it is no owner of its own.
 */
public record Owners(PlaceDirectory directory, Organisations organisations, Map<Owner, Map<Fact, String>> facts) {

    /** Returns a snapshot without organisations and facts. */
    public static Owners of(PlaceDirectory directory) {
        return new Owners(directory, Organisations.NONE, Map.of());
    }

    /**
     * Returns whose answers hold at a place, the nearest first: its estate, the company, the community and everybody.
     *
     * @param place null if it is unknown
     */
    public List<Owner> at(@Nullable Place place) {
        if (place == null) {
            return List.of(Owner.EVERYBODY);
        }
        Place estate = directory.compoundOf(place);
        return Stream.of(
                        Stream.of(Owner.of(estate)), organisationsAt(estate).map(Owner::of), Stream.of(Owner.EVERYBODY))
                .flatMap(Function.identity())
                .toList();
    }

    /** Returns null if there is no such place. */
    public @Nullable Place placeWithId(@Nullable PlaceId id) {
        return Optional.ofNullable(id).flatMap(directory::place).orElse(null);
    }

    /** Returns an estate's company and then its community, as far as it has them. */
    public Stream<Organisation> organisationsAt(Place estate) {
        Optional<Organisation> own = organisations.own();
        return Stream.of(organisations.named(estate.office()), organisations.communityAt(estate, directory))
                .filter(found -> !found.equals(own))
                .flatMap(Optional::stream)
                .distinct();
    }

    /** Returns everybody, the organisations and then the estates. With one estate there is nothing to choose but everybody. */
    public List<Owner> all() {
        List<Place> estates = directory.hasSeveralEstates() ? directory.ofKind(Place.Kind.COMPOUND) : List.of();
        return Stream.of(
                        Stream.of(Owner.EVERYBODY),
                        estates.stream()
                                .flatMap(this::organisationsAt)
                                .distinct()
                                .sorted(Comparator.comparing(Organisation::kind))
                                .map(Owner::of),
                        estates.stream().map(Owner::of))
                .flatMap(Function.identity())
                .toList();
    }

    /**
     * Returns the owners for which an account with an area may write: those whose estates all lie in it. A company's people write only
     * for that company and its estates.
     */
    public List<Owner> within(Scope scope) {
        Scope.Firm firm = scope.firm();
        Predicate<Place> covered = estate ->
                scope.contains(estate.id()) && (firm == null || firm.managed().contains(estate.id()));
        return all().stream()
                .filter(owner ->
                        !owner.isEverybody() && estatesOf(owner).stream().allMatch(covered))
                .filter(owner -> firm == null
                        || owner.organisation() == null
                        || firm.id().equals(owner.organisation()))
                .toList();
    }

    /** Returns the estates and streets whose residents can get an owner's answers. */
    public List<Place> estatesOf(Owner owner) {
        return directory.ofKind(Place.Kind.COMPOUND).stream()
                .filter(estate -> at(estate).contains(owner))
                .toList();
    }

    /** Returns an owner's name; empty for everybody. */
    public String nameOf(Owner owner) {
        return owner.organisation() == null
                ? directory.nameOf(owner.estate())
                : organisations
                        .find(owner.organisation())
                        .map(Organisation::name)
                        .orElse("");
    }

    /** Finds the owner that a file names. An estate is also found by an alias, or by the name that it had before. */
    public Optional<Owner> named(String name) {
        List<Place> estates = directory.ofKind(Place.Kind.COMPOUND);
        return estates.stream()
                .filter(estate -> estate.name().equals(name))
                .findFirst()
                .map(Owner::of)
                .or(() -> organisations
                        .named(name)
                        .map(found ->
                                organisations.own().equals(Optional.of(found)) ? Owner.EVERYBODY : Owner.of(found)))
                .or(() -> estates.stream()
                        .filter(estate -> estate.aliases().contains(name)
                                || directory.formerNamesOf(estate).contains(name))
                        .findFirst()
                        .map(Owner::of));
    }

    /** Returns the company or community whose whole name stands in a text. */
    public Optional<Owner> organisationIn(String text) {
        return organisations.all().stream()
                .filter(each -> text.contains(each.name()))
                .sorted(Comparator.comparingInt(each -> -each.name().length()))
                .map(Owner::of)
                .filter(owner -> !estatesOf(owner).isEmpty())
                .findFirst();
    }

    /** Returns the office that an organisation is to its residents; empty for an estate and for everybody. */
    public Optional<Office> officeOf(Owner owner) {
        return organisationOf(owner)
                .map(found -> found.kind() == Organisation.Kind.COMPANY ? Office.PROPERTY : Office.COMMUNITY);
    }

    /** Returns what an estate or organisation has entered; empty if nothing. An organisation's record has its telephone and hours. */
    public String factOf(Owner owner, Fact fact) {
        Optional<Office> office = officeOf(owner).filter(own -> fact == own.phone() || fact == own.hours());
        return office.flatMap(any -> organisationOf(owner))
                .map(found -> fact.isPhone() ? found.phone() : found.hours())
                .orElseGet(() -> facts.getOrDefault(owner, Map.of()).getOrDefault(fact, ""));
    }

    private Optional<Organisation> organisationOf(Owner owner) {
        return Optional.ofNullable(owner.organisation()).flatMap(organisations::find);
    }
}
