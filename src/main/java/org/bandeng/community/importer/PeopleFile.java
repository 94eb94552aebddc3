package org.bandeng.community.importer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.community.importer.DirectoryMistake.Kind;

/**
 * Parses a CSV file with one area role per row, so a person may have several rows. The columns are name, role, scope, rank (1
 * is asked first) and duty (weekly hours; empty means always). The scope is a place's full name, or branch, grid and micro-grid
 * separated by {@code /}; empty means the whole community. The optional column code distinguishes people with the same name.
 */
public final class PeopleFile {

    static final List<String> COLUMNS = List.of("name", "role", "scope", "rank", "duty");
    static final String CODE = "code";

    private static final int MAX_NAME_LENGTH = 20;

    private PeopleFile() {}

    /**
     * One area role in the file.
     *
     * @param code distinguishes people with the same name; defaults to the name
     * @param scope the full name of a place or grid; empty for the whole community
     */
    public record Row(String code, String name, String role, String scope, int rank, String duty) {

        /** Returns the row's CSV cells. */
        List<String> cells() {
            return List.of(name, role, scope, String.valueOf(rank), duty, code.equals(name) ? "" : code);
        }
    }

    /** Reads the rows and records errors in {@code file}. */
    static List<Row> read(CsvFile file, Set<String> scopes) {
        List<Row> rows = new ArrayList<>();
        Map<String, String> names = new HashMap<>();
        Set<List<String>> posts = new HashSet<>();
        for (CsvFile.Row row : file.rows(COLUMNS)) {
            Row read = read(row, scopes);
            String before = names.put(read.code(), read.name());
            if (before != null && !before.equals(read.name())) {
                row.addMistake(CODE, Kind.CODE, read.code(), before);
            }
            if (!posts.add(List.of(read.code(), read.role(), read.scope()))) {
                row.addMistake("role", Kind.POST_TWICE, read.name(), read.role());
            }
            rows.add(read);
        }
        return rows;
    }

    private static Row read(CsvFile.Row row, Set<String> scopes) {
        String name = row.cell("name");
        if (name.isEmpty() || name.length() > MAX_NAME_LENGTH) {
            row.addMistake("name", Kind.NAME, String.valueOf(MAX_NAME_LENGTH));
        }
        if (row.cell("role").isEmpty()) {
            row.addMistake("role", Kind.NO_ROLE);
        }
        String scope = row.cell("scope");
        if (!scope.isEmpty() && !scopes.contains(scope)) {
            row.addMistake("scope", Kind.SCOPE, scope);
        }
        if (BusinessCalendar.parseDutyHours(row.cell("duty")).isEmpty()) {
            row.addMistake("duty", Kind.DUTY, row.cell("duty"));
        }
        String code = row.cell(CODE).isEmpty() ? name : row.cell(CODE);
        return new Row(code, name, row.cell("role"), scope, rank(row), row.cell("duty"));
    }

    private static int rank(CsvFile.Row row) {
        String rank = row.cell("rank");
        if (rank.isEmpty()) {
            return 1;
        }
        if (!rank.matches("[1-9][0-9]?")) {
            row.addMistake("rank", Kind.RANK, rank);
            return 1;
        }
        return Integer.parseInt(rank);
    }
}
