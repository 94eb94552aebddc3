package org.bandeng.directory;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bandeng.chinese.Excerpt;
import org.bandeng.spreadsheet.CellText;
import org.bandeng.spreadsheet.ColumnNames;
import org.bandeng.spreadsheet.Sheet;
import org.bandeng.spreadsheet.Table;

/** Notices when two phases or zones of a compound each have a building of one name. Their rows must not be joined. */
public final class CompoundParts {

    private static final Set<String> HEADERS =
            Set.of("期", "期数", "期别", "分期", "区", "分区", "区域", "区号", "片区", "苑区", "园区", "组团", "地块");

    private static final int MAX_PART_LENGTH = 100;

    private final Map<Integer, String> partsByRow = new HashMap<>();
    private final Map<String, String> partsByBuilding = new HashMap<>();

    public CompoundParts(Table table) {
        List<Table.Column> columns = table.columns().stream()
                .filter(column ->
                        HEADERS.contains(ColumnNames.plain(column.header()).replaceAll("^所[属在]|名称$", "")))
                .toList();
        Map<Table.Column, String> above = new LinkedHashMap<>();
        Map<String, String> parts = new HashMap<>();
        for (Sheet.Row row : columns.isEmpty() ? List.<Sheet.Row>of() : table.rows()) {
            columns.stream()
                    .filter(column -> !row.cell(column).isEmpty() && !CellText.isDitto(row.cell(column)))
                    .forEach(column -> above.put(column, row.cell(column)));
            partsByRow.put(
                    row.number(),
                    parts.computeIfAbsent(
                            Excerpt.start(String.join(" ", above.values()), MAX_PART_LENGTH), part -> part));
        }
    }

    /** Two parts that have the same building. */
    public record Clash(String first, String second) {}

    /** Records which building a row is about. Empty unless an earlier row had it in another part. */
    public Optional<Clash> add(int row, String building) {
        String part = partsByRow.getOrDefault(row, "");
        String earlier = part.isEmpty() ? null : partsByBuilding.putIfAbsent(building, part);
        return Optional.ofNullable(earlier).filter(first -> !first.equals(part)).map(first -> new Clash(first, part));
    }
}
