package org.bandeng.directory.importer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Trade;
import org.bandeng.directory.importer.ColumnMapping.Dialect;
import org.bandeng.directory.importer.DirectoryMistake.Kind;
import org.bandeng.directory.importer.Findings.Options;
import org.bandeng.spreadsheet.Table.Column;

/** Reads the titles of the people in one table. */
@RequiredArgsConstructor
final class RoleReader {

    private static final int MAX_ROLE_LENGTH = 100;
    private static final Set<String> NO_ROLE = Set.of("负责人", "责任人", "包联人");

    /** The roles that get tickets; empty if they are not to be checked. */
    private final Set<String> roles;

    private final ScopeReader scopes;
    private final CompoundHints hints;
    private final Employers employers;
    private final HeldPosts held;
    private final Map<String, List<String>> rolesByTitle = new HashMap<>();

    /** Returns a person's titles. What the table has no column for stays as it is. */
    List<String> rolesOf(DirectoryRow row, String code) {
        List<String> kept = keptTitles(row, held.titlesOf(code));
        if (!kept.isEmpty()) {
            return kept;
        }
        return rolesIn(row).stream()
                .flatMap(title -> withKeptDetail(row, code, title).stream())
                .distinct()
                .toList();
    }

    /** Only a full staff sheet with departments or employers takes the 工程部 from a 主管（工程部）. */
    private List<String> withKeptDetail(DirectoryRow row, String code, String title) {
        boolean complete =
                ScopeReader.namesAreas(row.table()) && row.table().mapping().has(Field.DEPARTMENT, Field.EMPLOYER);
        List<String> titles = complete || !row.is(Dialect.OFFICE) ? List.of(title) : held.fullTitles(code, title);
        row.readAs(Field.ROLE, title, String.join(" + ", titles));
        return titles;
    }

    /** Returns the titles that stay because the table has none, or only departments; empty if the row decides. */
    private List<String> keptTitles(DirectoryRow row, List<String> titles) {
        boolean departments = row.table().headerOf(Field.ROLE).contains("部门");
        if (row.table().has(Field.ROLE) && !departments) {
            return List.of();
        }
        String group = departments ? row.cell(Field.ROLE) : titledRole(row);
        List<String> ofTrade = titles.stream()
                .filter(title -> HeldPosts.isSameTrade(title, group))
                .toList();
        if (!ofTrade.isEmpty()) {
            return ofTrade;
        }
        if (ScopeReader.namesAreas(row.table())) {
            return group.isEmpty() && titles.size() == 1 ? titles : List.of();
        }
        // Somebody who is known only by their department has changed it.
        boolean changed = departments
                ? titles.stream().allMatch(title -> title.matches(".*[部班组队]"))
                : !group.isEmpty() && !row.table().has(Field.DUTY);
        return changed ? List.of() : titles;
    }

    List<String> rolesIn(DirectoryRow row) {
        if (!row.table().has(Field.ROLE)) {
            return askForRole(row, row.table().headerOf(Field.NAME), titledRole(row));
        }
        Optional<String> cell = row.cellOrAbove(Field.ROLE);
        String written = cell.orElse("");
        if (written.isEmpty() || written.length() > MAX_ROLE_LENGTH) {
            cell.ifPresent(any -> row.mistake(Field.ROLE, Kind.NO_ROLE));
            return List.of();
        }
        String header = row.table().headerOf(Field.ROLE);
        if (roles.contains(written)) {
            return List.of(written);
        }
        if (!row.is(Dialect.OFFICE)) {
            String title = employers.completed(row, written);
            row.readAs(header, written, title);
            return checked(row, header, title).stream().toList();
        }
        List<String> listed = Stream.of(written.split("(?:[、,，;；/\\n]|(?<=..)兼任?(?!职))(?![^(（]*[)）])", -1))
                .map(role -> PersonNames.withoutPadding(role.strip()))
                .filter(role -> !role.isEmpty())
                .map(role -> roles.contains(role)
                        ? role
                        : employers.completed(row, UsualRoles.completed(role, detailsOf(row))))
                .toList();
        row.readAs(header, written, String.join(" + ", listed));
        return listed.stream()
                .flatMap(role -> checked(row, header, role).stream())
                .distinct()
                .toList();
    }

    /** A department is often written once for its rows, or as a heading. 负责区域 may name tasks. */
    private List<String> detailsOf(DirectoryRow row) {
        Stream<String> cells = row.table().columnsOf(Field.DEPARTMENT).stream()
                .map(column -> row.cell(column).isEmpty() && column.header().contains("部") && !row.startsEmployer()
                        ? row.above(column)
                        : row.cell(column));
        return Stream.concat(
                        cells,
                        Stream.of(
                                UsualRoles.departmentIn(row.cell(Field.EMPLOYER)),
                                hints.isCompound(row.heading()) ? "" : row.heading(),
                                scopes.tasksIn(row)))
                .toList();
    }

    /** Returns the one role that the row's heading or the nearest title names; empty if there is none, or several. */
    private String titledRole(DirectoryRow row) {
        boolean titlesApply = row.heading().isEmpty() || hints.of(row).isPresent();
        return Stream.concat(Stream.of(row.heading()), titlesApply ? row.table().titles().stream() : Stream.empty())
                .map(title -> rolesByTitle.computeIfAbsent(title, any -> UsualRoles.inTitle(title, roles)))
                .filter(named -> !named.isEmpty())
                .findFirst()
                .filter(named -> named.size() == 1)
                .map(named -> named.get(0))
                .orElse("");
    }

    List<String> roleOfColumn(DirectoryRow row, Column column) {
        String header = Field.of(column.header()).equals(Optional.of(Field.NAME)) ? column.group() : column.header();
        String role = Field.roleIn(header);
        boolean named = roles.contains(role) || Field.of(header).equals(Optional.of(Field.HOLDER));
        return named && !NO_ROLE.contains(role)
                ? checked(row, column.name(), role).stream().toList()
                : askForRole(
                        row, column.name(), row.table().mapping().listsPeople() ? "" : DirectoryQuestion.LEAVE_OUT);
    }

    private List<String> askForRole(DirectoryRow row, String column, String likely) {
        List<String> options = Stream.concat(roles.stream(), Stream.of(likely, DirectoryQuestion.LEAVE_OUT))
                .filter(each -> !each.isEmpty())
                .distinct()
                .toList();
        String answer = row.ask(column, Kind.WHICH_ROLE, new Options(options, likely, false), row.section());
        return answer.isEmpty() || answer.equals(DirectoryQuestion.LEAVE_OUT) ? List.of() : List.of(answer);
    }

    /** A title that names no trade gets no tickets by itself. The user may say which role is meant. */
    private Optional<String> checked(DirectoryRow row, String column, String role) {
        if (roles.isEmpty() || roles.contains(role) || !Trade.of(role).isEmpty()) {
            return Optional.of(role);
        }
        List<String> options = new ArrayList<>(List.of(role));
        options.addAll(roles);
        options.add(DirectoryQuestion.LEAVE_OUT);
        return Optional.of(row.ask(
                        column, Kind.UNKNOWN_ROLE, new Options(options, role, false), role, String.join("、", roles)))
                .filter(answer -> !answer.equals(DirectoryQuestion.LEAVE_OUT));
    }
}
