package org.bandeng.directory.importer;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.community.Trade;
import org.bandeng.data.Coded;
import org.bandeng.directory.NumberList;
import org.bandeng.directory.WrittenAddress;
import org.bandeng.spreadsheet.CellText;
import org.bandeng.spreadsheet.ColumnNames;
import org.bandeng.spreadsheet.Numbering;
import org.bandeng.spreadsheet.Table;
import org.bandeng.spreadsheet.Table.Column;

/** Decides whether a table lists places or people, and what each of its columns means. */
final class ColumnMapping {

    /** Whose format a table has. The stricter it is, the less is interpreted. */
    enum Dialect {
        /** The English headers of the export. */
        EXPORT,
        /** The same columns with their Chinese headers. */
        OWN,
        OFFICE
    }

    private static final Set<Field> ONLY_OF_PEOPLE = EnumSet.of(
            Field.NAME, Field.ROLE, Field.DEPARTMENT, Field.EMPLOYER, Field.SCOPE, Field.RANK, Field.DUTY, Field.CODE);

    private static final Set<Field> ONLY_OF_PLACES =
            EnumSet.of(Field.UNIT_COUNT, Field.ALIASES, Field.OFFICE, Field.POSITION, Field.LONGITUDE, Field.LATITUDE);

    private static final Set<Field> GRIDS = EnumSet.of(Field.BRANCH, Field.GRID, Field.MICRO_GRID);

    /** 单元（个） and 楼栋（栋） hold counts. */
    private static final Pattern COUNT = Pattern.compile("\\((?:个|数|个数|数量|栋|幢)\\)");

    private static final Pattern BUILDINGS = Pattern.compile("楼[栋号幢]|[0-9一二三四五六七八九十](?:号楼|[栋幢座#]|单元)");

    private static final Pattern DEPARTMENT =
            Pattern.compile("部门|班组|科室|组别|条线|分工|分管|职责|专业|擅长|工种|岗位|职务|类别|负责(?:工作|事项|内容)|工作内容");

    private static final Pattern EMPLOYER =
            Pattern.compile("(?:单位|公司|企业|机构|厂[家商]|(?:供应|服务|承包|外包)[商方]|company|employer)(?:名称?|全称|简称)?$");

    private static final int SAMPLE_ROWS = 50;
    private static final int MAX_LIST_LENGTH = 200;

    private final Table table;
    private final Map<Column, Field> fields = new LinkedHashMap<>();
    private final Set<Column> chosen = new HashSet<>();
    private final Dialect dialect;
    private final boolean people;

    /**
     * Maps the columns.
     *
     * @param choices what the user has chosen for a column: a field's code, or other text to leave it out
     * @param roles the roles that get tickets; a column may be named after one
     * @param titleNamesRole whether the table is called, for example, 红管家名单
     */
    ColumnMapping(Table table, Function<Column, Optional<String>> choices, Set<String> roles, boolean titleNamesRole) {
        this.table = table;
        for (Column column : table.columns()) {
            Optional<String> choice = choices.apply(column);
            Optional<Field> guess = guess(column, roles);
            choice.ifPresent(any -> chosen.add(column));
            (choice.isEmpty()
                            ? guess
                            : Coded.find(Field.class, choice.get()).or(() -> guess.filter(f -> !f.isImported())))
                    .ifPresent(field -> fields.put(column, field));
        }
        if (!has(Field.BUILDING, Field.SPOT, Field.ROLE, Field.SCOPE)) {
            ShopColumns.in(table, has(Field.COMPOUND)).entrySet().stream()
                    .filter(each -> !chosen.contains(each.getKey()))
                    .forEach(each -> fields.put(each.getKey(), each.getValue()));
        }
        findAddress();
        findNamesOfPlaces();
        findBuildingsOfGrids();
        findTrades();
        people = listsPeople(titleNamesRole);
        dialect =
                hasHeaders(Field::code) ? Dialect.EXPORT : hasHeaders(Field::ownHeader) ? Dialect.OWN : Dialect.OFFICE;
        if (dialect != Dialect.OFFICE) {
            fields.values().removeAll(Set.of(Field.DEPARTMENT));
        }
        findEmployer();
        fields.values().removeAll(people ? ONLY_OF_PLACES : ONLY_OF_PEOPLE);
        if (people) {
            keepOneScope();
        }
        dropSecondBest();
        columnsOf(Field.COMMUNITY).stream().skip(1).forEach(fields::remove);
        columnsOf(Field.PHONE).stream()
                .filter(column -> ownerOf(column).isEmpty())
                .forEach(fields::remove);
    }

    /** Returns the column of the people whose numbers a column has: the only one of a table of people, or else the one on its left. */
    Optional<Column> ownerOf(Column phone) {
        List<Column> persons = Stream.concat(columnsOf(Field.NAME).stream(), columnsOf(Field.HOLDER).stream())
                .toList();
        return persons.stream()
                .filter(person -> (people && persons.size() == 1) || person.index() == phone.index() - 1)
                .findFirst();
    }

    boolean listsPeople() {
        return people;
    }

    /** Whether the columns are enough to name a person or a place. */
    boolean isUsable() {
        return people ? has(Field.NAME, Field.HOLDER) : hasPlace();
    }

    Dialect dialect() {
        return dialect;
    }

    boolean has(Field... any) {
        return Stream.of(any).anyMatch(fields::containsValue);
    }

    List<Column> columnsOf(Field field) {
        return fields.keySet().stream()
                .filter(column -> fields.get(column) == field)
                .toList();
    }

    /** Returns what a column is imported as; empty if it is left out. */
    Optional<Field> fieldOf(Column column) {
        return Optional.ofNullable(fields.get(column)).filter(Field::isImported);
    }

    /** Returns the unknown columns that seem to give people their buildings, in a table that gives them none. */
    List<Column> unreadAreas() {
        if (!has(Field.NAME, Field.HOLDER) || has(Field.SCOPE, Field.BUILDING, Field.SPOT, Field.ADDRESS)) {
            return List.of();
        }
        return table.columns().stream()
                .filter(column -> Field.of(column.header()).isEmpty() && !fields.containsKey(column))
                .filter(column -> table.rows().stream()
                        .limit(SAMPLE_ROWS)
                        .map(row -> row.cell(column))
                        .anyMatch(cell -> !cell.isEmpty()
                                && BUILDINGS
                                        .matcher(column.header() + " " + cell)
                                        .find()))
                .toList();
    }

    /** Returns the first unknown column with words, in a table of places that would only repeat its compounds. */
    Optional<Column> unreadPlaces() {
        if (people
                || dialect != Dialect.OFFICE
                || !has(Field.COMPOUND)
                || has(Field.BUILDING, Field.SPOT, Field.ADDRESS)) {
            return Optional.empty();
        }
        List<String> compounds = sample(columnsOf(Field.COMPOUND).get(0));
        boolean repeats =
                new HashSet<>(compounds).size() < Math.min(table.rows().size(), SAMPLE_ROWS);
        return table.columns().stream()
                .filter(column -> repeats && Field.of(column.header()).isEmpty() && !fields.containsKey(column))
                .filter(column ->
                        sample(column).stream().anyMatch(cell -> cell.chars().anyMatch(Character::isLetter)))
                .findFirst();
    }

    /** Whether the column of units may say how many each building has: no building has a second row. */
    boolean mayCountUnits() {
        if (dialect != Dialect.OFFICE
                || !has(Field.BUILDING)
                || !has(Field.UNIT)
                || has(Field.UNIT_COUNT, Field.ROOM)
                || table.rows().size() < 2) {
            return false;
        }
        Column building = columnsOf(Field.BUILDING).get(0);
        Column unit = columnsOf(Field.UNIT).get(0);
        Set<List<String>> seen = new HashSet<>();
        return table.rows().stream().anyMatch(row -> !row.cell(unit).equals("1"))
                && table.rows().stream()
                        .allMatch(row -> row.cell(unit).matches("[1-9]")
                                && !row.cell(building).isEmpty()
                                && seen.add(Stream.concat(columnsOf(Field.COMPOUND).stream(), Stream.of(building))
                                        .map(row::cell)
                                        .toList()));
    }

    private static Optional<Field> guess(Column column, Set<String> roles) {
        boolean counts = COUNT.matcher(CellText.fold(column.header())).find();
        Optional<Field> grouped = column.group().isEmpty()
                ? Optional.empty()
                : Field.of(column.group() + column.header()).filter(Field.HOLDER::equals);
        return grouped.or(() -> Field.of(column.header()))
                .or(() -> Optional.of(Field.HOLDER).filter(any -> roles.contains(Field.roleIn(column.header()))))
                .map(field -> counts && field == Field.UNIT ? Field.UNIT_COUNT : field)
                .filter(field -> !(counts && field == Field.BUILDING));
    }

    /** 地址 may be a street address, and 房号 may be 3-2-101. The values tell. */
    private void findAddress() {
        boolean needed = !has(Field.BUILDING);
        for (Column column : List.copyOf(fields.keySet())) {
            Field field = fields.get(column);
            if (chosen.contains(column) || (field != Field.ADDRESS && field != Field.ROOM)) {
                continue;
            }
            if (needed && holdsAddresses(column) && !has(Field.ROLE, Field.SCOPE)) {
                fields.put(column, Field.ADDRESS);
                needed = false;
            } else if (field == Field.ADDRESS) {
                fields.remove(column);
            }
        }
    }

    /** Beside a compound and nothing smaller, 名称 is that of a building or a spot. The values tell. */
    private void findNamesOfPlaces() {
        if (!has(Field.COMPOUND)
                || has(Field.BUILDING, Field.SPOT, Field.ADDRESS, Field.ROOM, Field.NAME, Field.ROLE, Field.SCOPE)) {
            return;
        }
        table.columns().stream()
                .filter(column -> !chosen.contains(column)
                        && ColumnNames.plain(column.header()).equals("名称"))
                .findFirst()
                .ifPresent(column -> fields.put(column, holdsBuildings(column) ? Field.BUILDING : Field.SPOT));
    }

    /** A table with a row for each grid, its compound and its 管辖楼栋 says which buildings there are. */
    private void findBuildingsOfGrids() {
        if (has(Field.GRID)
                && has(Field.COMPOUND)
                && !has(Field.NAME, Field.ROLE, Field.BUILDING, Field.RANK, Field.DUTY, Field.CODE)) {
            columnsOf(Field.SCOPE).stream()
                    .filter(column -> !chosen.contains(column) && holdsBuildings(column))
                    .forEach(column -> fields.put(column, Field.BUILDING));
        }
    }

    /** 部门, 分工 and a 工种 beside 职务 complete the titles. In a table without titles, they stand for them. */
    private void findTrades() {
        if (!has(Field.NAME) || has(Field.ROOM, Field.ADDRESS)) {
            return;
        }
        columnsOf(Field.ROLE).stream()
                .filter(table::hasValues)
                .sorted(Comparator.comparing(column ->
                        !List.of(Field.ROLE.code(), Field.ROLE.ownHeader()).contains(column.header())))
                .skip(1)
                .filter(column -> !chosen.contains(column))
                .forEach(column -> fields.put(column, Field.DEPARTMENT));
        List<Column> areas = unreadAreas();
        table.columns().stream()
                .filter(column -> !chosen.contains(column) && !fields.containsKey(column) && !areas.contains(column))
                .filter(column -> !mayBeStudies(column))
                .filter(column ->
                        DEPARTMENT.matcher(ColumnNames.plain(column.header())).find())
                .filter(column -> sample(column).stream()
                        .anyMatch(cell -> cell.length() <= MAX_LIST_LENGTH
                                && !Trade.of(cell).isEmpty()))
                .forEach(column -> fields.put(column, Field.DEPARTMENT));
        if (!has(Field.ROLE)) {
            columnsOf(Field.DEPARTMENT).stream().findFirst().ifPresent(column -> fields.put(column, Field.ROLE));
        }
    }

    /** 专业 may be what somebody studied, so it is not read beside a department. */
    private boolean mayBeStudies(Column column) {
        return ColumnNames.plain(column.header()).matches(".*专业(?:名称)?")
                && table.columns().stream()
                        .anyMatch(other -> !other.equals(column)
                                && ColumnNames.plain(other.header()).matches(".*(?:部门|班组|科室).*")
                                && table.hasValues(other));
    }

    /** Beside people's titles, 责任单位 and 物业公司 name their employer too. */
    private void findEmployer() {
        if (people && has(Field.ROLE) && !has(Field.EMPLOYER)) {
            table.columns().stream()
                    .filter(column -> !chosen.contains(column) && table.hasValues(column))
                    .filter(column -> fields.getOrDefault(column, Field.OFFICE) == Field.OFFICE)
                    .filter(column ->
                            EMPLOYER.matcher(ColumnNames.plain(column.header())).find())
                    .min(Comparator.comparing(fields::containsKey))
                    .ifPresent(column -> fields.put(column, Field.EMPLOYER));
        }
    }

    private boolean holdsBuildings(Column column) {
        return table.hasValues(column)
                && sample(column).stream()
                        .noneMatch(cell -> cell.length() > MAX_LIST_LENGTH
                                || NumberList.of(cell, Numbering.BUILDING).isEmpty());
    }

    private List<String> sample(Column column) {
        return table.rows().stream()
                .map(row -> row.cell(column))
                .filter(value -> !value.isEmpty())
                .limit(SAMPLE_ROWS)
                .toList();
    }

    private boolean holdsAddresses(Column column) {
        List<String> values = sample(column);
        return values.stream()
                                .filter(value -> WrittenAddress.parse(value).isPresent())
                                .count()
                        * 2
                > values.size();
    }

    /** In a table with room numbers, the names are those of residents, whatever their 职务. */
    private boolean listsPeople(boolean titleNamesRole) {
        if (has(Field.SCOPE) && has(Field.NAME, Field.HOLDER, Field.ROLE)) {
            return true;
        }
        if (has(Field.ROOM, Field.ADDRESS)) {
            return false;
        }
        boolean staff = has(Field.NAME) && (titleNamesRole || has(Field.RANK, Field.DUTY, Field.CODE));
        return has(Field.ROLE) || staff || (has(Field.HOLDER) && !hasPlace());
    }

    private boolean hasPlace() {
        return has(Field.COMPOUND, Field.BUILDING, Field.SPOT, Field.ADDRESS);
    }

    /** Whether the table has the columns that the own format has always required. */
    private boolean hasHeaders(Function<Field, String> header) {
        List<Field> required = people ? Field.OF_PEOPLE.subList(0, 5) : Field.OF_PLACES.subList(0, 6);
        return table.columns().stream()
                .map(Column::header)
                .toList()
                .containsAll(required.stream().map(header).toList());
    }

    /** Beside 负责楼栋, the column 楼栋 says where a person lives. */
    private void keepOneScope() {
        fields.values().remove(Field.ADDRESS);
        if (has(Field.SCOPE)) {
            fields.values().removeAll(EnumSet.of(Field.BUILDING, Field.SPOT));
            fields.entrySet()
                    .removeIf(each -> each.getValue() == Field.UNIT
                            && !chosen.contains(each.getKey())
                            && ColumnNames.plain(each.getKey().header()).startsWith("单元"));
        }
        if (has(Field.SCOPE, Field.BUILDING, Field.SPOT) && (dialect != Dialect.OFFICE || !has(Field.GRID))) {
            fields.values().removeAll(GRIDS);
        }
        if (has(Field.NAME) && has(Field.ROLE)) {
            fields.entrySet().removeIf(each -> each.getValue() == Field.HOLDER && !chosen.contains(each.getKey()));
        }
    }

    /** Of two columns with one meaning, an empty one gives way, and so does any other to that of the own format. */
    private void dropSecondBest() {
        for (Field field : Field.values()) {
            List<Column> rivals = field.isRepeatable() ? List.of() : columnsOf(field);
            List<Column> filled = rivals.stream().filter(table::hasValues).toList();
            List<Column> own = rivals.stream()
                    .filter(column -> dialect != Dialect.OFFICE
                            && !chosen.contains(column)
                            && List.of(field.code(), field.ownHeader()).contains(column.header()))
                    .toList();
            List<Column> best = own.size() == 1
                    ? own
                    : filled.isEmpty() ? rivals.stream().limit(1).toList() : filled;
            rivals.stream().filter(column -> !best.contains(column)).forEach(fields::remove);
        }
    }
}
