package org.bandeng.directory.importer;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.DirectoryFile;
import org.bandeng.community.Grid;
import org.bandeng.directory.editor.KnownPlaces;
import org.bandeng.directory.editor.KnownPlaces.Node;
import org.bandeng.directory.importer.ColumnMapping.Dialect;
import org.bandeng.directory.importer.DirectoryMistake.Kind;
import org.bandeng.directory.importer.Findings.Options;
import org.bandeng.spreadsheet.Numbering;

/** Reads the grids in tables of places. Compounds often each count theirs from 1, so such a grid is put under its compound's name. */
final class GridReader {

    private static final int MAX_LENGTH = 300;
    private static final Pattern BARE_NUMBER = Pattern.compile("[0-9]{1,3}|[一二三四五六七八九十]{1,3}");
    private static final Pattern NUMBERED = Pattern.compile("第?0{0,3}([0-9]{1,4})号?(微?网格)|(微?网格)0{0,3}([0-9]{1,4})号?");

    private final KnownPlaces known;

    /** The compounds of each grid that is only a number and has no branch. */
    private final Map<String, Set<String>> compoundsByNumber = new HashMap<>();

    GridReader(KnownPlaces known, List<DirectoryFile.Row> stored) {
        this.known = known;
        stored.forEach(row -> remember(compoundsByNumber, row.grid(), row.path().get(0)));
    }

    /** Returns the full names of the grids that a text can mean. One of the compound around a place comes first. */
    static List<String> find(KnownPlaces known, Optional<Node> place, String written) {
        return place.map(each -> known.grids(each.compound().name() + Grid.SEPARATOR + written))
                .filter(own -> !own.isEmpty())
                .orElseGet(() -> known.grids(written));
    }

    /** Gives a bare number its word. */
    static String nameOf(DirectoryRow row, Field field, String written) {
        if (row.is(Dialect.EXPORT) || !BARE_NUMBER.matcher(written).matches()) {
            return written;
        }
        String name = "第" + written + (field == Field.BRANCH ? "支部" : field == Field.GRID ? "网格" : "微网格");
        row.readAs(field, written, name);
        return name;
    }

    /**
     * Returns the full name of each row's grid. A table without such a column has none, but the export's format has always emptied them.
     *
     * @param continued the rows that took their place from the row above
     */
    Map<DirectoryRow, String> read(Map<DirectoryRow, List<Node>> placesByRow, Set<DirectoryRow> continued) {
        Map<DirectoryRow, List<String>> written = new LinkedHashMap<>();
        Map<String, Set<String>> inTable = new HashMap<>();
        placesByRow.forEach((row, places) -> {
            if (!places.isEmpty()
                    && (row.is(Dialect.EXPORT)
                            || row.table().mapping().has(Field.BRANCH, Field.GRID, Field.MICRO_GRID))) {
                List<String> names = names(row, continued.contains(row) ? row::continuedCell : row::cell);
                written.put(row, names);
                remember(inTable, names, places.get(0).compound().name());
            }
        });
        boolean shared = inTable.entrySet().stream().anyMatch(each -> isShared(each.getKey(), each.getValue()));
        Options options = Options.of(
                countsOn(inTable, written.keySet()) ? DirectoryQuestion.ONE_GRID : DirectoryQuestion.SEPARATE_GRIDS,
                DirectoryQuestion.SEPARATE_GRIDS,
                DirectoryQuestion.ONE_GRID);
        Map<DirectoryRow, String> grids = new LinkedHashMap<>();
        written.forEach((row, names) -> {
            Node compound = placesByRow.getOrDefault(row, List.of()).get(0).compound();
            boolean own = row.is(Dialect.OFFICE) && isOwn(row, compound, names, shared, options);
            List<String> path = own
                    ? Stream.concat(Stream.of(compound.name()), names.stream()).toList()
                    : names;
            grids.put(row, path.isEmpty() ? "" : fullName(row, compound, path));
            remember(
                    compoundsByNumber, List.of(grids.getOrDefault(row, "").split(Grid.SEPARATOR, -1)), compound.name());
        });
        return grids;
    }

    private static List<String> names(DirectoryRow row, Function<Field, String> cell) {
        String written = Stream.of(Field.BRANCH, Field.GRID, Field.MICRO_GRID)
                .map(field -> nameOf(row, field, cell.apply(field)))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.joining(Grid.SEPARATOR));
        List<String> names =
                Stream.of(written.split(Grid.SEPARATOR, -1)).map(String::strip).toList();
        boolean valid =
                names.size() <= Grid.Kind.values().length && !names.contains("") && written.length() <= MAX_LENGTH;
        if (!valid && !written.isEmpty()) {
            row.mistake(Field.GRID, Kind.GRID, DirectoryTable.excerpt(written));
        }
        return valid ? names : List.of();
    }

    private boolean isShared(String number, Set<String> compounds) {
        return compounds.size() > 1 || !compounds.containsAll(compoundsByNumber.getOrDefault(number, Set.of()));
    }

    /** Whether one community numbers its grids through its compounds, so that no number is in most of them. */
    private static boolean countsOn(Map<String, Set<String>> compoundsByNumber, Set<DirectoryRow> rows) {
        long compounds = compoundsByNumber.values().stream()
                .flatMap(Set::stream)
                .distinct()
                .count();
        return rows.stream()
                                .map(row -> row.cell(Field.COMMUNITY))
                                .filter(name -> !name.isEmpty())
                                .distinct()
                                .count()
                        < 2
                && compoundsByNumber.values().stream().allMatch(each -> 2L * each.size() <= compounds);
    }

    /** Whether a grid is to be put under the name of its compound, where it is not yet. */
    private boolean isOwn(DirectoryRow row, Node compound, List<String> names, boolean shared, Options options) {
        if (numberOf(names).isEmpty() || names.size() == Grid.Kind.values().length) {
            return false;
        }
        List<String> matches = find(known, Optional.of(compound), String.join(Grid.SEPARATOR, names));
        List<List<String>> paths = matches.stream()
                .map(match -> List.of(match.split(Grid.SEPARATOR, -1)))
                .toList();
        boolean settled = paths.stream()
                .anyMatch(path -> path.get(0).equals(compound.name())
                        || (numberOf(path).isEmpty()
                                && known.root().child(path.get(0)).isEmpty()));
        boolean ofOthers = !paths.isEmpty()
                && paths.stream().allMatch(path -> numberOf(path).isEmpty());
        return !settled
                && (shared ? row.ask("", Kind.SAME_GRID, options).equals(DirectoryQuestion.SEPARATE_GRIDS) : ofOthers);
    }

    private String fullName(DirectoryRow row, Node compound, List<String> names) {
        String fullName = String.join(Grid.SEPARATOR, names);
        List<String> matches = row.is(Dialect.EXPORT) ? List.of() : find(known, Optional.of(compound), fullName);
        if (matches.isEmpty()) {
            known.addGrid(names);
            return fullName;
        }
        String meant = matches.size() == 1
                ? matches.get(0)
                : row.ask(row.table().headerOf(Field.GRID), Kind.WHICH_AREA, new Options(matches, "", false), fullName);
        row.readAs(Field.GRID, fullName, meant.isEmpty() ? fullName : meant);
        return meant;
    }

    private static void remember(Map<String, Set<String>> compoundsByNumber, List<String> names, String compound) {
        numberOf(names)
                .ifPresent(number -> compoundsByNumber
                        .computeIfAbsent(number, any -> new HashSet<>())
                        .add(compound));
    }

    /** Returns one spelling of a path's first name, if that is only a number: 1网格 for 第一网格. */
    private static Optional<String> numberOf(List<String> names) {
        return names.stream()
                .limit(1)
                .map(name -> NUMBERED.matcher(Numbering.normalize(name)))
                .filter(Matcher::matches)
                .map(numbered -> numbered.replaceFirst("$1$4$2$3"))
                .findFirst();
    }
}
