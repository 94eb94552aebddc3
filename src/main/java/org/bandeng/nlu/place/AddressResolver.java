package org.bandeng.nlu.place;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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

    private static final Pattern BEFORE_ASIDE = Pattern.compile("(?<=[^老]人家|^人家|不像)");
    private static final Pattern AFTER_ASIDE = Pattern.compile("上班|比[^较]|的?(?:对面|旁边|隔壁|[前后]面)的?那?个?小区");

    private final PlaceDirectory directory;
    private final PlaceNames names;
    private final EstateResolver estates;

    AddressResolver(PlaceDirectory directory, PlaceNames names) {
        this.directory = directory;
        this.names = names;
        this.estates = new EstateResolver(directory);
    }

    PlaceReading resolve(String text, @Nullable Place within) {
        List<PlaceNames.NameMatch> named = names.findAll(text).stream()
                .filter(each -> !isFloorOfUnit(each, text) && !isAside(each, text))
                .toList();
        List<PlaceNames.NameMatch> full = named.stream()
                .filter(each -> !each.base() && directory.estates().containsAll(each.places()))
                .toList();
        boolean twoEstates =
                full.stream().map(PlaceNames.NameMatch::places).distinct().count() > 1;
        if (twoEstates
                && HOME.occursIn(text.substring(0, full.get(0).from()))
                && !full.get(0).places().equals(full.get(1).places())) {
            // The writer lives in the first, and reports the second.
            return resolve(text.substring(full.get(1).from()), null);
        }
        // The writer's own estate does not choose between two that are both named in full.
        return resolve(text, named, twoEstates ? null : within);
    }

    /** An estate that is named for comparison or as a landmark is not the place: 人家金水湾的灯都是好的. */
    private boolean isAside(PlaceNames.NameMatch name, String text) {
        return name.isCompound()
                && directory.hasSeveralEstates()
                && (PlaceNames.startsAt(AFTER_ASIDE, text, name.to())
                        || (PlaceNames.startsAt(BEFORE_ASIDE, text, name.from())
                                && !text.substring(name.to()).matches("[0-9a-z].*")));
    }

    private PlaceReading resolve(String text, List<PlaceNames.NameMatch> named, @Nullable Place near) {
        String unnamed = blankOut(named, text);
        Matcher yard = YARD.matcher(unnamed);
        boolean inYard = yard.find() && !names.hasYards(Place.Kind.BUILDING);
        String rest = inYard ? yard.replaceAll(" ") : unnamed;
        // The street before a yard is only the compound's postal address.
        List<Place> compounds = compoundsIn(named).stream()
                .filter(each -> !inYard || !names.hasNoBuildings(each))
                .toList();
        PlaceParts parts = NoiseSource.locate(PlaceParts.parse(rest), rest);
        boolean otherYard = inYard && compounds.isEmpty() && names.hasYards(Place.Kind.COMPOUND);
        boolean unknown = otherYard || namesUnknownPlace(text, named, rest);

        PlaceReading found =
                unknown ? reading(List.of(), parts, true) : lookUp(text, rest, named, compounds, parts, near);
        String estate = compounds.isEmpty() ? unknownEstate(found, rest, parts) : wordsOf(named, text, true);
        return found.withEstates(estates.preferring(compounds, near))
                .withWritten(new PlaceReading.Written(estate, inside(found, wordsOf(named, text, false), parts, rest)));
    }

    private PlaceReading lookUp(
            String text,
            String rest,
            List<PlaceNames.NameMatch> named,
            List<Place> compounds,
            PlaceParts parts,
            @Nullable Place within) {
        List<Place> spots = spotsIn(named);
        List<Place> listed = spots.isEmpty() ? names.garages().withBay(parts.bay(), rest) : spots;
        boolean unlisted = estates.isUnlisted(listed, compounds, within);
        List<Place> there = unlisted ? listed : spots(listed, compounds, parts, within);
        // Where the estate's list lacks the spot, a building beside it says more.
        if ((!spots.isEmpty() || !there.isEmpty())
                && !(unlisted && !parts.building().isEmpty())) {
            return reading(there, parts, true);
        }
        if (!parts.lacksBuildingAndUnit()) {
            PlaceReading found = resolveNumbered(rest, parts, compounds, within);
            // The directory may lack the garage under a building: 6号楼地库B12.
            return Garages.isMentionedIn(unlisted ? text : rest) ? found.withBay(parts.bay()) : found;
        }
        Matcher bare = BARE.matcher(text);
        if (within != null && within.kind() == Place.Kind.BUILDING && bare.matches()) {
            return reading(names.units(within, ChineseNumbers.digits(bare.group(1))), parts, true);
        }
        return reading(estates.preferring(compounds, within), parts, !compounds.isEmpty());
    }

    private String unknownEstate(PlaceReading found, String rest, PlaceParts parts) {
        return found.named() && found.places().isEmpty()
                ? UnknownPlaces.estateIn(rest, names.buildings(parts.building()).isEmpty())
                : "";
    }

    /** Returns the names of all compounds, or else of the first other place, as the text has them. */
    private static String wordsOf(List<PlaceNames.NameMatch> named, String text, boolean compound) {
        return named.stream()
                .filter(each -> each.isCompound() == compound)
                .limit(compound ? named.size() : 1)
                .map(each -> text.substring(each.from(), each.to()).toUpperCase(Locale.ROOT))
                .distinct()
                .collect(Collectors.joining("、"));
    }

    /** Writes what lies inside the estate so that it can be read again in any other. */
    private String inside(PlaceReading found, String spot, PlaceParts parts, String text) {
        if (found.places().stream().anyMatch(place -> place.kind() == Place.Kind.COMPOUND)) {
            return "";
        }
        String dashed = parts.building() + "-" + parts.unit();
        if (!parts.building().isEmpty() && !parts.unit().isEmpty() && text.contains(dashed)) {
            // In another estate, 3-2 may be one building.
            return dashed + (found.room().isEmpty() ? "" : "-" + found.room());
        }
        String building = parts.building().isEmpty() ? "" : names.buildingName(parts.building());
        String door = Place.Kind.BUILDING.join(building, parts.unit().isEmpty() ? "" : parts.unit() + "单元");
        String garage = spot.isEmpty() && estates.isAnywhere(found.places())
                ? found.places().get(0).name()
                : spot;
        return door.isEmpty() && garage.isEmpty() ? "" : Place.Kind.BUILDING.join(door + garage, found.detail());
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
                && estates.inside(name.places(), buildings).isEmpty();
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

    /** A full name takes precedence over half names, and two halves narrow each other: 阳光花园 2期. */
    private static List<Place> compoundsIn(List<PlaceNames.NameMatch> named) {
        List<PlaceNames.NameMatch> compounds =
                named.stream().filter(PlaceNames.NameMatch::isCompound).toList();
        boolean full = compounds.stream().anyMatch(each -> !each.base());
        List<Place> all = compounds.stream()
                .filter(each -> !full || !each.base())
                .flatMap(each -> each.places().stream())
                .distinct()
                .toList();
        List<Place> shared = all.stream()
                .filter(place -> !full
                        && compounds.stream().allMatch(each -> each.places().contains(place)))
                .toList();
        return shared.isEmpty() ? all : shared;
    }

    /** The first spot is the location; later ones are only seen from there. */
    private static List<Place> spotsIn(List<PlaceNames.NameMatch> named) {
        return named.stream()
                .filter(each -> !each.isCompound())
                .findFirst()
                .map(PlaceNames.NameMatch::places)
                .orElse(List.of());
    }

    private List<Place> spots(List<Place> spots, List<Place> compounds, PlaceParts parts, @Nullable Place within) {
        if (!compounds.isEmpty()) {
            List<Place> there = estates.inside(spots, compounds);
            // A spot in another compound may be far from the home address in the message: 我家在阳光花园3栋，和平路上….
            return there.isEmpty() && spots.size() == 1 && !parts.building().isEmpty() ? spots : there;
        }
        Set<Place> beside = parts.building().isEmpty()
                ? Set.of()
                : names.buildings(parts.building()).stream()
                        .map(directory::compoundOf)
                        .collect(Collectors.toSet());
        List<Place> own =
                parts.building().isEmpty() ? List.of() : estates.inside(spots, names.buildings(parts.building()));
        List<Place> near = own.isEmpty() ? estates.inside(spots, List.copyOf(beside)) : own;
        return estates.preferring(near.isEmpty() ? spots : near, within);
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
        List<Place> buildings = compounds.isEmpty() ? all : estates.inside(all, compounds);
        List<Place> meant = estates.preferring(buildings, within);
        List<Place> places = parts.unit().isEmpty() ? meant : unitsOf(meant, parts.unit());
        return reading(places, parts, true);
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
