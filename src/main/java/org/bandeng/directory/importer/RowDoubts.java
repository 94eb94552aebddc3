package org.bandeng.directory.importer;

import static org.bandeng.directory.importer.DirectoryQuestion.LEAVE_OUT;
import static org.bandeng.directory.importer.DirectoryQuestion.READ;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.directory.importer.ColumnMapping.Dialect;
import org.bandeng.directory.importer.DirectoryMistake.Kind;
import org.bandeng.spreadsheet.CellText;
import org.bandeng.spreadsheet.ColumnNames;
import org.bandeng.spreadsheet.Sheet;
import org.bandeng.spreadsheet.Table;
import org.bandeng.spreadsheet.Table.Column;

/** Finds the rows of a table that may not describe the office as it usually is: people who have left, and rotas for certain days. */
final class RowDoubts {

    /** Many volunteers are 退休 by occupation, so that word says nothing. */
    private static final String LEFT = "离职|离任|调离|辞职|辞退|解聘|停用|禁用|作废|拆除|拆迁|注销|去世";

    private static final Pattern GONE = Pattern.compile("(?<![未不没拟待])已?(?:" + LEFT + ")|已(?:[拆故]|退出|删除|冻结)|[不非]在职");

    /** What may stand beside a word that is about the row itself, as in 2025年6月离职. */
    private static final Pattern DATE_ONLY = Pattern.compile("[-0-9./年月日于已()（） ]*");

    private static final Pattern GONE_HEADER =
            Pattern.compile("(?:是否)?已?(?:" + LEFT + "|删除|冻结|disabled)(?:状态|标记|日期|时间)?");
    private static final Pattern ACTIVE_HEADER = Pattern.compile("(?:是否)?(?:启用|在职|在岗|有效|enabled?|active)(?:状态|标记)?");
    private static final Pattern STATUS_HEADER = Pattern.compile(".*状态|启用/?[禁停]用|status");
    private static final Pattern YES = Pattern.compile("1(?:\\.0+)?|[是y√✓✔]|yes|true|(?:19|20)[0-9]{2}[-./年0-9].*");
    private static final Pattern NO = Pattern.compile("0(?:\\.0+)?|[否n×x]|no|false");

    /** 五一小区 and 十一月 are no holidays. */
    private static final String HOLIDAY = "元旦|春节|除夕|过年|劳动节|端午|中秋|节假?日|假期|长假"
            + "|(?:清明|五一|国庆|(?<![第二三])十一)(?=节|放假|期间|黄金周|物业|[值排带]班|值守|\\P{IsHan}|$)"
            + "|[0-9]{1,2}月[0-9]{1,2}日?[-—~～至][0-9月]{1,5}日";

    private static final Pattern NAMES_HOLIDAY = Pattern.compile(HOLIDAY);
    private static final Pattern ONLY_HOLIDAY = Pattern.compile("仅?(?:" + HOLIDAY + ")(?:节|期间|假期|值班)*+");
    private static final Pattern USUAL_DAYS = Pattern.compile("工作日|日常|平时|含|除外");
    private static final Pattern ROTA = Pattern.compile("[值排带]班|值守|轮值");
    private static final Pattern DATE_HEADER = Pattern.compile("(?:值班|排班|带班|值守)?(?:日期?|时间)");
    private static final Pattern DAY = Pattern.compile(
            "[0-9一二三四五六七八九十]月[0-9一二三四五六七八九十]|[0-9][日号]|初[一二三四五六七八九十]|除夕|^(?:20[0-9]{2}[-./])?[0-9]{1,2}[./][0-9]{1,2}$|^4[0-9]{4}$");

    private final Table table;
    private final ColumnMapping mapping;
    private final boolean rota;
    private final List<Column> unread;

    /** The columns of dates, each with its first one. */
    private final Map<Column, String> dates = new LinkedHashMap<>();

    private final Optional<Doubt> ofAllRows;

    /**
     * A question about a row.
     *
     * @param found the words that raise it
     * @param likely whether the row is read or left out unless the user decides
     */
    record Doubt(Kind kind, String column, String found, String likely) {}

    /** @param titles what the table is called */
    RowDoubts(Table table, ColumnMapping mapping, List<String> titles) {
        this.table = table;
        this.mapping = mapping;
        unread = table.columns().stream()
                .filter(column -> mapping.fieldOf(column).isEmpty())
                .toList();
        rota = mapping.listsPeople()
                && (mapping.has(Field.DUTY)
                        || Stream.concat(
                                        titles.stream(),
                                        table.columns().stream().map(Column::header))
                                .anyMatch(ROTA.asPredicate()));
        table.columns().stream()
                .filter(column -> rota
                        && DATE_HEADER
                                .matcher(ColumnNames.plain(column.header()))
                                .matches())
                .forEach(column -> table.rows().stream()
                        .map(row -> row.cell(column))
                        .filter(RowDoubts::isDay)
                        .findFirst()
                        .ifPresent(day -> dates.put(column, day)));
        ofAllRows = titles.stream()
                .filter(this::announcesHoliday)
                .findFirst()
                .or(() -> table.columns().stream()
                        .map(Column::header)
                        .filter(header -> rota && isDay(header))
                        .findFirst())
                .map(words -> datedRota("", words));
    }

    /** Whether the name of a sheet or a heading says that its rows are void: 离职人员. */
    static boolean isGone(String title) {
        return GONE.matcher(title).lookingAt() && !title.startsWith("拆迁");
    }

    /** @param heading the text that the row stands under; may be empty */
    List<Doubt> about(Sheet.Row row, String heading) {
        Stream<Doubt> gone = table.columns().stream().flatMap(column -> gone(column, row.cell(column)).stream());
        return Stream.concat(Stream.concat(under(heading).stream(), ofAllRows.or(() -> dated(row)).stream()), gone)
                .toList();
    }

    private Optional<Doubt> under(String heading) {
        if (isGone(heading)) {
            return Optional.of(new Doubt(Kind.GONE, "", heading, LEAVE_OUT));
        }
        return Optional.of(datedRota("", heading)).filter(any -> announcesHoliday(heading));
    }

    private boolean announcesHoliday(String title) {
        return rota
                && NAMES_HOLIDAY.matcher(title).find()
                && !USUAL_DAYS.matcher(title).find();
    }

    /** A date is often written once for all who are on duty that day. So only a row with usual days is not doubted. */
    private Optional<Doubt> dated(Sheet.Row row) {
        return dates.keySet().stream()
                .filter(column -> row.cell(column).isEmpty() || isDay(row.cell(column)))
                .findFirst()
                .map(column -> datedRota(column.name(), dates.getOrDefault(column, "")))
                .or(() -> unread.stream()
                        .filter(column -> rota
                                && ONLY_HOLIDAY
                                        .matcher(DirectoryTable.excerpt(row.cell(column)))
                                        .matches())
                        .findFirst()
                        .map(column -> datedRota(column.name(), row.cell(column))));
    }

    private static boolean isDay(String text) {
        String start = DirectoryTable.excerpt(text);
        return CellText.isDate(start) || (DAY.matcher(start).find() && !start.contains("号楼"));
    }

    private static Doubt datedRota(String column, String words) {
        return new Doubt(Kind.DATED_ROTA, column, words, LEAVE_OUT);
    }

    private Optional<Doubt> gone(Column column, String cell) {
        Field field = mapping.fieldOf(column).orElse(null);
        if (cell.isEmpty()
                || (field != null
                        && !List.of(Field.NAME, Field.ROLE, Field.DEPARTMENT).contains(field))) {
            return Optional.empty();
        }
        Matcher word = GONE.matcher(cell);
        if (!word.find()) {
            return field == null ? flagged(column, CellText.fold(DirectoryTable.excerpt(cell))) : Optional.empty();
        }
        if (field != null) {
            // 张三（已离职） has left, and a 拆迁专员 has not.
            boolean remark = cell.matches(".*[(（].*") && mapping.dialect() == Dialect.OFFICE;
            return Optional.of(new Doubt(Kind.GONE, column.name(), word.group(), LEAVE_OUT))
                    .filter(any -> remark || isGone(cell));
        }
        String found = word.group();
        // The own formats have always ignored further columns, and a household's remark is not about its building.
        boolean aboutRow = mapping.dialect() == Dialect.OFFICE
                && !mapping.has(Field.ROOM, Field.ADDRESS)
                && DATE_ONLY.matcher(word.replaceFirst("")).matches();
        return Optional.of(
                new Doubt(Kind.GONE, column.name(), aboutRow ? found : "…" + found + "…", aboutRow ? LEAVE_OUT : READ));
    }

    /** Programs export 禁用=1, 启用=0 or a date of leaving. What 状态=2 means, only the user knows. */
    private Optional<Doubt> flagged(Column column, String value) {
        String header = ColumnNames.plain(column.header());
        boolean gone = (GONE_HEADER.matcher(header).matches()
                        && YES.matcher(value).matches())
                || (ACTIVE_HEADER.matcher(header).matches() && NO.matcher(value).matches());
        boolean coded = mapping.listsPeople()
                && STATUS_HEADER.matcher(header).matches()
                && !GONE_HEADER.matcher(header).matches()
                && !ACTIVE_HEADER.matcher(header).matches()
                && value.matches("-?[0-9]");
        String found = header + "=" + (value.length() > "false".length() ? "…" : value);
        return Optional.of(new Doubt(Kind.GONE, column.name(), found, gone ? LEAVE_OUT : READ))
                .filter(any -> (gone || coded) && !mapping.has(Field.ROOM, Field.ADDRESS));
    }
}
