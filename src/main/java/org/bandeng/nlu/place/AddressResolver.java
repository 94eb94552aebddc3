package org.bandeng.nlu.place;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.chinese.TextPattern;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.nlu.ChineseNumbers;
import org.jspecify.annotations.Nullable;

/** Looks up the one address of a {@linkplain PlaceText normalized text} in the directory. */
final class AddressResolver {

    /** A bare number, as an answer to 几单元. */
    private static final TextPattern BARE =
            TextPattern.compile("\\s*第?([0-9]{1,2}|[一二两三四五六七八九十]{1,3})\\s*(?:个|号|单元|门)?\\s*");

    private static final TextPattern UNKNOWN_PHASE =
            TextPattern.compile("(?<![这那每上下首分几第0-9])[0-9]期(?=[0-9]{1,3}(?:号|栋|幢|#))|(?<=\u0000)[0-9]期");

    /** Marks a home address. If the message also names a street, the problem is in that street. */
    private static final TextPattern HOME = TextPattern.compile("我家?(?:是|在|住)|家住|住在");

    /** A street number that stands for a whole compound: 14号院 in 14号院3号楼. */
    private static final TextPattern YARD = TextPattern.compile(
            "(?<![0-9])[0-9]{1,4}号院(?=[的, ]*(?:[0-9a-z]{1,3}(?:号楼|[栋幢座#-])|[0-9]{1,3}[号楼][0-9]{1,2}单元))");

    private final PlaceDirectory directory;
    private final PlaceNames names;

    AddressResolver(PlaceDirectory directory, PlaceNames names) {
        this.directory = directory;
        this.names = names;
    }

    PlaceReading resolve(String text, @Nullable Place within) {
        List<PlaceNames.NameMatch> named = names.findAll(text).stream()
                .filter(each -> !isFloorOfUnit(each, text))
                .toList();
        String unnamed = blankOut(named, text);
        Matcher yard = YARD.matcher(unnamed);
        boolean inYard = yard.find() && !names.hasYards(Place.Kind.BUILDING);
        String rest = inYard ? yard.replaceAll(" ") : unnamed;
        // The street before a yard is only the compound's postal address.
        List<Place> compounds = named(named, true).stream()
                .filter(each -> !inYard || !names.hasNoBuildings(each))
                .toList();
        PlaceParts parts = NoiseSource.locate(PlaceParts.parse(rest), rest);
        boolean otherYard = inYard && compounds.isEmpty() && names.hasYards(Place.Kind.COMPOUND);
        if (otherYard || namesUnknownPlace(text, named, rest)) {
            return reading(List.of(), parts, true);
        }
        List<Place> spots = named(named, false);
        if (!spots.isEmpty()) {
            return reading(spots(spots, compounds, parts, within), parts, true);
        }
        List<Place> garages = spots(names.garages().withBay(parts.bay(), rest), compounds, parts, within);
        if (!garages.isEmpty()) {
            return reading(garages, parts, true);
        }
        if (!parts.lacksBuildingAndUnit()) {
            PlaceReading found = resolveNumbered(rest, parts, compounds, within);
            // The directory may lack the garage under a building: 6号楼地库B12.
            return Garages.isMentionedIn(rest)
                    ? new PlaceReading(found.places(), found.floor(), found.room(), parts.bay(), true)
                    : found;
        }
        Matcher bare = BARE.matcher(text);
        if (within != null && within.kind() == Place.Kind.BUILDING && bare.matches()) {
            return reading(names.units(within, ChineseNumbers.digits(bare.group(1))), parts, true);
        }
        return reading(compounds, parts, !compounds.isEmpty());
    }

    /** A garage may be called 负一层, but 5号楼2单元负一层 is the basement of that unit. */
    private boolean isFloorOfUnit(PlaceNames.NameMatch name, String text) {
        if (!PlaceParts.isOnlyFloor(text.substring(name.from(), name.to())) || Garages.isMentionedIn(text)) {
            return false;
        }
        PlaceParts before = PlaceParts.parse(text.substring(0, name.from()));
        List<Place> buildings = names.buildings(before.building());
        return !before.unit().isEmpty()
                && PlaceParts.parse(text).bay().isEmpty()
                && !buildings.isEmpty()
                && inCompounds(name.places(), buildings).isEmpty();
    }

    private boolean namesUnknownPlace(String text, List<PlaceNames.NameMatch> named, String rest) {
        List<PlaceNames.NameMatch> distinctive =
                named.stream().filter(AddressResolver::isDistinctive).toList();
        return (UNKNOWN_PHASE.occursIn(rest) && names.hasPhases())
                || UnknownPlaces.isMentionedIn(blankOut(distinctive, text), firstSpot(named, text));
    }

    private static int firstSpot(List<PlaceNames.NameMatch> named, String text) {
        return named.stream()
                .filter(each -> each.places().get(0).kind() == Place.Kind.SPOT)
                .mapToInt(PlaceNames.NameMatch::from)
                .findFirst()
                .orElse(text.length());
    }

    /** Whether the name is distinctive. A two-character name such as 广场 also ends many other names. */
    private static boolean isDistinctive(PlaceNames.NameMatch named) {
        return named.length() > 2 || named.places().get(0).kind() == Place.Kind.COMPOUND;
    }

    private static String blankOut(List<PlaceNames.NameMatch> named, String text) {
        StringBuilder rest = new StringBuilder(text);
        named.forEach(each -> rest.replace(each.from(), each.to(), "\u0000".repeat(each.length())));
        return rest.toString();
    }

    /** Returns either the compounds or the other named places in the text. A full name takes precedence over partial names. */
    private static List<Place> named(List<PlaceNames.NameMatch> named, boolean compounds) {
        List<PlaceNames.NameMatch> ofKind = named.stream()
                .filter(each -> (each.places().get(0).kind() == Place.Kind.COMPOUND) == compounds)
                .toList();
        boolean full = ofKind.stream().anyMatch(each -> !each.base());
        Stream<PlaceNames.NameMatch> kept = ofKind.stream().filter(each -> !full || !each.base());
        return compounds
                ? kept.flatMap(each -> each.places().stream()).distinct().toList()
                // The first spot is the location; later ones are only seen from there.
                : kept.limit(1).flatMap(each -> each.places().stream()).toList();
    }

    private List<Place> spots(List<Place> spots, List<Place> compounds, PlaceParts parts, @Nullable Place within) {
        if (!compounds.isEmpty()) {
            List<Place> there = inCompounds(spots, compounds);
            // A spot in another compound may be far from the home address in the message: 我家在阳光花园3栋，和平路上….
            return there.isEmpty() && spots.size() == 1 && !parts.building().isEmpty() ? spots : there;
        }
        Set<Place> beside = parts.building().isEmpty()
                ? Set.of()
                : names.buildings(parts.building()).stream()
                        .map(directory::compoundOf)
                        .collect(Collectors.toSet());
        List<Place> own =
                parts.building().isEmpty() ? List.of() : inCompounds(spots, names.buildings(parts.building()));
        List<Place> near = own.isEmpty() ? inCompounds(spots, List.copyOf(beside)) : own;
        return preferring(near.isEmpty() ? spots : near, within);
    }

    private List<Place> inCompounds(List<Place> places, List<Place> compounds) {
        return places.stream()
                .filter(place -> compounds.stream().anyMatch(compound -> directory.isWithin(place, compound)))
                .toList();
    }

    /** Keeps the places in the context's compound, or all if none is in it. */
    private List<Place> preferring(List<Place> places, @Nullable Place within) {
        if (within == null) {
            return places;
        }
        List<Place> near = inCompounds(places, List.of(directory.compoundOf(within)));
        return near.isEmpty() ? places : near;
    }

    private PlaceReading resolveNumbered(String text, PlaceParts parts, List<Place> compounds, @Nullable Place within) {
        if (parts.building().isEmpty()) {
            List<Place> units = unitsOf(building(within), parts.unit());
            return (units.isEmpty() || !compounds.isEmpty()) && PlaceParts.hasNumberAndRoom(text)
                    ? resolveNumbered(text, parts.withUnitAsBuilding(), compounds, within)
                    : reading(units, parts, true);
        }
        List<Place> streets =
                compounds.stream().filter(each -> names.hasNoBuildings(each)).toList();
        if (!streets.isEmpty() && streets.size() < compounds.size() && HOME.occursIn(text)) {
            return reading(streets, parts, true);
        }
        List<Place> all = names.buildings(parts.building());
        List<Place> buildings = compounds.isEmpty() ? all : inCompounds(all, compounds);
        if (!parts.unit().isEmpty()) {
            buildings = buildings.stream()
                    .filter(each -> !names.units(each, parts.unit()).isEmpty())
                    .toList();
        }
        List<Place> meant = compounds.isEmpty() ? inCompoundOf(within, buildings) : buildings;
        List<Place> places = parts.unit().isEmpty() ? meant : unitsOf(meant, parts.unit());
        return reading(places, parts, true);
    }

    /** Prefers buildings in the context's compound. If it has no 19栋, those of other compounds remain. */
    private List<Place> inCompoundOf(@Nullable Place within, List<Place> buildings) {
        return within == null ? buildings : preferring(buildings, within);
    }

    /** Returns the building of the context place, if any. */
    private List<Place> building(@Nullable Place within) {
        if (within == null) {
            return List.of();
        }
        return switch (within.kind()) {
            case BUILDING -> List.of(within);
            case UNIT ->
                Optional.ofNullable(within.parent()).flatMap(directory::place).stream()
                        .toList();
            case COMPOUND, SPOT -> List.of();
        };
    }

    private List<Place> unitsOf(List<Place> buildings, String number) {
        return buildings.stream()
                .flatMap(each -> names.units(each, number).stream())
                .toList();
    }

    private static PlaceReading reading(List<Place> places, PlaceParts parts, boolean named) {
        return new PlaceReading(
                places.stream().sorted(Comparator.comparing(Place::fullName)).toList(),
                parts.floor(),
                parts.room(),
                places.stream().anyMatch(place -> place.kind() == Place.Kind.SPOT) ? parts.bay() : "",
                named);
    }
}
