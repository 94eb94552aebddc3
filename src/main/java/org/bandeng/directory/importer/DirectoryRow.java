package org.bandeng.directory.importer;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bandeng.directory.importer.ColumnMapping.Dialect;
import org.bandeng.directory.importer.DirectoryMistake.Kind;
import org.bandeng.directory.importer.Findings.Options;
import org.bandeng.spreadsheet.Table.Column;
import org.jspecify.annotations.Nullable;

/** A row of a {@link DirectoryTable}. What is reported through it gets the file's name, the row's number and the header. */
final class DirectoryRow {

    private final DirectoryTable table;
    private final Findings findings;
    private final int number;
    private final String heading;

    /** Only the columns that are read, by {@link DirectoryTable#slotOf}. */
    private final String[] cells;

    private final String[] above;

    /** @param heading the text across the table that this row stands under; empty if there is none */
    DirectoryRow(DirectoryTable table, Findings findings, int number, String heading, @Nullable DirectoryRow previous) {
        this.table = table;
        this.findings = findings;
        this.number = number;
        this.heading = heading;
        cells = new String[table.slotCount()];
        Arrays.fill(cells, "");
        above = cells.clone();
        if (previous != null && previous.heading.equals(heading)) {
            Arrays.setAll(above, slot -> previous.above[slot]);
            // The buildings of one compound say nothing about those of the next.
            if (previous.startsCompound()) {
                table.columnsOf(Field.BUILDING).forEach(this::markEmpty);
            }
            if (previous.startsEmployer()) {
                table.columnsOf(Field.DEPARTMENT).forEach(this::markEmpty);
            }
            Arrays.setAll(above, slot -> previous.cells[slot].isEmpty() ? above[slot] : previous.cells[slot]);
        }
    }

    DirectoryTable table() {
        return table;
    }

    int number() {
        return number;
    }

    String heading() {
        return heading;
    }

    /** Returns the heading for use in a message, so that the rows under each get their own question. */
    String section() {
        return heading.isEmpty() ? "" : " (" + heading + ")";
    }

    boolean is(Dialect dialect) {
        return table.dialect() == dialect;
    }

    void put(Column column, String text) {
        if (table.slotOf(column) >= 0) {
            cells[table.slotOf(column)] = text;
        }
    }

    /** Records that a cell says "none", so that it is not taken for the rest of a merged cell. */
    void markEmpty(Column column) {
        above[table.slotOf(column)] = "";
    }

    String cell(Column column) {
        return table.slotOf(column) < 0 ? "" : cells[table.slotOf(column)];
    }

    /** Returns a field's text, a line for each column that has any; empty if the table has no such column. */
    String cell(Field field) {
        List<Column> columns = table.columnsOf(field);
        return columns.size() == 1
                ? cell(columns.get(0))
                : columns.stream()
                        .map(this::cell)
                        .filter(text -> !text.isEmpty())
                        .collect(Collectors.joining("\n"));
    }

    /** Returns the nearest text above a cell; empty if there is none. */
    String above(Column column) {
        return table.slotOf(column) < 0 ? "" : above[table.slotOf(column)];
    }

    String above(Field field) {
        return table.has(field) ? above(table.columnsOf(field).get(0)) : "";
    }

    /** Whether the row names another compound than the rows above. */
    boolean startsCompound() {
        return !cell(Field.COMPOUND).isEmpty() && !cell(Field.COMPOUND).equals(above(Field.COMPOUND));
    }

    /** Whether the row names another employer than the rows above, whose departments then do not continue. */
    boolean startsEmployer() {
        return !cell(Field.EMPLOYER).isEmpty() && !cell(Field.EMPLOYER).equals(above(Field.EMPLOYER));
    }

    /** Asks whether an empty cell continues the one above, as merged cells do after they were saved as CSV. */
    String askIfAbove(Field field, String likely, String otherwise) {
        return ask(table.headerOf(field), Kind.BLANK, Options.of(likely, DirectoryQuestion.ABOVE, otherwise));
    }

    /** Returns an optional cell of a row that continues the one above. Unless the user says so, an empty one stays empty. */
    String continuedCell(Field field) {
        boolean continued = cell(field).isEmpty()
                && !above(field).isEmpty()
                && askIfAbove(field, DirectoryQuestion.EMPTY, DirectoryQuestion.EMPTY)
                        .equals(DirectoryQuestion.ABOVE);
        return continued ? above(field) : cell(field);
    }

    /** Returns a required cell; empty if its row is left out or waits for an answer. */
    Optional<String> cellOrAbove(Field field) {
        if (!cell(field).isEmpty() || is(Dialect.EXPORT) || above(field).isEmpty()) {
            return Optional.of(cell(field));
        }
        return Optional.of(above(field))
                .filter(text ->
                        askIfAbove(field, "", DirectoryQuestion.LEAVE_OUT).equals(DirectoryQuestion.ABOVE));
    }

    /** Returns the answer; empty while there is none. */
    String ask(String column, Kind kind, Options options, String... found) {
        return findings.ask(new DirectoryMistake(table.label(), number, column, kind, List.of(found)), options);
    }

    void mistake(Field field, Kind kind, String... found) {
        mistake(table.headerOf(field), kind, found);
    }

    void mistake(String column, Kind kind, String... found) {
        findings.add(new DirectoryMistake(table.label(), number, column, kind, List.of(found)));
    }

    void notice(String column, Notice notice, String example) {
        findings.notice(table.label(), number, column, notice, example);
    }

    /** Tells the user how a text was understood, unless it was taken as it is. */
    void readAs(String column, String written, String read) {
        if (!written.equals(read)) {
            String shown = read.isEmpty() ? "∅" : read.length() > 80 ? DirectoryTable.excerpt(read) : read;
            notice(column, Notice.READ_AS, DirectoryTable.excerpt(written) + " → " + shown);
        }
    }

    void readAs(Field field, String written, String read) {
        readAs(table.headerOf(field), written, read);
    }
}
