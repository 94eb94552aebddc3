package org.bandeng.directory.importer;

import static org.bandeng.directory.importer.DirectoryQuestion.ABOVE;
import static org.bandeng.directory.importer.DirectoryQuestion.BUILDING_AND_UNIT;
import static org.bandeng.directory.importer.DirectoryQuestion.EVERYWHERE;
import static org.bandeng.directory.importer.DirectoryQuestion.LEAVE_OUT;
import static org.bandeng.directory.importer.DirectoryQuestion.RANGE;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Grid;
import org.bandeng.community.PeopleFile;
import org.bandeng.community.Trade;
import org.bandeng.directory.AreaList;
import org.bandeng.directory.editor.KnownPlaces;
import org.bandeng.directory.editor.KnownPlaces.Node;
import org.bandeng.directory.importer.ColumnMapping.Dialect;
import org.bandeng.directory.importer.DirectoryMistake.Kind;
import org.bandeng.directory.importer.Findings.Options;
import org.bandeng.spreadsheet.CellText;
import org.jspecify.annotations.Nullable;

/** Reads where a person is responsible. An empty cell never means the whole community without a word. */
final class ScopeReader {

    private static final Pattern WHOLE_COMMUNITY =
            Pattern.compile("全部|所有|全域|全区|不限|all|(?:全|整个|本)(?:社区|辖区|镇|乡|街道)|(?:全部|所有|各)小区");
    private static final Pattern WHOLE_COMPOUND = Pattern.compile("(?:全|整个|本)(?:小区|园区)|(?:全部|所有)楼栋");
    private static final Pattern NUMBERED = Pattern.compile("[0-9一二三四五六七八九十](?:号|[#栋幢座楼]|单元|$)|除");
    private static final Pattern TASKS =
            Pattern.compile("工作|全面|统筹|管理|事务|服务|财务|党[建务]|值班|办公|机动|公共|公区|外围|^园区|^小区|^[全各]|所有");
    private static final Pattern ONE_GRID = Pattern.compile("(?![全各]|所有)[^-~至和、,，;；\\n]{1,50}");
    private static final List<Field> GRIDS = List.of(Field.BRANCH, Field.GRID, Field.MICRO_GRID);

    private final KnownPlaces known;
    private final KnownOrganisations organisations;
    private final CompoundHints hints;
    private final boolean checked;
    private final Map<String, Set<String>> storedScopesByName;
    private final Map<String, Set<String>> gridsByArea = new HashMap<>();

    /** @param checked false if no places are known, so that scopes can only be spelt out */
    ScopeReader(KnownPlaces known, KnownOrganisations organisations, List<PeopleFile.Row> stored, boolean checked) {
        this.storedScopesByName = stored.stream()
                .collect(Collectors.groupingBy(
                        row -> CellText.fold(row.name()),
                        Collectors.mapping(PeopleFile.Row::scope, Collectors.toSet())));
        this.known = known;
        this.organisations = organisations;
        this.hints = new CompoundHints(known);
        this.checked = checked;
    }

    /** Returns full names of places and grids, or an empty string for the whole community. None if it cannot tell. */
    List<String> read(DirectoryRow row) {
        Field field = Stream.of(
                        Field.SCOPE,
                        Field.BUILDING,
                        Field.SPOT,
                        Field.MICRO_GRID,
                        Field.GRID,
                        Field.BRANCH,
                        Field.COMPOUND)
                .filter(row.table()::has)
                .sorted(Comparator.comparing(
                        each -> each == Field.COMPOUND || row.cell(each).isEmpty()))
                .findFirst()
                .orElse(Field.SCOPE);
        String compound = field == Field.COMPOUND ? "" : compoundOf(row);
        if (!row.cell(field).isEmpty()) {
            List<String> areas = read(row, field, compound, row.cell(field));
            rememberGrid(row, areas);
            return areas;
        }
        String answer = row.is(Dialect.EXPORT) ? EVERYWHERE : askForBlank(row, field, compound);
        return switch (answer) {
            case EVERYWHERE -> List.of("");
            case ABOVE -> read(row, field, compound, row.above(field));
            case "", LEAVE_OUT -> List.of();
            default -> read(row, Field.COMPOUND, "", compound);
        };
    }

    /** Whether a table says where its people are responsible, more closely than by their compound. */
    static boolean namesAreas(DirectoryTable table) {
        return !table.mapping().listsPeople()
                || Stream.concat(Stream.of(Field.SCOPE, Field.BUILDING, Field.SPOT), GRIDS.stream())
                        .anyMatch(table::has);
    }

    /** Returns the areas of a person in a table that names none. They stay, unless the row has another compound. */
    List<String> keep(DirectoryRow row, List<String> before) {
        if (!before.isEmpty() && !row.table().has(Field.COMPOUND)) {
            return before;
        }
        List<String> areas = new ArrayList<>();
        for (String compound : read(row)) {
            List<String> inside = before.stream()
                    .filter(area -> known.place(area)
                            .filter(place -> place.compound().name().equals(compound))
                            .isPresent())
                    .toList();
            areas.addAll(inside.isEmpty() ? List.of(compound) : inside);
        }
        return areas;
    }

    private void rememberGrid(DirectoryRow row, List<String> areas) {
        if (ONE_GRID.matcher(row.cell(Field.GRID)).matches()) {
            String written = gridPath(row, Field.GRID, row.cell(Field.GRID));
            for (String area : areas) {
                List<String> meant = GridReader.find(known, known.place(area), written);
                gridsByArea
                        .computeIfAbsent(area, any -> new HashSet<>())
                        .addAll(meant.isEmpty() ? List.of(written) : meant);
            }
        }
    }

    /** Returns the names of the grid that stands beside a place; empty if there is none, or rows disagree. */
    List<String> gridOf(String place) {
        Set<String> grids = gridsByArea.getOrDefault(place, Set.of());
        List<String> names = grids.size() == 1 ? List.of(grids.iterator().next().split(Grid.SEPARATOR, -1)) : List.of();
        return names.size() > GRIDS.size() || names.contains("") ? List.of() : names;
    }

    /** Returns a row's scope if that names no known place, so that it may name tasks; else an empty string. */
    String tasksIn(DirectoryRow row) {
        String written = row.cell(Field.SCOPE);
        return NUMBERED.matcher(written).find() || isPlace(written)
                ? ""
                : Stream.of(written.split("[、,，;；/\\s]", -1))
                        .filter(part -> !isPlace(part))
                        .collect(Collectors.joining("、"));
    }

    private boolean isPlace(String text) {
        return known.has(text)
                || known.compound(text).isPresent()
                || !KnownPlaces.findIn(known.compounds(), text).isEmpty();
    }

    private String compoundOf(DirectoryRow row) {
        if (row.cell(Field.COMPOUND).isEmpty() && !row.above(Field.COMPOUND).isEmpty()) {
            boolean same = row.askIfAbove(Field.COMPOUND, ABOVE, DirectoryQuestion.EMPTY)
                    .equals(ABOVE);
            return same ? row.above(Field.COMPOUND) : "";
        }
        return row.cell(Field.COMPOUND);
    }

    /** Each person is asked about separately, because one empty cell may be the secretary's and the next a steward's. */
    private static String askForBlank(DirectoryRow row, Field field, String compound) {
        boolean hasColumn = row.table().has(field);
        List<String> options = Stream.of(EVERYWHERE, compound, row.above(field).isEmpty() ? "" : ABOVE, LEAVE_OUT)
                .filter(option -> !option.isEmpty())
                .toList();
        String likely = row.is(Dialect.OWN) || !hasColumn ? EVERYWHERE : "";
        return hasColumn
                ? row.ask(
                        row.table().headerOf(field),
                        Kind.BLANK_SCOPE,
                        new Options(options, likely, false),
                        DirectoryTable.excerpt(
                                (row.cell(Field.NAME) + row.cell(Field.HOLDER) + " " + compound).strip()),
                        DirectoryTable.excerpt(row.above(field)))
                : row.ask("", Kind.NO_SCOPE, new Options(options, likely, false));
    }

    private List<String> read(DirectoryRow row, Field field, String compound, String written) {
        String header = row.table().headerOf(field);
        String units = field == Field.SCOPE || field == Field.BUILDING ? row.cell(Field.UNIT) : "";
        List<String> areas;
        if (compound.isEmpty() && units.isEmpty() && known.has(written)) {
            return List.of(written);
        } else if (isWholeCompound(compound, written)) {
            areas = new Lookup(row, header, compound, written).compound();
        } else if (WHOLE_COMMUNITY.matcher(CellText.fold(written)).matches()
                || organisations.isTown(written, row.cell(Field.EMPLOYER))) {
            row.readAs(header, written, "全社区");
            return List.of("");
        } else if (GRIDS.contains(field)) {
            areas = new Lookup(row, header, "", written).all(gridPath(row, field, written));
        } else {
            areas = new Lookup(row, header, compound, written).all(withUnits(written, units));
        }
        if (!checked) {
            row.notice(header, Notice.UNCHECKED, "");
            areas = row.is(Dialect.EXPORT) && areas.size() == 1 ? List.of(written) : areas;
        }
        if (!areas.isEmpty() && !areas.contains("")) {
            row.readAs(header, written, String.join("、", areas));
        }
        return areas;
    }

    /** Beside the name of a compound, 全部 means all of that compound. */
    private static boolean isWholeCompound(String compound, String written) {
        return WHOLE_COMPOUND.matcher(written).matches()
                || (!compound.isEmpty()
                        && WHOLE_COMMUNITY.matcher(written).matches()
                        && !written.matches(".*[区镇乡街].*"));
    }

    private static String gridPath(DirectoryRow row, Field smallest, String written) {
        return GRIDS.subList(0, GRIDS.indexOf(smallest) + 1).stream()
                .map(field -> GridReader.nameOf(row, field, field == smallest ? written : row.cell(field)))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.joining(Grid.SEPARATOR));
    }

    private static String withUnits(String buildings, String units) {
        if (units.isEmpty() || units.matches("全部|所有|整栋|全楼")) {
            return buildings;
        }
        return buildings
                + (buildings.matches("(?s).*[0-9A-Za-z一二三四五六七八九十]") ? "号楼" : "")
                + units
                + (units.matches("(?s).*[0-9A-Za-z一二三四五六七八九十]") ? "单元" : "");
    }

    /** The search for the areas of one cell. */
    @RequiredArgsConstructor
    private final class Lookup {

        private final DirectoryRow row;
        private final String header;
        private final String compound;
        private final String written;
        private boolean undecided;

        /** The compound of the last area. In 翠竹苑东门、西门 it is that of the next one, too. */
        private @Nullable Node lastCompound;

        List<String> compound() {
            List<String> names = known.compounds().stream()
                    .filter(each ->
                            compound.isEmpty() || known.compound(compound).equals(Optional.of(each)))
                    .map(Node::name)
                    .toList();
            Optional<String> meant = checked || compound.isEmpty() ? choose(names, written) : Optional.of(compound);
            return meant.map(List::of).orElseGet(() -> fail(compound.isEmpty() ? written : compound));
        }

        List<String> all(String text) {
            if (!organisations.compoundsOf(text).isEmpty()) {
                return organisations.compoundsOf(text);
            }
            // A name may itself have a separator or a dash.
            Optional<String> whole = checked ? find(text) : Optional.empty();
            if (whole.isPresent() || undecided) {
                return whole.stream().toList();
            }
            Set<String> areas = new LinkedHashSet<>();
            List<AreaList.Area> listed = AreaList.parse(text, this::isRange);
            for (AreaList.Area area : listed) {
                List<String> ofCommunity = organisations.compoundsOf(area.name());
                if (!ofCommunity.isEmpty()) {
                    areas.addAll(ofCommunity);
                    continue;
                }
                Optional<String> found = checked ? find(area.name()) : Optional.of(inCompound(area));
                if (found.isEmpty() && !area.optional()) {
                    return fail(listed.size() == 1 && compound.isEmpty() ? text : inCompound(area));
                }
                found.ifPresent(areas::add);
            }
            return areas.isEmpty() ? fail(text) : List.copyOf(areas);
        }

        private String inCompound(AreaList.Area area) {
            return area.name().startsWith(compound) ? area.name() : compound + area.name();
        }

        /** Without a word, 1-3 can be three buildings or unit 3 of building 1. */
        private boolean isRange() {
            String answer = row.ask(header, Kind.DASH, Options.of("", RANGE, BUILDING_AND_UNIT));
            undecided |= answer.isEmpty();
            return !answer.equals(BUILDING_AND_UNIT);
        }

        private List<String> fail(String text) {
            if (undecided) {
                return List.of();
            }
            if (row.is(Dialect.EXPORT)
                    || !row.table().has(Field.NAME)
                    || NUMBERED.matcher(text).find()) {
                row.mistake(header, Kind.SCOPE, DirectoryTable.excerpt(text));
                return List.of();
            }
            return settle();
        }

        /** 全面工作 and 前台接待 say what somebody does. They probably do it in their row's grid or compound, or else everywhere. */
        private List<String> settle() {
            List<String> compounds = known.compounds().stream().map(Node::name).toList();
            List<String> near = Stream.of(
                            row.cell(Field.GRID).isEmpty()
                                    ? Stream.<String>empty()
                                    : known.grids(row.cell(Field.GRID)).stream(),
                            known.compound(compound).map(Node::name).stream(),
                            compounds.stream().filter(written::contains))
                    .flatMap(names -> names)
                    .distinct()
                    .toList();
            List<String> options = Stream.of(near, List.of(EVERYWHERE), compounds, List.of(LEAVE_OUT))
                    .flatMap(List::stream)
                    .distinct()
                    .toList();
            boolean tasks = !written.contains("网格")
                    && (TASKS.matcher(written).find() || !Trade.of(written).isEmpty());
            boolean likely = tasks
                    && (compound.isEmpty() || !near.isEmpty())
                    && !NUMBERED.matcher(written).find();
            String answer = row.ask(
                    header,
                    Kind.NOT_A_PLACE,
                    new Options(options, likely ? options.get(0) : "", false),
                    DirectoryTable.excerpt(written),
                    String.join("、", near));
            return answer.isEmpty() || answer.equals(LEAVE_OUT)
                    ? List.of()
                    : List.of(answer.equals(EVERYWHERE) ? "" : answer);
        }

        private Optional<String> find(String text) {
            for (int end = Math.min(text.length(), AreaList.MAX_NAME_LENGTH); end > 0; end--) {
                String rest = text.substring(end);
                Optional<Node> place = known.compound(text.substring(0, end))
                        .flatMap(estate -> rest.isBlank() ? Optional.of(estate) : estate.find(rest));
                if (place.isPresent()) {
                    lastCompound = place.get().compound();
                    return place.map(Node::fullName);
                }
            }
            Collection<Node> around = lastCompound != null
                    ? List.of(lastCompound)
                    : compound.isEmpty()
                            ? known.compounds()
                            : known.compound(compound).stream().toList();
            List<String> places = KnownPlaces.findIn(around, text).stream()
                    .map(Node::fullName)
                    .toList();
            return choose(
                    places.isEmpty()
                            ? GridReader.find(
                                    known,
                                    known.compound(
                                            row.cell(Field.COMPOUND).isEmpty()
                                                    ? row.above(Field.COMPOUND)
                                                    : row.cell(Field.COMPOUND)),
                                    text)
                            : places,
                    text);
        }

        /** For 1号楼, which several compounds have, one answer serves all rows under the same heading. */
        private Optional<String> choose(List<String> candidates, String text) {
            if (candidates.size() < 2) {
                return candidates.stream().findFirst();
            }
            Set<String> own = storedScopesByName.getOrDefault(
                    CellText.fold(row.cell(Field.NAME) + row.cell(Field.HOLDER)), Set.of());
            List<String> held = candidates.stream().filter(own::contains).toList();
            // The name had one meaning when the person got the role. Another place has taken it since.
            if (held.size() == 1 && hint().isEmpty()) {
                return Optional.of(row.ask(
                        header, Kind.WHICH_AREA, new Options(candidates, held.get(0), false), text, held.get(0)));
            }
            List<String> compounds = known.compounds().stream().map(Node::name).toList();
            boolean inCompounds = !known.grids(text).equals(candidates);
            String answer = inCompounds
                    ? row.ask(header, Kind.WHICH_COMPOUND, new Options(compounds, hint(), false), row.section())
                    : row.ask(header, Kind.WHICH_AREA, new Options(candidates, "", false), text);
            undecided |= answer.isEmpty();
            return candidates.contains(answer)
                    ? Optional.of(answer)
                    : known.compound(answer)
                            .flatMap(estate -> estate.find(text))
                            .map(Node::fullName);
        }

        private String hint() {
            return hints.of(row).flatMap(known::compound).map(Node::name).orElse("");
        }
    }
}
