package org.bandeng.directory.importer;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.directory.CompoundParts;
import org.bandeng.directory.importer.ColumnMapping.Dialect;
import org.bandeng.directory.importer.DirectoryMistake.Kind;
import org.bandeng.directory.importer.Findings.Options;
import org.bandeng.spreadsheet.CellText;
import org.bandeng.spreadsheet.Sheet;
import org.bandeng.spreadsheet.Table;
import org.bandeng.spreadsheet.Table.Column;

/** A table of places or people whose columns have a meaning. It reports the columns and rows that it leaves out. */
final class DirectoryTable {

    /** Longer cells are refused before any pattern sees them. */
    private static final int MAX_CELL_LENGTH = 2_000;

    private static final int EXCERPT_LENGTH = 30;

    private static final Set<String> NOTHING =
            Set.of("无", "暂无", "/", "\\", "-", "--", "—", "——", "－", "／", "n/a", "N/A");

    /** What a row takes with its place or role, and a cell that is read with what may be said about it. */
    private static final int ROW_BYTES = 400;

    private static final int CELL_BYTES = 130;

    private final String file;
    private final String label;
    private final Table table;
    private final Findings findings;
    private final ColumnMapping mapping;
    private final CompoundParts parts;
    private final RowDoubts doubts;
    private final boolean mayCountUnits;

    /** The position of each column among those that are read, by its index. */
    private final Map<Integer, Integer> slots = new HashMap<>();

    private final Map<Field, List<Column>> columns = new EnumMap<>(Field.class);

    /** @param label the names of the file and the sheet, for messages */
    DirectoryTable(String file, String label, Table table, Set<String> roles, Findings findings) {
        this.file = file;
        this.label = label;
        this.table = table;
        this.findings = findings;
        boolean titleNamesRole = titles().stream()
                .anyMatch(title -> roles.stream().anyMatch(title::contains) || UsualRoles.namesStaff(title));
        mapping = new ColumnMapping(table, column -> findings.answerTo(idOf(column)), roles, titleNamesRole);
        Stream.of(Field.values()).forEach(field -> columns.put(field, mapping.columnsOf(field)));
        columns.values().stream()
                .flatMap(List::stream)
                .forEach(column -> slots.putIfAbsent(column.index(), slots.size()));
        parts = new CompoundParts(table);
        // The name of a workbook may speak of any of its sheets.
        doubts = new RowDoubts(
                table,
                mapping,
                titles().stream()
                        .filter(title -> label.equals(file) || !file.startsWith(title + "."))
                        .toList());
        mayCountUnits = mapping.mayCountUnits();
    }

    /** Estimates the heap that {@link #rows} and their readers will take. */
    long estimateBytes() {
        return (long) table.rows().size() * (ROW_BYTES + CELL_BYTES * slots.size());
    }

    int slotCount() {
        return slots.size();
    }

    /** Returns where a row keeps a column's text; negative for a column that is not read. */
    int slotOf(Column column) {
        return slots.getOrDefault(column.index(), -1);
    }

    ColumnMapping mapping() {
        return mapping;
    }

    CompoundParts parts() {
        return parts;
    }

    boolean mayCountUnits() {
        return mayCountUnits;
    }

    Dialect dialect() {
        return mapping.dialect();
    }

    String label() {
        return label;
    }

    boolean has(Field field) {
        return !columnsOf(field).isEmpty();
    }

    List<Column> columnsOf(Field field) {
        return columns.getOrDefault(field, List.of());
    }

    /** Returns the file's own header for a field; empty if it has no such column. */
    String headerOf(Field field) {
        return has(field) ? columnsOf(field).get(0).name() : "";
    }

    /** Returns the texts that may say what the table is about: the sheet's name, the rows above it, the file's name. */
    List<String> titles() {
        Stream<String> above = table.skipped().stream()
                .filter(skipped -> skipped.reason() == Table.Reason.TITLE)
                .map(skipped -> excerpt(skipped.row()));
        return Stream.of(Stream.of(table.sheet().name()), above, Stream.of(file.replaceFirst("\\.[A-Za-z]+$", "")))
                .flatMap(titles -> titles)
                .filter(title -> !title.isEmpty())
                .toList();
    }

    /** Returns the start of the header, to show what was taken for it. */
    String header() {
        return excerpt(table.columns().stream().map(Column::header).collect(Collectors.joining(" ")));
    }

    void reportLeftOut() {
        findings.notice(label, table.headerRow(), "", Notice.SHEET_LEFT_OUT, header());
        Stream.concat(table.rows().stream(), table.skipped().stream().map(Table.Skipped::row))
                .forEach(row -> findings.notice(label, row.number(), "", Notice.SHEET_LEFT_OUT, header()));
    }

    /** Records what each column is read as, so that the user can change it. */
    void describe() {
        List<DirectoryReading.ColumnChoice> choices = new ArrayList<>();
        for (Column column : table.columns()) {
            Optional<Field> field = mapping.fieldOf(column);
            String example = table.rows().stream()
                    .map(row -> row.cell(column))
                    .filter(cell -> field.isPresent() && !cell.isEmpty())
                    .findFirst()
                    .orElse("");
            choices.add(new DirectoryReading.ColumnChoice(
                    idOf(column),
                    excerpt((column.group() + " " + column.name()).strip()),
                    excerpt(example),
                    field.map(Field::code).orElse(DirectoryQuestion.LEAVE_OUT)));
        }
        String content = !mapping.isUsable() ? "nothing" : mapping.listsPeople() ? "people" : "places";
        findings.add(new DirectoryReading.Layout(label, content, table.rows().size(), choices));
    }

    /**
     * Returns the rows that can be read, and reports all others.
     *
     * @param isHeading whether a text that is alone in its row names the compound of the next rows
     */
    List<DirectoryRow> rows(Predicate<String> isHeading) {
        if (!reportColumns()) {
            return List.of();
        }
        NavigableMap<Integer, String> headings = reportSkippedRows();
        int width = table.width();
        List<DirectoryRow> rows = new ArrayList<>();
        DirectoryRow previous = null;
        for (Sheet.Row row : table.rows()) {
            if (isLoneText(row) && isHeading.test(row.texts().get(0))) {
                headings.put(row.number(), row.texts().get(0));
                findings.notice(label, row.number(), "", Notice.HEADING, excerpt(row));
            } else if (fitsHeader(row, width)) {
                Map.Entry<Integer, String> heading = headings.floorEntry(row.number());
                DirectoryRow read = new DirectoryRow(
                        this, findings, row.number(), heading == null ? "" : heading.getValue(), previous);
                if (!isWanted(row, read.heading())) {
                    // The empty cells of the next rows may continue those of this one.
                    table.columns().forEach(column -> read.put(column, row.cell(column)));
                    previous = read;
                } else if (fill(read, row)) {
                    rows.add(read);
                    previous = read;
                }
            }
        }
        return List.copyOf(rows);
    }

    private boolean reportColumns() {
        table.columns().stream()
                .filter(column -> mapping.fieldOf(column).isEmpty())
                .forEach(column -> findings.notice(label, 0, excerpt(column.name()), Notice.COLUMN_LEFT_OUT, ""));
        mapping.unreadAreas()
                .forEach(column -> findings.ask(
                        new DirectoryMistake(label, 0, excerpt(column.name()), Kind.AREA_COLUMN, List.of()),
                        Options.of("", DirectoryQuestion.LEAVE_OUT)));
        mapping.unreadPlaces()
                .ifPresent(column -> findings.ask(
                        new DirectoryMistake(label, 0, excerpt(column.name()), Kind.PLACE_COLUMN, List.of()),
                        Options.of("", DirectoryQuestion.LEAVE_OUT)));
        List<List<Column>> twice = Stream.of(Field.values())
                .filter(field -> !field.isRepeatable())
                .map(this::columnsOf)
                .filter(rivals -> rivals.size() > 1)
                .toList();
        twice.forEach(rivals -> findings.add(new DirectoryMistake(
                label,
                table.headerRow(),
                rivals.get(1).name(),
                Kind.COLUMN_TWICE,
                List.of(rivals.get(0).name()))));
        return twice.isEmpty();
    }

    private NavigableMap<Integer, String> reportSkippedRows() {
        NavigableMap<Integer, String> headings = new TreeMap<>();
        for (Table.Skipped skipped : table.skipped()) {
            Sheet.Row row = skipped.row();
            findings.notice(
                    label, row.number(), "", Notice.valueOf(skipped.reason().name()), excerpt(row));
            if (skipped.reason() == Table.Reason.HEADING) {
                headings.put(row.number(), excerpt(row));
            }
        }
        if (table.rows().isEmpty()) {
            findings.notice(label, 0, "", Notice.NO_ROWS, "");
        }
        return headings;
    }

    private boolean isLoneText(Sheet.Row row) {
        return dialect() == Dialect.OFFICE
                && table.columns().size() > 1
                && row.texts().size() == 1
                && row.texts().get(0).length() <= EXCERPT_LENGTH
                && Stream.of(Field.COMPOUND, Field.SPOT)
                        .flatMap(field -> columnsOf(field).stream())
                        .allMatch(column -> row.cell(column).isEmpty());
    }

    /** A stray separator moves values into the wrong columns. Excel itself leaves out separators at the end of a row. */
    private boolean fitsHeader(Sheet.Row row, int width) {
        int cells = row.cells().size();
        if (!table.sheet().delimited() || cells == width) {
            return true;
        }
        // In the export's format a missing scope would mean everywhere.
        if (cells < width && !(dialect() == Dialect.EXPORT && mapping.listsPeople())) {
            findings.notice(label, row.number(), "", Notice.SHORT_ROW, String.valueOf(width));
            return true;
        }
        boolean fits =
                cells > width && row.cells().subList(width, cells).stream().allMatch(String::isEmpty);
        if (fits) {
            findings.notice(label, row.number(), "", Notice.LONG_ROW, String.valueOf(width));
        } else {
            findings.add(new DirectoryMistake(
                    label, row.number(), "", Kind.CELLS, List.of(String.valueOf(cells), String.valueOf(width))));
        }
        return fits;
    }

    private boolean isWanted(Sheet.Row row, String heading) {
        if (row.hidden()
                && !isRead(
                        new DirectoryMistake(label, row.number(), "", Kind.HIDDEN_ROWS, List.of()),
                        DirectoryQuestion.READ)) {
            return false;
        }
        return doubts.about(row, heading).stream()
                .allMatch(doubt -> isRead(
                        new DirectoryMistake(
                                label,
                                row.number(),
                                excerpt(doubt.column()),
                                doubt.kind(),
                                List.of(excerpt(doubt.found()))),
                        doubt.likely()));
    }

    private boolean isRead(DirectoryMistake doubt, String likely) {
        return findings.ask(doubt, Options.of(likely, DirectoryQuestion.READ, DirectoryQuestion.LEAVE_OUT))
                .equals(DirectoryQuestion.READ);
    }

    /** Copies the cells, and returns whether all are sound. */
    private boolean fill(DirectoryRow read, Sheet.Row row) {
        boolean sound = true;
        for (Column column : table.columns()) {
            String text = row.cell(column);
            Field field = mapping.fieldOf(column).orElse(null);
            if (field == null || field == Field.PHONE) {
                read.put(column, columnsOf(Field.PHONE).contains(column) ? excerpt(CellText.asDigits(text)) : "");
            } else if (isSound(read, column, field, text)) {
                read.put(column, meaning(read, column, text));
            } else {
                sound = false;
            }
        }
        return sound;
    }

    private boolean isSound(DirectoryRow row, Column column, Field field, String text) {
        boolean numbered = field == Field.BUILDING || field == Field.UNIT || field == Field.SCOPE;
        if (text.length() > MAX_CELL_LENGTH) {
            row.mistake(column.name(), Kind.TOO_LONG, excerpt(text), String.valueOf(MAX_CELL_LENGTH));
        } else if (CellText.isSpoiled(text)) {
            row.mistake(column.name(), Kind.SPOILED, text);
        } else if (field == Field.BUILDING && text.equals(column.header())) {
            // A merged cell reaches down into a row of the header that was taken for data.
            row.mistake(column.name(), Kind.NO_NUMBER, text);
        } else if (numbered && CellText.isDate(text)) {
            row.mistake(column.name(), Kind.DATE, text);
        } else {
            if (text.contains("?") || text.contains("\uFFFD")) {
                row.notice(column.name(), Notice.LOST_CHARACTER, excerpt(text));
            }
            return true;
        }
        return false;
    }

    private String meaning(DirectoryRow row, Column column, String text) {
        if (dialect() == Dialect.EXPORT) {
            return text;
        }
        if (CellText.isDitto(text) && !row.above(column).isEmpty()) {
            row.readAs(column.name(), text, row.above(column));
            return row.above(column);
        }
        // An office that is none differs from an empty one, which is the compound's.
        if (NOTHING.contains(text) && !columnsOf(Field.OFFICE).contains(column)) {
            row.readAs(column.name(), text, "");
            row.markEmpty(column);
            return "";
        }
        return text;
    }

    private String idOf(Column column) {
        return Findings.idOf(List.of(label, table.headerRow(), column.index()));
    }

    private static String excerpt(Sheet.Row row) {
        return excerpt(String.join(" ", row.texts()));
    }

    /** Cuts a text to a length for messages. */
    static String excerpt(String text) {
        return text.codePointCount(0, text.length()) > EXCERPT_LENGTH
                ? CellText.oneLine(text.substring(0, text.offsetByCodePoints(0, EXCERPT_LENGTH))) + "…"
                : CellText.oneLine(text);
    }
}
