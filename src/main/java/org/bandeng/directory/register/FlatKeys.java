package org.bandeng.directory.register;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.bandeng.directory.WrittenAddress;
import org.bandeng.directory.register.Findings.Kind;
import org.bandeng.directory.register.RegisterColumns.Meaning;
import org.bandeng.spreadsheet.CellText;
import org.bandeng.spreadsheet.ColumnNames;
import org.bandeng.spreadsheet.MemoryBudget;
import org.bandeng.spreadsheet.Sheet;
import org.bandeng.spreadsheet.Table;

/** Finds the flats of people who stand in a table of their own, by a column that both tables have: 业主编号 or 房屋编号. */
final class FlatKeys {

    /** A plain 编号 or 序号 only counts the rows of each table. */
    private static final Pattern KEY =
            Pattern.compile("(?:业主|客户|住户|户主|产权人|房屋|房产|房间|房源|资源|家庭|户)(?:编号|编码|代码|id)|户号|业主号|客户号");

    private static final int KEY_BYTES = 250;

    private final MemoryBudget budget;
    private final IdentityHashMap<Table, Table.Column> linked = new IdentityHashMap<>();
    private final Set<String> headers = new HashSet<>();
    private final Map<List<String>, Set<Register.Address>> flats = new HashMap<>();
    private final Map<List<String>, String> names = new HashMap<>();

    FlatKeys(MemoryBudget budget) {
        this.budget = budget;
    }

    /** Looks for a key that a table of people without addresses shares with one of the tables of flats. */
    void link(Table people, List<Table> ofFlats) {
        Optional<Table.Column> key = people.columns().stream()
                .filter(column -> KEY.matcher(headerOf(column)).matches() && people.hasValues(column))
                .filter(column -> ofFlats.stream()
                        .flatMap(table -> table.columns().stream())
                        .anyMatch(other -> headerOf(other).equals(headerOf(column))))
                .min(Comparator.comparing(column -> !isOfFlat(column)));
        key.ifPresent(column -> {
            linked.put(people, column);
            headers.add(headerOf(column));
        });
    }

    /** Whether a table has no address, or only a 房屋编号 such as F0012, which names no building. */
    static boolean lacksAddresses(Table table, RegisterColumns columns) {
        return !columns.has(Meaning.ADDRESS)
                && columns.first(Meaning.ROOM)
                        .map(room -> !columns.has(Meaning.BUILDING)
                                && KEY.matcher(headerOf(room)).matches()
                                && table.rows().stream()
                                        .allMatch(row -> WrittenAddress.parse(row.cell(room))
                                                .isEmpty()))
                        .orElse(true);
    }

    /** Returns the key of a table of people; empty for a table of flats. */
    Optional<Table.Column> keyOf(Table table) {
        return Optional.ofNullable(linked.get(table));
    }

    boolean isKey(Table.Column column) {
        return !headers.isEmpty() && headers.contains(headerOf(column));
    }

    void remember(Table table, Sheet.Row row, Register.Address flat) {
        for (Table.Column column : table.columns()) {
            if (isKey(column) && !row.cell(column).isEmpty()) {
                budget.take(KEY_BYTES);
                flats.computeIfAbsent(valueOf(column, row), key -> new HashSet<>())
                        .add(flat);
            }
        }
    }

    /**
     * Returns the flats of a row of people. An owner may have several.
     *
     * @throws RowMistakeException if the key is not unique, as when each building counts from 1
     */
    Set<Register.Address> flatsOf(Table.Column key, Sheet.Row row, String name) {
        Set<Register.Address> found = flats.getOrDefault(valueOf(key, row), Set.of());
        boolean otherPerson = !name.isEmpty()
                && !names.computeIfAbsent(valueOf(key, row), any -> name).equals(name);
        RowMistakeException.require(found.size() < 2 || !(isOfFlat(key) || otherPerson), Kind.UNCLEAR_KEY, key.name());
        return found;
    }

    private static boolean isOfFlat(Table.Column key) {
        return headerOf(key).matches("[房资].*");
    }

    /** One sheet may hold 007 as text, and the other as the number 7. */
    private static List<String> valueOf(Table.Column key, Sheet.Row row) {
        return List.of(
                headerOf(key), CellText.fold(CellText.asDigits(row.cell(key))).replaceFirst("^0+(?=[0-9]+$)", ""));
    }

    private static String headerOf(Table.Column column) {
        return ColumnNames.plain(column.header());
    }
}
