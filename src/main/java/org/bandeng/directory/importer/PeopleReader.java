package org.bandeng.directory.importer;

import static org.bandeng.directory.importer.DirectoryQuestion.LEAVE_OUT;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.community.DirectoryFile;
import org.bandeng.community.DutyHours;
import org.bandeng.community.PeopleFile;
import org.bandeng.directory.editor.KnownPlaces;
import org.bandeng.directory.editor.KnownPlaces.Node;
import org.bandeng.directory.importer.ColumnMapping.Dialect;
import org.bandeng.directory.importer.DirectoryMistake.Kind;
import org.bandeng.directory.importer.Findings.Options;
import org.bandeng.directory.importer.PersonNames.Person;
import org.bandeng.spreadsheet.CellText;
import org.bandeng.spreadsheet.Spreadsheets;
import org.bandeng.spreadsheet.Table.Column;

/**
 * Reads who has which role where: from tables of people, and from columns such as 楼栋长 in tables of places. A column that a
 * table lacks leaves the stored title, area, rank or duty hours as they are.
 */
final class PeopleReader {

    private final KnownPlaces known;
    private final Set<String> formerStaff;
    private final Set<String> roles;
    private final PersonNames names;
    private final ScopeReader scopes;
    private final CompoundHints hints;
    private final Map<List<String>, PeopleFile.Row> stored = new HashMap<>();
    private final Map<List<String>, PeopleFile.Row> posts = new LinkedHashMap<>();
    private final Map<List<String>, PeopleFile.Row> postsInTable = new HashMap<>();
    private final DutyReader duties = new DutyReader();
    private final Map<String, String> namesInTable = new HashMap<>();
    private final Map<String, String> phonesInTable = new HashMap<>();
    private final PhoneReader phones;
    private final HeldPosts held;
    private final Namesakes namesakes;
    private final EmployerReader employers;

    /** @param roles the roles that get tickets; empty if they are not to be checked */
    PeopleReader(
            KnownPlaces known,
            KnownOrganisations organisations,
            List<PeopleFile.Row> stored,
            Set<String> formerStaff,
            Set<String> roles,
            boolean checkScopes) {
        this.known = known;
        this.formerStaff = formerStaff;
        this.roles = roles;
        names = new PersonNames(stored);
        scopes = new ScopeReader(known, organisations, stored, checkScopes);
        hints = new CompoundHints(known);
        stored.forEach(row -> this.stored.put(keyOf(row), row));
        phones = new PhoneReader(stored);
        held = new HeldPosts(stored);
        namesakes = new Namesakes(known, phones, stored);
        employers = new EmployerReader(organisations, stored);
    }

    void read(DirectoryTable table) {
        List<DirectoryRow> rows =
                table.rows(text -> hints.isCompound(text) || UsualRoles.isGroupHeading(text) || RowDoubts.isGone(text));
        RoleReader titles = startTable(rows);
        for (DirectoryRow row : rows) {
            boolean blank = Stream.of(Field.values())
                    .filter(field -> field.isImported() && field != Field.PHONE && field != Field.COMMUNITY)
                    .allMatch(field -> row.cell(field).isEmpty());
            if (blank) {
                row.notice("", Notice.NOTHING_IN_ROW, "");
                continue;
            }
            if (table.has(Field.NAME)) {
                readNamed(row, titles);
            }
            readHolders(row, titles, () -> scopes.read(row));
            if (isFull(row)) {
                return;
            }
        }
    }

    /** Reads the people in a table of places. */
    void read(Map<DirectoryRow, List<Node>> placesByRow) {
        RoleReader titles = startTable(List.copyOf(placesByRow.keySet()));
        for (Map.Entry<DirectoryRow, List<Node>> each : placesByRow.entrySet()) {
            readHolders(
                    each.getKey(),
                    titles,
                    () -> each.getValue().stream().map(Node::fullName).toList());
            if (isFull(each.getKey())) {
                return;
            }
        }
    }

    List<PeopleFile.Row> rows() {
        held.askForOmitted().forEach(post -> posts.putIfAbsent(keyOf(post), post));
        Map<String, String> employerByCode = employers.settle();
        return posts.values().stream()
                .map(row ->
                        row.withPhone(phones.of(row.code())).withEmployer(employerByCode.getOrDefault(row.code(), "")))
                .toList();
    }

    /** Adds to the places that were read the grids that a staff sheet names beside them. A place keeps a grid that it has. */
    List<DirectoryFile.Row> withGrids(List<DirectoryFile.Row> read, DirectoryRows before) {
        List<DirectoryFile.Row> all =
                before.with(new DirectoryRows(read, List.of())).places();
        Set<List<String>> inGrids = all.stream()
                .filter(row -> !row.grid().isEmpty())
                .map(DirectoryFile.Row::path)
                .collect(Collectors.toSet());
        Map<List<String>, DirectoryFile.Row> rows = new LinkedHashMap<>();
        read.forEach(row -> rows.put(row.path(), row));
        for (DirectoryFile.Row row : all) {
            List<String> path = row.path();
            List<String> grid = scopes.gridOf(String.join("", path));
            if (!grid.isEmpty()
                    && IntStream.rangeClosed(1, path.size()).noneMatch(end -> inGrids.contains(path.subList(0, end)))) {
                rows.put(
                        path,
                        new DirectoryFile.Row(
                                path, row.kinds(), row.aliases(), row.position(), grid, row.office(), row.community()));
            }
        }
        return List.copyOf(rows.values());
    }

    private RoleReader startTable(List<DirectoryRow> rows) {
        postsInTable.clear();
        namesInTable.clear();
        phonesInTable.clear();
        phones.startTable();
        held.startTable(posts.values());
        Set<String> storedTitles =
                stored.values().stream().map(PeopleFile.Row::role).collect(Collectors.toSet());
        Employers ofTable = new Employers(rows, storedTitles);
        employers.startTable(ofTable);
        namesakes.startTable(rows);
        return new RoleReader(roles, scopes, hints, ofTable, held);
    }

    /** Lists and ranges let few rows give many roles. */
    private boolean isFull(DirectoryRow row) {
        if (posts.size() > Spreadsheets.MAX_ROWS) {
            row.mistake("", Kind.TOO_MANY, String.valueOf(Spreadsheets.MAX_ROWS));
        }
        return posts.size() > Spreadsheets.MAX_ROWS;
    }

    private void readNamed(DirectoryRow row, RoleReader titles) {
        Optional<String> name = row.cellOrAbove(Field.NAME);
        Column column = row.table().columnsOf(Field.NAME).get(0);
        List<Person> people = name.map(written -> peopleIn(row, column, written, () -> scopes.read(row)))
                .orElse(List.of());
        if (name.equals(Optional.of(""))) {
            // The row is refused, and a missing title is reported with it.
            titles.rolesIn(row);
        }
        phones.read(row, column, people);
        add(row, people, code -> titles.rolesOf(row, code), () -> scopes.read(row));
    }

    private void readHolders(DirectoryRow row, RoleReader titles, Supplier<List<String>> areas) {
        for (Column column : row.table().columnsOf(Field.HOLDER)) {
            if (row.cell(column).isEmpty()) {
                row.notice(column.name(), Notice.NOBODY, "");
                continue;
            }
            List<String> named = row.table().has(Field.ROLE) ? titles.rolesIn(row) : titles.roleOfColumn(row, column);
            if (!named.isEmpty()) {
                List<Person> people = peopleIn(row, column, row.cell(column), areas);
                phones.read(row, column, people);
                add(row, people, code -> named, areas);
            }
        }
    }

    private List<Person> peopleIn(DirectoryRow row, Column column, String written, Supplier<List<String>> areas) {
        return names.read(row, column.name(), written, all -> namesakes.narrow(row, column, all, areas));
    }

    private void add(
            DirectoryRow row,
            List<Person> people,
            Function<String, List<String>> titles,
            Supplier<List<String>> areas) {
        for (Person person : people) {
            if (formerStaff.contains(person.code()) && !isNewcomer(row, person)) {
                continue;
            }
            checkIdentity(row, person, people.size());
            int rank = DutyReader.rank(row);
            String duty = Rota.isIn(row) ? "" : duties.duty(row);
            for (String role : titles.apply(person.code())) {
                employers.read(row, person, role);
                (ScopeReader.namesAreas(row.table()) ? areas.get() : keptAreas(row, person, role))
                        .forEach(area ->
                                add(row, new PeopleFile.Row(person.code(), person.name(), role, area, rank, duty)));
            }
        }
    }

    /** An old list must not bring back somebody who has left, so only the user can say that this is another person. */
    private static boolean isNewcomer(DirectoryRow row, Person person) {
        return row.ask(
                        "",
                        Kind.FORMER_STAFF,
                        Options.of(LEAVE_OUT, LEAVE_OUT, DirectoryQuestion.NEWCOMER),
                        person.code())
                .equals(DirectoryQuestion.NEWCOMER);
    }

    private List<String> keptAreas(DirectoryRow row, Person person, String role) {
        List<PeopleFile.Row> before = held.closestTo(person.code(), role);
        held.continued(row, person.code(), before);
        return scopes.keep(
                row, before.stream().map(PeopleFile.Row::scope).distinct().toList());
    }

    private void checkIdentity(DirectoryRow row, Person person, int peopleInCell) {
        String name = namesInTable.put(person.code(), person.name());
        if (name != null && !name.equals(person.name())) {
            row.mistake(Field.CODE, Kind.CODE, person.code(), name);
        }
        String phone = CellText.fold(row.cell(Field.PHONE)).replaceAll("[^0-9]", "");
        boolean own = peopleInCell == 1 && row.table().columnsOf(Field.HOLDER).isEmpty() && !phone.isEmpty();
        if (own
                && row.is(Dialect.OFFICE)
                && row.cell(Field.CODE).isEmpty()
                && !phone.equals(phonesInTable.computeIfAbsent(person.code(), code -> phone))) {
            row.mistake(Field.NAME, Kind.NAMESAKES, person.name());
        }
    }

    private void add(DirectoryRow row, PeopleFile.Row read) {
        Optional<Node> place = known.place(read.scope());
        if (place.filter(Node::isRetired).isPresent()) {
            row.notice("", Notice.RETIRED, read.scope());
            return;
        }
        PeopleFile.Row old = before(read);
        String duty =
                Rota.isIn(row) ? duties.rota(row, old.duty()) : (row.table().has(Field.DUTY) ? read : old).duty();
        PeopleFile.Row post = with(read, (row.table().has(Field.RANK) ? read : old).rank(), duty);
        PeopleFile.Row earlier = postsInTable.put(keyOf(post), post);
        if (earlier == null && !old.duty().isEmpty() && post.duty().isEmpty()) {
            row.notice(
                    row.table().headerOf(Field.DUTY),
                    Notice.ALWAYS,
                    post.name() + " " + DutyHours.inChinese(old.duty()));
        }
        if (earlier != null) {
            // Somebody may have had this role in two places that were merged since.
            boolean merged = place.filter(Node::hasFormerNames).isPresent();
            if (!merged && (!row.is(Dialect.OFFICE) || earlier.rank() != post.rank())) {
                row.mistake(Field.ROLE, Kind.POST_TWICE, post.name(), post.role());
            } else if (row.table().mapping().listsPeople()) {
                row.notice("", Notice.REPEATED, post.name() + " " + post.scope());
                post = joined(earlier, post);
                postsInTable.put(keyOf(post), post);
            }
        }
        if (posts.size() <= Spreadsheets.MAX_ROWS) {
            posts.put(keyOf(post), post);
            namesakes.add(post);
        }
    }

    /** Returns the rank and hours that a post has so far. Hours follow a person to another building, and a rank does not. */
    private PeopleFile.Row before(PeopleFile.Row read) {
        return Optional.ofNullable(posts.getOrDefault(keyOf(read), stored.get(keyOf(read))))
                .or(() -> held.replacedBy(read).stream()
                        .map(old -> old.scope().equals(read.scope()) ? old : with(old, read.rank(), old.duty()))
                        .reduce(PeopleReader::joined))
                .orElse(read);
    }

    private static PeopleFile.Row joined(PeopleFile.Row first, PeopleFile.Row second) {
        return with(second, Math.min(first.rank(), second.rank()), DutyHours.join(first.duty(), second.duty()));
    }

    private static PeopleFile.Row with(PeopleFile.Row post, int rank, String duty) {
        return new PeopleFile.Row(post.code(), post.name(), post.role(), post.scope(), rank, duty);
    }

    private static List<String> keyOf(PeopleFile.Row post) {
        return List.of(post.code(), post.role(), post.scope());
    }
}
