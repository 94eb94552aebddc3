package org.bandeng.directory.importer;

import static org.bandeng.directory.importer.DirectoryQuestion.ABOVE;
import static org.bandeng.directory.importer.DirectoryQuestion.BUILDING_AND_UNIT;
import static org.bandeng.directory.importer.DirectoryQuestion.LEAVE_OUT;
import static org.bandeng.directory.importer.DirectoryQuestion.ONE_NAME;
import static org.bandeng.directory.importer.DirectoryQuestion.RANGE;
import static org.bandeng.directory.importer.DirectoryQuestion.UNIT_COUNT;
import static org.bandeng.directory.importer.DirectoryQuestion.UNIT_NUMBER;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.community.Place;
import org.bandeng.directory.NumberList;
import org.bandeng.directory.WrittenAddress;
import org.bandeng.directory.editor.KnownPlaces;
import org.bandeng.directory.editor.KnownPlaces.Node;
import org.bandeng.directory.importer.ColumnMapping.Dialect;
import org.bandeng.directory.importer.DirectoryMistake.Kind;
import org.bandeng.directory.importer.Findings.Options;
import org.bandeng.spreadsheet.Numbering;

/** Reads which places one row names, and adds the new ones to the known places. */
final class PlacePathReader {

    /** The limit of the page's form. */
    private static final int MAX_NAME_LENGTH = 100;

    /** No building has more. A longer list is a misreading. */
    private static final int MAX_UNITS = 30;

    private static final Pattern DASHED = Pattern.compile("([0-9]{1,3})-([0-9]{1,3})(号楼|[栋幢座#])?");
    private static final Pattern NO_COMPOUND = Pattern.compile("[0-9.]+|.*[。：:；].*");
    private static final Pattern NO_NUMBER =
            Pattern.compile("(?i)nan|inf|null|true|false|-?[0-9][0-9.,]*+(?:e[-+][0-9]+)?");
    private static final Pattern NO_UNITS = Pattern.compile("0|不分单元|[无没]有?单元|独栋|整栋");
    private static final Pattern COUNTED_UNITS = Pattern.compile("共?[0-9一二两三四五六七八九十]{1,2}个(?:单元)?");

    private final KnownPlaces known;
    private final DirectoryRow row;
    private final Supplier<Optional<String>> hint;
    private String compound;
    private String building;
    private String unit;
    private final String spot;
    private String unitCount;
    private boolean continued;

    /** A place with the kinds of its path. */
    record Named(Node node, List<Place.Kind> kinds) {}

    /** @param hint the compound that a title names */
    PlacePathReader(KnownPlaces known, DirectoryRow row, Supplier<Optional<String>> hint) {
        this.known = known;
        this.row = row;
        this.hint = hint;
        compound = row.cell(Field.COMPOUND);
        building = row.cell(Field.BUILDING);
        unit = row.cell(Field.UNIT);
        boolean shopNumber = row.cell(Field.SPOT).matches("[0-9]+")
                && row.table().headerOf(Field.SPOT).endsWith("号");
        spot = row.cell(Field.SPOT) + (shopNumber ? "号" : "");
        unitCount = row.cell(Field.UNIT_COUNT);
        if (row.is(Dialect.OFFICE)
                && (NO_UNITS.matcher(unit).matches()
                        || COUNTED_UNITS.matcher(unit).matches())) {
            unitCount = unit.contains("个") ? unit : unitCount;
            row.readAs(Field.UNIT, unit, unit.contains("个") ? "1单元…" : "");
            unit = "";
        } else if (row.table().mayCountUnits()
                && row.ask(
                                row.table().headerOf(Field.UNIT),
                                Kind.UNIT_OR_COUNT,
                                Options.of(UNIT_NUMBER, UNIT_NUMBER, UNIT_COUNT))
                        .equals(UNIT_COUNT)) {
            unitCount = unit;
            unit = "";
        }
    }

    /** Returns the places; empty if the row has an error, waits for an answer or is left out. */
    List<Named> read() {
        if (!row.is(Dialect.EXPORT) && !(splitAddresses() && fillBlanks())) {
            return List.of();
        }
        if (!isValid()) {
            return List.of();
        }
        Named estate = child(new Named(known.root(), List.of()), Place.Kind.COMPOUND, compound);
        List<Named> places = children(List.of(estate), Place.Kind.BUILDING, buildings(estate.node));
        if (!building.isEmpty() && row.is(Dialect.OFFICE)) {
            places.forEach(place -> checkPart(place.node.fullName()));
        }
        places = places.isEmpty() ? places : children(places, Place.Kind.UNIT, units(places.get(0).node));
        return children(places, Place.Kind.SPOT, List.of(spot));
    }

    private void checkPart(String fullName) {
        row.table()
                .parts()
                .add(row.number(), fullName)
                .ifPresent(clash -> row.mistake(
                        Field.BUILDING,
                        Kind.PARTS,
                        fullName,
                        DirectoryTable.excerpt(clash.first()),
                        DirectoryTable.excerpt(clash.second())));
    }

    /** Whether the row took its compound or building from the row above. */
    boolean isContinued() {
        return continued;
    }

    /** Returns the units that a column such as 单元数 gives a building. */
    List<Named> countedUnits(Named place) {
        String written = unitCount;
        if (written.isEmpty() || !unit.isEmpty() || !spot.isEmpty() || building.isEmpty()) {
            return List.of();
        }
        String count = Numbering.normalize(written).replaceAll("^共|(?:\\.0+)?个?(?:单元)?$", "");
        if (!count.matches("[0-9]{1,2}") || Integer.parseInt(count) > MAX_UNITS) {
            row.mistake(Field.UNIT_COUNT, Kind.UNIT_COUNT, written, String.valueOf(MAX_UNITS));
            return List.of();
        }
        return IntStream.rangeClosed(1, Integer.parseInt(count))
                .mapToObj(number -> child(place, Place.Kind.UNIT, Numbering.UNIT.spell(String.valueOf(number))))
                .toList();
    }

    private boolean splitAddresses() {
        String address = row.cell(Field.ADDRESS);
        if (!address.isEmpty() && !split(Field.ADDRESS, address)) {
            row.mistake(Field.ADDRESS, Kind.ADDRESS, DirectoryTable.excerpt(address));
            return false;
        }
        if (row.is(Dialect.OFFICE)
                && building.isEmpty()
                && known.root().child(compound).isEmpty()) {
            WrittenAddress.parse(compound)
                    .filter(parts -> !parts.compound().isEmpty())
                    .ifPresent(parts -> {
                        compound = "";
                        split(Field.COMPOUND, row.cell(Field.COMPOUND));
                    });
        }
        if (known.compound(compound).flatMap(place -> place.child(building)).isEmpty()) {
            split(Field.BUILDING, building);
        }
        WrittenAddress.parse(unit)
                .filter(parts -> !parts.unit().isEmpty())
                .filter(parts -> building.isEmpty()
                        || Numbering.BUILDING.key(building).equals(Numbering.BUILDING.key(parts.building())))
                .ifPresent(parts -> {
                    unit = "";
                    split(Field.UNIT, row.cell(Field.UNIT));
                });
        return true;
    }

    /** Takes 翠竹苑3号楼2单元 apart. What stands before the building and is not the compound stays in its name: 东区3号楼. */
    private boolean split(Field field, String text) {
        WrittenAddress parts = WrittenAddress.parse(text)
                .or(() -> field == Field.ADDRESS ? WrittenAddress.parseHouse(text) : Optional.empty())
                .orElse(null);
        if (parts == null || (parts.building().equals(text) && field == Field.BUILDING)) {
            return parts != null;
        }
        boolean implied = compound.isEmpty() && row.above(Field.COMPOUND).isEmpty();
        compound = implied ? parts.compound() : compound;
        String outer = compound.isEmpty() ? row.above(Field.COMPOUND) : compound;
        boolean same = parts.compound().endsWith(outer) || parts.compound().endsWith(outer + "小区");
        String part = same ? "" : parts.compound().replaceFirst("^" + Pattern.quote(outer), "");
        building = part.isEmpty()
                ? parts.building()
                : part
                        + withWord(
                                parts.building(),
                                Numbering.BUILDING.wordOf(parts.building()).orElse("号楼"));
        unit = unit.isEmpty() ? parts.unit() : unit;
        row.readAs(
                field,
                text,
                Stream.of(implied ? compound : "", building, parts.unit())
                        .filter(name -> !name.isEmpty())
                        .collect(Collectors.joining(" / ")));
        return true;
    }

    private boolean fillBlanks() {
        if ((compound + building + unit + spot).isEmpty()) {
            row.notice("", Notice.NOTHING_IN_ROW, "");
            return false;
        }
        if (building.isEmpty()
                && !unit.isEmpty()
                && !row.startsCompound()
                && !row.above(Field.BUILDING).isEmpty()) {
            if (!continues(Field.BUILDING)) {
                return false;
            }
            building = row.above(Field.BUILDING);
            split(Field.BUILDING, building);
        }
        if (compound.isEmpty() && !row.above(Field.COMPOUND).isEmpty()) {
            compound = continues(Field.COMPOUND) ? row.above(Field.COMPOUND) : "";
        } else if (compound.isEmpty()) {
            List<String> names = known.compounds().stream().map(Node::name).toList();
            compound = row.ask(
                    "", Kind.WHICH_COMPOUND, new Options(names, hint.get().orElse(""), true), row.section());
        }
        return !compound.isEmpty();
    }

    private boolean continues(Field field) {
        continued = row.askIfAbove(field, ABOVE, LEAVE_OUT).equals(ABOVE);
        return continued;
    }

    private boolean isValid() {
        String longest = Stream.of(compound, building, unit, spot)
                .max(Comparator.comparingInt(String::length))
                .orElseThrow();
        if (longest.length() > MAX_NAME_LENGTH) {
            row.mistake("", Kind.TOO_LONG, DirectoryTable.excerpt(longest), String.valueOf(MAX_NAME_LENGTH));
        } else if (compound.isEmpty()) {
            row.mistake(Field.COMPOUND, Kind.NO_COMPOUND);
        } else if (!unit.isEmpty() && building.isEmpty()) {
            row.mistake(Field.UNIT, Kind.NO_BUILDING, unit);
        } else if (row.is(Dialect.OFFICE) && NO_COMPOUND.matcher(compound).matches() && !known.has(compound)) {
            row.mistake(Field.COMPOUND, Kind.NO_NAME_OF_PLACE, DirectoryTable.excerpt(compound));
        } else {
            return !row.is(Dialect.OFFICE)
                    || (isNumberOrName(Field.BUILDING, building, Numbering.BUILDING)
                            && isNumberOrName(Field.UNIT, unit, Numbering.UNIT));
        }
        return false;
    }

    private boolean isNumberOrName(Field field, String written, Numbering numbering) {
        if (NO_NUMBER.matcher(written).matches()
                && NumberList.of(written, numbering).isEmpty()) {
            row.mistake(field, Kind.NO_NUMBER, written);
            return false;
        }
        return true;
    }

    /** 1-3 can be three buildings, unit 3 of building 1, or the name on a sign. */
    private List<String> buildings(Node estate) {
        if (row.is(Dialect.EXPORT)
                || estate.child(Place.Kind.BUILDING, building).isPresent()) {
            return List.of(building);
        }
        List<String> listed = NumberList.of(building, Numbering.BUILDING);
        Matcher dashed = DASHED.matcher(Numbering.normalize(building));
        if (!dashed.matches()) {
            return several(Field.BUILDING, building, listed);
        }
        Options options = Options.of(row.is(Dialect.OWN) ? ONE_NAME : "", RANGE, BUILDING_AND_UNIT, ONE_NAME);
        String answer = row.ask(row.table().headerOf(Field.BUILDING), Kind.DASH, options);
        if (answer.equals(BUILDING_AND_UNIT) && unit.isEmpty()) {
            unit = dashed.group(2);
            return List.of(dashed.group(1));
        }
        return answer.isEmpty()
                ? List.of()
                : several(Field.BUILDING, building, answer.equals(RANGE) ? listed : List.of());
    }

    private List<String> units(Node firstBuilding) {
        List<String> listed =
                row.is(Dialect.EXPORT) || firstBuilding.child(unit).isPresent()
                        ? List.of()
                        : NumberList.of(unit, Numbering.UNIT);
        String buildingName = firstBuilding.hasFormerNames() ? building : firstBuilding.name();
        String ofBuilding = Numbering.BUILDING.numberOf(buildingName).orElse("") + "-";
        String plain = Numbering.normalize(unit);
        // In building 3, the unit 3-2 repeats the building's number. In building 1, 1-4 may also be a range.
        if (!row.is(Dialect.EXPORT) && plain.startsWith(ofBuilding) && plain.matches("[0-9]+-[0-9]+")) {
            Options options = Options.of("", RANGE, BUILDING_AND_UNIT);
            String answer = row.ask(row.table().headerOf(Field.UNIT), Kind.DASH, options);
            if (!answer.equals(RANGE)) {
                return answer.isEmpty() ? List.of() : List.of(plain.substring(ofBuilding.length()));
            }
        }
        if (listed.size() > MAX_UNITS) {
            row.mistake(Field.UNIT, Kind.UNIT_COUNT, unit, String.valueOf(MAX_UNITS));
            return List.of();
        }
        return several(Field.UNIT, unit, listed);
    }

    private List<String> several(Field field, String written, List<String> listed) {
        if (listed.size() < 2) {
            return List.of(written);
        }
        row.readAs(field, written, String.join("、", listed));
        String word = written.replaceFirst("^.*?([栋幢座]?)$", "$1");
        return listed.stream()
                .map(number -> number + (word.length() == 1 ? word : ""))
                .toList();
    }

    private List<Named> children(List<Named> parents, Place.Kind kind, List<String> names) {
        return parents.stream()
                .flatMap(parent -> names.stream().map(name -> name.isEmpty() ? parent : child(parent, kind, name)))
                .toList();
    }

    private Named child(Named parent, Place.Kind kind, String written) {
        boolean numbered = kind == Place.Kind.BUILDING || kind == Place.Kind.UNIT;
        Node node = (numbered || !row.is(Dialect.EXPORT)
                        ? parent.node.child(kind, written)
                        : parent.node.child(written))
                .orElseGet(() -> known.add(parent.node, kind, nameOfNew(parent.node, kind, written)));
        row.readAs(Field.valueOf(kind.name()), written, node.name());
        return new Named(
                node, Stream.concat(parent.kinds.stream(), Stream.of(kind)).toList());
    }

    /** The own formats keep their spelling. A bare number always gets a word, or building 7, unit 2 would read 72. */
    private String nameOfNew(Node parent, Place.Kind kind, String written) {
        String plain = row.is(Dialect.EXPORT) ? written : PersonNames.withoutPadding(written);
        boolean kept = !row.is(Dialect.OFFICE);
        if (!kept && isOdd(kind, plain)) {
            row.notice(
                    row.table().headerOf(Field.valueOf(kind.name())), Notice.ODD_NAME, DirectoryTable.excerpt(plain));
        }
        return switch (kind) {
            case BUILDING ->
                kept && Numbering.BUILDING.wordOf(plain).isPresent() ? plain : withWord(plain, wordFor(parent, plain));
            case UNIT -> kept && Numbering.UNIT.wordOf(plain).isPresent() ? plain : Numbering.UNIT.spell(plain);
            default -> plain;
        };
    }

    /** Whether a name may be a remark: a building or unit without a number, or an unusual compound with nothing in it. */
    private boolean isOdd(Place.Kind kind, String name) {
        return switch (kind) {
            case COMPOUND -> (building + spot).isEmpty() && !new CompoundHints(known).isCompound(name);
            case BUILDING -> Numbering.BUILDING.numberOf(name).isEmpty();
            case UNIT -> Numbering.UNIT.numberOf(name).isEmpty();
            case SPOT -> false;
        };
    }

    /** A compound keeps the word of its first building. Lettered buildings keep their own: A座. */
    private static String wordFor(Node compound, String written) {
        Optional<String> own = Numbering.BUILDING.wordOf(written).filter(word -> !word.equals("楼"));
        boolean lettered = Numbering.BUILDING.numberOf(written).orElse("").matches("[A-Z].*");
        if (lettered || compound.buildingWord().isEmpty()) {
            return own.orElse(lettered ? "栋" : "号楼");
        }
        return compound.buildingWord();
    }

    private static String withWord(String building, String word) {
        return Numbering.BUILDING
                .numberOf(building)
                .map(number -> number + word)
                .orElse(building);
    }
}
