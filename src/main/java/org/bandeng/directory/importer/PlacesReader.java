package org.bandeng.directory.importer;

import static org.bandeng.directory.importer.DirectoryQuestion.ONE_NAME;
import static org.bandeng.directory.importer.DirectoryQuestion.SEVERAL;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.community.DirectoryFile;
import org.bandeng.community.Grid;
import org.bandeng.community.Place;
import org.bandeng.community.Position;
import org.bandeng.directory.editor.KnownPlaces;
import org.bandeng.directory.editor.KnownPlaces.Node;
import org.bandeng.directory.importer.ColumnMapping.Dialect;
import org.bandeng.directory.importer.DirectoryMistake.Kind;
import org.bandeng.directory.importer.Findings.Options;
import org.bandeng.directory.importer.PlacePathReader.Named;
import org.bandeng.spreadsheet.CellText;
import org.bandeng.spreadsheet.Spreadsheets;

/**
 * Reads tables of places. The rows of one file that name the same place are joined, and a later file wins over an earlier
 * one. A column that a table lacks leaves the stored value as it is.
 */
final class PlacesReader {

    /** 3、4号楼之间 is one alias, so no separator counts before a number that follows a number. */
    private static final Pattern ALIAS_SEPARATOR = Pattern.compile(
            "[|｜\\n\\t]|(?<![0-9])[、,，;；/]|[、,，;；/](?![0-9])|(?<=\\p{IsHan}{2})[ 　]{1,9}(?=\\p{IsHan}{2})");

    private final KnownPlaces known;
    private final KnownOrganisations organisations;
    private final CompoundHints hints;
    private final GridReader grids;
    private final CompoundValues compounds;
    private final Map<List<String>, DirectoryFile.Row> stored = new HashMap<>();
    private final Map<Node, Stated> ofEarlierFiles = new LinkedHashMap<>();
    private final Map<Node, Stated> ofThisFile = new LinkedHashMap<>();

    /** What files say about a place. The values are written as in the export. */
    private record Stated(List<Place.Kind> kinds, Map<Field, String> values) {}

    PlacesReader(KnownPlaces known, KnownOrganisations organisations, List<DirectoryFile.Row> stored) {
        this.organisations = organisations;
        this.grids = new GridReader(known, stored);
        this.compounds = new CompoundValues(organisations, stored);
        this.known = known;
        this.hints = new CompoundHints(known);
        stored.forEach(row -> this.stored.put(row.path(), row));
    }

    /** Reads a table, and returns the places of each row. */
    Map<DirectoryRow, List<Node>> read(DirectoryTable table) {
        Map<DirectoryRow, List<Node>> placesByRow = new LinkedHashMap<>();
        Map<String, Optional<String>> hintByHeading = new HashMap<>();
        Set<List<String>> written = new HashSet<>();
        Set<DirectoryRow> continued = new HashSet<>();
        for (DirectoryRow row : table.rows(hints::isCompound)) {
            PlacePathReader path = new PlacePathReader(
                    known, row, () -> hintByHeading.computeIfAbsent(row.heading(), any -> hints.of(row)));
            List<Named> places = withoutRetired(row, path.read());
            List<String> cells =
                    Field.OF_PLACES.subList(0, 4).stream().map(row::cell).toList();
            boolean twice = row.is(Dialect.EXPORT) && !places.isEmpty() && !written.add(cells);
            if (twice) {
                row.mistake(Field.COMPOUND, Kind.PLACE_TWICE, String.join("", cells));
            }
            for (Named place : twice ? List.<Named>of() : places) {
                add(row, place, values(row, place.node(), path.isContinued()));
                List<Named> units = withoutRetired(row, path.countedUnits(place));
                units.forEach(unit -> add(row, unit, new EnumMap<>(Field.class)));
            }
            placesByRow.put(row, places.stream().map(Named::node).toList());
            if (path.isContinued()) {
                continued.add(row);
            }
            // Ranges let few rows name many places.
            if (Math.max(ofThisFile.size(), ofEarlierFiles.size()) > Spreadsheets.MAX_ROWS) {
                row.mistake("", Kind.TOO_MANY, String.valueOf(Spreadsheets.MAX_ROWS));
                break;
            }
        }
        grids.read(placesByRow, continued)
                .forEach((row, grid) -> placesByRow.getOrDefault(row, List.of()).stream()
                        .filter(ofThisFile::containsKey)
                        .forEach(place -> state(row, place, Field.GRID, grid)));
        completeCompounds(placesByRow);
        return placesByRow;
    }

    /** Gives each compound what the rows of its buildings say about it. */
    private void completeCompounds(Map<DirectoryRow, List<Node>> placesByRow) {
        Map<Node, Map<Node, CompoundValues.Part>> byCompound = new LinkedHashMap<>();
        placesByRow.forEach((row, places) -> places.forEach(place -> Optional.ofNullable(ofThisFile.get(place))
                .ifPresent(stated -> byCompound
                        .computeIfAbsent(place.compound(), any -> new LinkedHashMap<>())
                        .putIfAbsent(place, new CompoundValues.Part(row, place.path(), stated.kinds, stated.values)))));
        byCompound.forEach((compound, parts) -> compounds
                .takeFrom(List.copyOf(parts.values()))
                .forEach((field, value) -> {
                    ofThisFile
                            .computeIfAbsent(
                                    compound,
                                    any -> new Stated(List.of(Place.Kind.COMPOUND), new EnumMap<>(Field.class)))
                            .values
                            .put(field, value);
                    known.addAliases(compound, field == Field.ALIASES ? parts(value, "\\|") : List.of());
                }));
    }

    private static List<Named> withoutRetired(DirectoryRow row, List<Named> places) {
        List<Named> active = new ArrayList<>();
        for (Named place : places) {
            if (place.node().isRetired()) {
                row.notice("", Notice.RETIRED, place.node().fullName());
            } else {
                active.add(place);
            }
        }
        return active;
    }

    void endFile() {
        ofThisFile.forEach((node, stated) -> ofEarlierFiles.merge(node, stated, (earlier, later) -> {
            earlier.values.forEach(later.values::putIfAbsent);
            return later;
        }));
        ofThisFile.clear();
    }

    List<DirectoryFile.Row> rows() {
        List<DirectoryFile.Row> rows = new ArrayList<>();
        Map<Node, Stated> compoundsFirst = new LinkedHashMap<>();
        ofEarlierFiles.forEach((node, stated) -> {
            Optional.ofNullable(ofEarlierFiles.get(node.compound()))
                    .ifPresent(own -> compoundsFirst.put(node.compound(), own));
            compoundsFirst.put(node, stated);
        });
        compoundsFirst.forEach((node, stated) -> {
            Map<Field, String> values = storedValues(node);
            values.putAll(stated.values);
            values.remove(Field.OFFICE, CompoundValues.NO_COMPANY);
            rows.add(new DirectoryFile.Row(
                    node.path(),
                    stated.kinds,
                    parts(values.getOrDefault(Field.ALIASES, ""), "\\|"),
                    Position.parse(values.getOrDefault(Field.POSITION, "")).orElse(null),
                    parts(values.getOrDefault(Field.GRID, ""), Grid.SEPARATOR),
                    values.getOrDefault(Field.OFFICE, ""),
                    values.getOrDefault(Field.COMMUNITY, "")));
        });
        return rows;
    }

    private Map<Field, String> storedValues(Node node) {
        Map<Field, String> values = new EnumMap<>(Field.class);
        DirectoryFile.Row row = stored.get(node.path());
        List<String> cells = row == null ? List.of() : row.cells();
        for (int i = Field.OF_PLACES.indexOf(Field.ALIASES); i < cells.size(); i++) {
            values.put(Field.OF_PLACES.get(i), cells.get(i));
        }
        return values;
    }

    private void add(DirectoryRow row, Named place, Map<Field, String> values) {
        if (ofThisFile.putIfAbsent(place.node(), new Stated(place.kinds(), values)) != null) {
            row.notice("", Notice.REPEATED, place.node().fullName());
            values.forEach((field, value) -> state(row, place.node(), field, value));
        }
    }

    /** Joins a value with what earlier rows say about a place that was added. */
    private void state(DirectoryRow row, Node place, Field field, String value) {
        Objects.requireNonNull(ofThisFile.get(place)).values.merge(field, value, (first, next) -> {
            if (field == Field.ALIASES) {
                return String.join("|", new LinkedHashSet<>(parts(first + "|" + next, "\\|")));
            }
            if (!first.isEmpty() && !next.isEmpty() && !first.equals(next)) {
                // The rows of two places that were merged since may differ. The merge has settled that.
                if (place.hasFormerNames()) {
                    return storedValues(place).getOrDefault(field, first);
                }
                row.mistake(field, Kind.CONFLICT, place.fullName(), first, next);
            }
            return first.isEmpty() ? next : first;
        });
    }

    /** The export's format has always emptied the position if it lacks that column. */
    private Map<Field, String> values(DirectoryRow row, Node place, boolean continued) {
        ColumnMapping columns = row.table().mapping();
        Map<Field, String> values = new EnumMap<>(Field.class);
        if (columns.has(Field.ALIASES)) {
            List<String> aliases = ShopColumns.withAddress(row, place, aliases(row, place));
            known.addAliases(place, aliases);
            values.put(Field.ALIASES, String.join("|", aliases));
        }
        if (columns.has(Field.OFFICE)) {
            values.put(Field.OFFICE, office(row, continued));
        }
        if (row.is(Dialect.EXPORT) || columns.has(Field.POSITION, Field.LONGITUDE, Field.LATITUDE)) {
            values.put(Field.POSITION, position(row));
        }
        return values;
    }

    private String office(DirectoryRow row, boolean continued) {
        String written = continued && !KnownOrganisations.isNone(row.above(Field.OFFICE))
                ? row.continuedCell(Field.OFFICE)
                : row.cell(Field.OFFICE);
        if (KnownOrganisations.isNone(written)) {
            row.readAs(Field.OFFICE, written, "");
            return CompoundValues.NO_COMPANY;
        }
        String office = row.is(Dialect.EXPORT) ? written : CellText.oneLine(written);
        organisations.addOffice(office);
        return office;
    }

    private List<String> aliases(DirectoryRow row, Node place) {
        String written = row.cell(Field.ALIASES);
        List<String> literal = parts(written, "\\|");
        List<String> split = parts(written, ALIAS_SEPARATOR.pattern());
        if (split.equals(literal)
                || String.join("|", literal).equals(storedValues(place).get(Field.ALIASES))) {
            return literal;
        }
        Options options = Options.of(ONE_NAME, SEVERAL, ONE_NAME);
        if (row.is(Dialect.EXPORT)
                && row.ask(row.table().headerOf(Field.ALIASES), Kind.LIST, options, DirectoryTable.excerpt(written))
                        .equals(ONE_NAME)) {
            return literal;
        }
        row.readAs(Field.ALIASES, written, String.join("|", split));
        return split;
    }

    private static String position(DirectoryRow row) {
        boolean whole = !row.cell(Field.POSITION).isEmpty();
        String written =
                whole ? row.cell(Field.POSITION) : (row.cell(Field.LONGITUDE) + " " + row.cell(Field.LATITUDE)).strip();
        String plain = Normalizer.normalize(written, Normalizer.Form.NFKC)
                .replaceAll("[()°;、/\\s]", " ")
                .strip();
        if (!written.isEmpty() && Position.parse(plain).isEmpty()) {
            row.mistake(whole ? Field.POSITION : Field.LONGITUDE, Kind.POSITION, DirectoryTable.excerpt(written));
            return "";
        }
        return plain;
    }

    private static List<String> parts(String text, String separator) {
        return text.isEmpty()
                ? List.of()
                : Stream.of(text.split(separator, -1))
                        .map(String::strip)
                        .filter(part -> !part.isEmpty())
                        .toList();
    }
}
