package org.bandeng.directory.importer;

import static org.bandeng.directory.importer.DirectoryQuestion.LEAVE_OUT;
import static org.bandeng.directory.importer.DirectoryQuestion.READ;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.bandeng.community.DirectoryFile;
import org.bandeng.community.Organisation;
import org.bandeng.community.Organisations;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.directory.editor.KnownPlaces;
import org.bandeng.directory.editor.KnownPlaces.Node;
import org.bandeng.directory.importer.DirectoryImportService.NamedFile;
import org.bandeng.directory.importer.DirectoryMistake.Kind;
import org.bandeng.directory.importer.Findings.Options;
import org.bandeng.spreadsheet.MemoryBudget;
import org.bandeng.spreadsheet.Sheet;
import org.bandeng.spreadsheet.Spreadsheets;
import org.bandeng.spreadsheet.Table;
import org.bandeng.spreadsheet.UnreadableSpreadsheetException;

/** Reads files of places and people, without a database. The places come first, so the people may refer to them. */
final class DirectoryReader {

    /** What a place or a role takes until it has been compared and written. Ranges let one row name hundreds. */
    private static final long IMPORTED_ROW_BYTES = 500;

    private final KnownPlaces known;
    private final KnownOrganisations organisations;
    private final DirectoryRows stored;
    private final Set<String> roles;
    private final Findings findings;
    private final boolean offline;
    private final MemoryBudget budget = new MemoryBudget();

    /**
     * What files say.
     *
     * @param rows meaningless unless the reading is complete
     * @param organisations the kinds of those that are not stored yet, by their names
     */
    record Result(DirectoryRows rows, Map<String, Organisation.Kind> organisations, DirectoryReading reading) {

        /** Returns the rows, or throws a {@link DirectoryMistakesException}. */
        DirectoryRows completeRows() {
            reading.requireComplete();
            return rows;
        }
    }

    /**
     * Creates a reader for one use.
     *
     * @param roles the roles that get tickets; empty if they are not to be checked
     * @param answers the user's answers to the questions of an earlier reading
     */
    DirectoryReader(PlaceDirectory directory, DirectoryRows stored, Set<String> roles, Map<String, String> answers) {
        this(directory, Organisations.NONE, stored, roles, answers);
    }

    DirectoryReader(
            PlaceDirectory directory,
            Organisations organisations,
            DirectoryRows stored,
            Set<String> roles,
            Map<String, String> answers) {
        this(directory, organisations, stored, roles, answers, false);
    }

    private DirectoryReader(
            PlaceDirectory directory,
            Organisations organisations,
            DirectoryRows stored,
            Set<String> roles,
            Map<String, String> answers,
            boolean offline) {
        this.known = new KnownPlaces(directory);
        this.organisations = new KnownOrganisations(organisations, known);
        this.stored = stored;
        this.roles = roles;
        this.findings = new Findings(answers, budget);
        this.offline = offline;
    }

    /** Creates a reader that knows nothing of what is stored. If the files have no places, any scope passes with a notice. */
    static DirectoryReader offline(Set<String> roles, Map<String, String> answers) {
        return new DirectoryReader(
                new PlaceDirectory(List.of()), Organisations.NONE, DirectoryRows.NONE, roles, answers, true);
    }

    Result read(List<NamedFile> files) {
        return read(files, Set.of());
    }

    /** @param formerStaff the codes of people who have left; the user is asked about their rows */
    Result read(List<NamedFile> files, Set<String> formerStaff) {
        try {
            return readAll(files, formerStaff);
        } catch (UnreadableSpreadsheetException overBudget) {
            String names = files.stream().map(NamedFile::name).collect(Collectors.joining(", "));
            return new Result(
                    DirectoryRows.NONE,
                    Map.of(),
                    new DirectoryReading(
                            List.of(DirectoryMistake.of(names, overBudget)),
                            List.of(),
                            List.of(),
                            List.of(),
                            List.of()));
        }
    }

    private Result readAll(List<NamedFile> files, Set<String> formerStaff) {
        PlacesReader places = new PlacesReader(known, organisations, stored.places());
        List<Consumer<PeopleReader>> afterPlaces = new ArrayList<>();
        // A telephone list or a rota adds to the staff sheet, whichever comes first.
        List<DirectoryTable> withoutAreas = new ArrayList<>();
        for (NamedFile file : files) {
            for (DirectoryTable table : tablesOf(file)) {
                budget.take(table.estimateBytes());
                if (!ScopeReader.namesAreas(table)) {
                    withoutAreas.add(table);
                } else if (table.mapping().listsPeople()) {
                    afterPlaces.add(people -> people.read(table));
                } else {
                    Map<DirectoryRow, List<Node>> placesByRow = places.read(table);
                    afterPlaces.add(people -> people.read(placesByRow));
                }
            }
            places.endFile();
        }
        List<DirectoryFile.Row> placeRows = places.rows();
        organisations.assign(
                stored.with(new DirectoryRows(placeRows, List.of())).places());
        PeopleReader people = new PeopleReader(
                known,
                organisations,
                stored.people(),
                formerStaff,
                roles,
                !offline || !known.compounds().isEmpty());
        afterPlaces.forEach(step -> step.accept(people));
        withoutAreas.forEach(people::read);
        DirectoryRows rows = new DirectoryRows(people.withGrids(placeRows, stored), people.rows());
        budget.take(IMPORTED_ROW_BYTES * (rows.places().size() + rows.people().size()));
        return new Result(rows, organisations.added(), findings.toReading());
    }

    private List<DirectoryTable> tablesOf(NamedFile file) {
        List<Sheet> sheets;
        try {
            sheets = Spreadsheets.read(file.bytes(), budget).stream()
                    .filter(sheet -> !sheet.rows().isEmpty())
                    .toList();
        } catch (UnreadableSpreadsheetException e) {
            findings.add(DirectoryMistake.of(file.name(), e));
            return List.of();
        }
        if (sheets.isEmpty()) {
            findings.add(DirectoryMistake.of(file.name(), Kind.EMPTY));
        }
        List<DirectoryTable> tables = new ArrayList<>();
        for (int i = 0; i < sheets.size(); i++) {
            Sheet sheet = sheets.get(i);
            String name = sheet.name().isEmpty() ? String.valueOf(i + 1) : sheet.name();
            String label = sheets.size() == 1 ? file.name() : "%s [%s]".formatted(file.name(), name);
            if (sheets.size() == 1 || isWanted(label, sheet)) {
                Table.findAll(
                                sheet,
                                header -> Field.of(header).isPresent()
                                        || roles.contains(header)
                                        || ShopColumns.isHeader(header))
                        .forEach(table -> tables.add(new DirectoryTable(file.name(), label, table, roles, findings)));
            }
        }
        return usable(tables);
    }

    private boolean isWanted(String label, Sheet sheet) {
        if (!sheet.hidden() && !sheet.isSample() && !RowDoubts.isGone(sheet.name())) {
            return true;
        }
        DirectoryMistake doubt = DirectoryMistake.of(label, sheet.hidden() ? Kind.HIDDEN_SHEET : Kind.SAMPLE_SHEET);
        return findings.ask(doubt, Options.of(LEAVE_OUT, READ, LEAVE_OUT)).equals(READ);
    }

    /** A table that is not understood is left out if the file has another, and else an error. */
    private List<DirectoryTable> usable(List<DirectoryTable> tables) {
        List<DirectoryTable> usable =
                tables.stream().filter(table -> table.mapping().isUsable()).toList();
        for (DirectoryTable table : tables) {
            table.describe();
            if (usable.isEmpty()) {
                findings.add(DirectoryMistake.of(table.label(), Kind.NO_TABLE, table.header()));
            } else if (!usable.contains(table)) {
                table.reportLeftOut();
            }
        }
        return usable;
    }
}
