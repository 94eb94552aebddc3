package org.bandeng.spreadsheet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.bandeng.chinese.Excerpt;
import org.bandeng.spreadsheet.Sheet.Row;
import org.bandeng.spreadsheet.Table.Column;
import org.bandeng.spreadsheet.Table.Reason;
import org.bandeng.spreadsheet.Table.Skipped;

/** Tells the headers, titles, totals and remarks of a sheet from its data. */
final class TableFinder {

    /** The first header stands within this many rows with text. */
    private static final int HEADER_WITHIN = 30;

    /** Further tables are taken as data of the last one, where they cause errors. */
    private static final int MAX_TABLES = 200;

    /** Only the start of a cell tells a total or a remark. */
    private static final int START = 40;

    private static final Pattern TOTAL = Pattern.compile(
            "(?:[合总小共累]计|汇总|总数|(?:grand|sub)?total|sum)(?:[:(0-9共].*)?|.{1,20}(?:[合小总]计|汇总):?|.{0,6}共有?[0-9]+[个栋幢户人名条行].*");

    private static final Pattern NOTE = Pattern.compile("(?:备注|注意?|说明|填[表写]说明|例如?|示例|[制填][表报](?:人|单位|日期|时间)?"
            + "|审核人?|负责人|联系人|联系电话|日期|单位|导出时间|打印时间|notes?)[0-9]?:.*|[制填][表报]人.*|示例|样例|例|以下空白|第[0-9]+页.*|```.*");

    /** What makes a heading of a text that is alone in its row: 小区：翠竹苑, 人员名单. */
    private static final Pattern HEADING = Pattern.compile("[^0-9:]{1,10}:.*|.{2,}(?:表|名单|名册|台账)|以[上下].*");

    /** A cell of a row that explains the headers: （必填）, or the line under the header of a Markdown table. */
    private static final Pattern EXPLANATION = Pattern.compile("[(\\[].*[)\\]]|[必选]填.*|:?-{3,}:?");

    /** Most texts of a sheet repeat, but it may have a million that do not. */
    private static final int MAX_REMEMBERED = 2_000;

    private final Sheet sheet;
    private final List<Row> rows;
    private final Predicate<String> isHeader;
    private final Map<String, Boolean> known = new HashMap<>();

    TableFinder(Sheet sheet, Predicate<String> isHeader) {
        this.sheet = sheet;
        this.rows = sheet.rows();
        this.isHeader = isHeader;
    }

    /** The positions of a header's first and last row. They are equal unless it has two rows. */
    private record Header(int first, int last) {}

    List<Table> find() {
        List<Header> headers = rows.isEmpty() ? List.of() : headers();
        List<Table> tables = new ArrayList<>();
        for (int i = 0; i < headers.size(); i++) {
            int end = i + 1 < headers.size() ? headers.get(i + 1).first() : rows.size();
            tables.addAll(sideBySide(table(i == 0 ? 0 : headers.get(i).first(), headers.get(i), end)));
        }
        return tables;
    }

    /** A narrow list is often printed in two or three blocks, each under the same header. */
    private List<Table> sideBySide(Table table) {
        List<Column> columns = table.columns();
        List<String> names = columns.stream().map(Column::header).toList();
        int width = names.isEmpty() ? 0 : names.subList(1, names.size()).indexOf(names.get(0)) + 1;
        boolean blocks = width > 1
                && names.size() % width == 0
                && IntStream.range(0, names.size())
                        .allMatch(at -> names.get(at).equals(names.get(at % width))
                                && columns.get(at).group().isEmpty())
                && names.stream().anyMatch(this::isKnown);
        return blocks
                ? IntStream.range(0, names.size() / width)
                        .mapToObj(block -> block(table, columns.subList(block * width, (block + 1) * width)))
                        .toList()
                : List.of(table);
    }

    private Table block(Table table, List<Column> columns) {
        List<Row> filled = table.rows().stream()
                .filter(row ->
                        columns.stream().anyMatch(column -> !row.cell(column).isEmpty()))
                .toList();
        return new Table(sheet, table.headerRow(), columns, filled, table.skipped());
    }

    private List<Header> headers() {
        int best = IntStream.range(0, Math.min(rows.size(), HEADER_WITHIN))
                .boxed()
                .max(Comparator.<Integer>comparingLong(at -> knownCells(rows.get(at)))
                        .thenComparingInt(at -> knownCells(rows.get(at)) > 1
                                ? 0
                                : rows.get(at).texts().size()))
                .orElseThrow();
        List<Header> headers = new ArrayList<>();
        for (int at = 0; at < rows.size() && headers.size() < MAX_TABLES; at++) {
            Header last = headers.isEmpty() ? null : headers.get(headers.size() - 1);
            boolean free = last == null || (at > last.last() && !repeats(rows.get(at), last) && !continues(at, last));
            if (free && (at == best || isClearlyHeader(rows.get(at)))) {
                headers.add(headerAt(at, last == null));
            }
        }
        return headers;
    }

    /** A row whose first cells are as above may have little else than known words: 王秀兰, 独居, 高龄, 低保. */
    private boolean continues(int at, Header header) {
        return rows.get(at).number() == rows.get(at - 1).number() + 1
                && indent(rows.get(at)) > indent(rows.get(header.first()));
    }

    private static int indent(Row row) {
        return row.cells().indexOf(row.texts().get(0));
    }

    /** Above a later header stands the data of the table before it, so only the first may begin a row higher. */
    private Header headerAt(int at, boolean first) {
        if (at + 1 < rows.size() && isLowerHalf(rows.get(at), rows.get(at + 1))) {
            return new Header(at, at + 1);
        }
        boolean grouped =
                first && at > 0 && rows.get(at - 1).texts().size() > 1 && isLowerHalf(rows.get(at - 1), rows.get(at));
        return new Header(grouped ? at - 1 : at, at);
    }

    /** The lower half of a header has known names under a group's name, which leaves the cells to its right empty. */
    private boolean isLowerHalf(Row upper, Row lower) {
        return upper.number() + 1 == lower.number()
                && upper.texts().stream().noneMatch(TableFinder::isLabel)
                && lower.texts().stream().noneMatch(text -> text.matches("[0-9]+"))
                && IntStream.range(0, lower.cells().size())
                        .noneMatch(column -> isKnown(upper.cell(column))
                                && !lower.cell(column).isEmpty()
                                && !isKnown(lower.cell(column)))
                && IntStream.range(0, lower.cells().size())
                        .anyMatch(column -> upper.cell(column).isEmpty() && isKnown(lower.cell(column)));
    }

    private boolean isClearlyHeader(Row row) {
        if (row.cells().stream().anyMatch(cell -> !cell.isEmpty() && Character.isDigit(cell.charAt(0)))) {
            return false;
        }
        long count = knownCells(row);
        return count >= 2 && count * 3 > row.texts().size() * 2L;
    }

    private long knownCells(Row row) {
        // In 小区：, 翠竹苑, 负责人：, 张三 the known words label the cells beside them.
        return row.texts().stream().allMatch(TableFinder::isLabel)
                ? row.texts().stream().filter(this::isKnown).distinct().count()
                : row.texts().stream()
                        .filter(text -> !isLabel(text) && isKnown(text))
                        .distinct()
                        .count();
    }

    private static boolean isLabel(String text) {
        return text.contains(":") || text.contains("：");
    }

    private boolean isKnown(String text) {
        if (known.size() > MAX_REMEMBERED) {
            known.clear();
        }
        return !text.isEmpty() && known.computeIfAbsent(text, isHeader::test);
    }

    private boolean repeats(Row row, Header header) {
        return row.cells().equals(rows.get(header.first()).cells())
                || row.cells().equals(rows.get(header.last()).cells());
    }

    private Table table(int start, Header header, int end) {
        List<Row> data = new ArrayList<>();
        List<Skipped> skipped = new ArrayList<>();
        rows.subList(start, header.first()).forEach(row -> skipped.add(new Skipped(row, Reason.TITLE)));
        for (Row row : rows.subList(header.last() + 1, end)) {
            reasonToSkip(row, header).ifPresentOrElse(why -> skipped.add(new Skipped(row, why)), () -> data.add(row));
        }
        return new Table(sheet, rows.get(header.last()).number(), columns(header, data), data, skipped);
    }

    private Optional<Reason> reasonToSkip(Row row, Header header) {
        if (repeats(row, header)) {
            return Optional.of(Reason.HEADER);
        }
        List<String> starts = row.texts().stream()
                .limit(3)
                .map(text -> CellText.fold(Excerpt.start(text, START)))
                .toList();
        if (starts.stream().anyMatch(text -> TOTAL.matcher(text).matches() && isTotalAt(starts, text))) {
            return Optional.of(Reason.TOTAL);
        }
        if (NOTE.matcher(starts.get(0)).matches()
                || starts.stream().allMatch(text -> EXPLANATION.matcher(text).matches())) {
            return Optional.of(Reason.NOTE);
        }
        boolean alone = starts.size() == 1;
        boolean repeatsTitle =
                header.first() > 0 && row.cells().equals(rows.get(0).cells());
        return alone
                        && (row.wide()
                                || repeatsTitle
                                || HEADING.matcher(starts.get(0)).matches())
                ? Optional.of(Reason.HEADING)
                : Optional.empty();
    }

    /** 共48户 makes a total only at the start of a row. Further right, it is a remark about the row. */
    private static boolean isTotalAt(List<String> starts, String text) {
        return starts.indexOf(text) == 0 || text.endsWith("计");
    }

    private List<Column> columns(Header header, List<Row> data) {
        Row upper = rows.get(header.first());
        Row lower = rows.get(header.last());
        int width = Math.max(
                Math.max(upper.cells().size(), lower.cells().size()),
                data.stream().mapToInt(row -> row.cells().size()).max().orElse(0));
        List<Column> columns = new ArrayList<>();
        String group = "";
        for (int index = 0; index < width; index++) {
            group = upper.cell(index).isEmpty() ? group : upper.cell(index);
            String name = lower.cell(index).isEmpty() ? upper.cell(index) : lower.cell(index);
            Column column = new Column(
                    index, CellText.oneLine(name), name.isEmpty() || name.equals(group) ? "" : CellText.oneLine(group));
            if (!name.isEmpty()
                    || data.stream().anyMatch(row -> !row.cell(column).isEmpty())) {
                columns.add(column);
            }
        }
        return columns;
    }
}
