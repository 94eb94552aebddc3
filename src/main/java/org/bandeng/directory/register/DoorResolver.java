package org.bandeng.directory.register;

import static org.bandeng.directory.register.RowMistakeException.require;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceId;
import org.bandeng.community.household.FlatAddress;
import org.bandeng.directory.editor.KnownPlaces;
import org.bandeng.directory.editor.PlacePath;
import org.bandeng.directory.register.Findings.Kind;
import org.bandeng.spreadsheet.Numbering;

/** Gives each door of a file one path: with the directory's names where the places exist, else with the file's first spelling. */
final class DoorResolver {

    private static final int MAX_NAME_LENGTH = 30;

    /** A name with more digits is a number in the wrong column. */
    private static final int MAX_DIGITS = 5;

    /** A list or a range of buildings is no building. */
    private static final Pattern SEVERAL = Pattern.compile("[、,，;；/~至]|[0-9]-[0-9]");

    private final KnownPlaces lookup;
    private final List<Place> compounds;
    private final Map<List<String>, PlacePath> resolved = new HashMap<>();
    private final Map<String, String> compoundsByAddress = new HashMap<>();
    private final Map<String, String> newNames = new HashMap<>();
    private final Map<String, Boolean> hasUnits = new HashMap<>();

    /** @param doorsWithFlats those that have flats already */
    DoorResolver(KnownPlaces lookup, Set<PlaceId> doorsWithFlats) {
        this.lookup = lookup;
        this.compounds = lookup.directory().ofKind(Place.Kind.COMPOUND);
        for (Place building : lookup.directory().ofKind(Place.Kind.BUILDING)) {
            boolean units = !FlatAddress.isDoor(building, lookup.directory());
            if (units || doorsWithFlats.contains(building.id())) {
                hasUnits.put(building.fullName(), units);
            }
        }
    }

    /** Finds the compound with the longest name in a text, such as a title or a postal address. */
    Optional<String> compoundIn(String text) {
        return compoundsWith(name -> Numbering.normalize(text).contains(name));
    }

    private Optional<String> compoundsWith(Predicate<String> fits) {
        return compounds.stream()
                .flatMap(compound ->
                        Stream.concat(lookup.directory().fullNamesOf(compound).stream(), compound.aliases().stream()))
                .filter(name -> fits.test(Numbering.normalize(name)))
                .max(Comparator.comparingInt(String::length));
    }

    Optional<String> onlyCompound() {

        return compounds.size() == 1 ? Optional.of(compounds.get(0).name()) : Optional.empty();
    }

    /** @throws RowMistakeException if the names cannot be those of a door */
    PlacePath resolve(String compound, String building, String unit) {
        return resolved.computeIfAbsent(List.of(compound, building, unit), key -> {
            String own = compoundsByAddress.computeIfAbsent(compound, this::withoutStreet);
            PlacePath outer = step(step(PlacePath.of(), Place.Kind.COMPOUND, own), Place.Kind.BUILDING, building);
            PlacePath door = unit.isEmpty() ? outer : step(outer, Place.Kind.UNIT, unit);
            boolean units = hasUnits.computeIfAbsent(outer.fullName(), name -> !unit.isEmpty());
            require(units != unit.isEmpty(), Kind.NO_UNIT, outer.fullName());
            return door;
        });
    }

    /** A postal address ends with the compound, after the number in the street. */
    private String withoutStreet(String compound) {
        return lookup.find(PlacePath.of(compound)).isPresent()
                ? compound
                : compoundsWith(name -> Numbering.compoundKey(compound)
                                .matches(".*[号路街道区]" + Pattern.quote(Numbering.compoundKey(name))))
                        .orElse(compound);
    }

    private PlacePath step(PlacePath outer, Place.Kind kind, String written) {
        Optional<Place> known = lookup.find(append(outer, written));
        require(known.filter(lookup.directory()::isRetired).isEmpty(), Kind.RETIRED, outer.fullName() + written);
        return append(
                outer,
                known.map(Place::name)
                        .orElseGet(() -> newNames.computeIfAbsent(
                                outer.names() + kind.key(written), key -> newName(kind, written))));
    }

    private static String newName(Place.Kind kind, String written) {
        require(
                written.length() <= MAX_NAME_LENGTH
                        && written.chars().filter(Character::isDigit).count() <= MAX_DIGITS
                        && !SEVERAL.matcher(written).find()
                        && (kind == Place.Kind.COMPOUND
                                || Numbering.BUILDING.numberOf(written).isPresent()
                                || written.codePoints().anyMatch(Character::isIdeographic)),
                Kind.UNCLEAR_ADDRESS,
                written);
        return kind == Place.Kind.UNIT ? Numbering.UNIT.spell(written) : kind.withWord(written);
    }

    private static PlacePath append(PlacePath outer, String name) {
        return new PlacePath(
                Stream.concat(outer.names().stream(), Stream.of(name)).toList());
    }
}
