package org.bandeng.directory.register;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.bandeng.spreadsheet.CellText;
import org.bandeng.spreadsheet.ColumnNames;
import org.bandeng.spreadsheet.Sheet;
import org.bandeng.spreadsheet.Table;

/** What the columns of one table mean. A column that is neither known nor chosen by the user is never read. */
final class RegisterColumns {

    /** What a column can hold. */
    enum Meaning {
        COMPOUND,
        BUILDING,
        UNIT,
        FLOOR,
        ROOM,
        ADDRESS,
        NAME,
        PHONE,
        TAGS,
        PLATE,
        BAY,
        /** Whether the row is a flat, a bay or a shop. */
        TYPE,
        /** The header is a tag, and the cell says yes or no. */
        FLAG,
        /** The header says 是否迁出 or 迁出时间, and the cell says yes, no or when. */
        GONE,
        REMARK
    }

    private static final ColumnNames<Meaning> NAMES = new ColumnNames<>(Map.ofEntries(
            Map.entry(Meaning.COMPOUND, "小区 小区名 楼盘 院落 住宅区 居住小区 compound"),
            Map.entry(Meaning.BUILDING, "楼 楼栋 楼栋号 楼号 栋 栋号 栋数 幢 幢号 楼幢 楼幢号 楼宇 楼座 座 房屋楼栋 building"),
            Map.entry(Meaning.UNIT, "单元 单元号 门洞 楼门 梯号 房屋单元 unit"),
            Map.entry(Meaning.FLOOR, "楼层 层 层号 floor"),
            Map.entry(Meaning.ROOM, "房号 房间 房间号 室 室号 门牌 门牌号 门牌号码 户室 户室号 房屋号 房屋编号 房屋 楼栋房号 room flat"),
            Map.entry(Meaning.ADDRESS, "地址 住址 家庭住址 家庭地址 现住址 现住地址 现居住地 现居住地址 居住地址 详细地址 详细住址 房屋地址 房产 address"),
            Map.entry(
                    Meaning.NAME,
                    "姓名 名字 户主 户主姓名 业主 业主姓名 住户 住户姓名 居民 居民姓名 产权人 房主 房主姓名 联系人 居住人 老人姓名 客户 客户姓名 产权人姓名 "
                            + "家庭成员 家庭成员姓名 成员姓名 租户姓名 租客姓名 承租人 承租人姓名 车主 车主姓名 name"),
            Map.entry(
                    Meaning.PHONE,
                    "电话 本人电话 本人手机 本人联系电话 电话号码 联系电话 联系方式 联系号码 手机 手机号 手机号码 移动电话 固定电话 座机 备用电话 电话1 电话2 "
                            + "联系电话1 联系电话2 户主电话 户主联系电话 业主电话 业主联系电话 业主手机 住户电话 房主电话 租户电话 租客电话 承租人电话 车主电话 车主手机 挪车电话 phone mobile tel"),
            Map.entry(
                    Meaning.TAGS,
                    "标签 客户类型 人员标签 住户标签 人员类别 人员类型 人群类别 特殊人群 重点人群 住户类型 住户类别 居住类型 居住性质 " + "居住情况 居住状态 房屋状态 使用情况 tags"),
            Map.entry(
                    Meaning.PLATE, "车牌 车牌号 车牌号码 车号 牌照 牌照号 号牌 号牌号码 车辆号牌 车辆牌照 车辆牌号 车辆信息 车牌1 车牌2 车牌号1 车牌号2 plate plates"),
            Map.entry(Meaning.BAY, "车位 车位号 车位号码 车位编号 车位编码 停车位 停车位号 停车位编号 固定车位 地下车位 产权车位 车位1 车位2 车位号1 车位号2 bay bays"),
            Map.entry(Meaning.REMARK, "备注 说明 情况说明 remark remarks note notes")));

    /** 楼栋编号 is the building's number, unless another column has that. Then it is some program's key. */
    private static final Pattern NUMBERED = Pattern.compile("(?:编号|编码|号码|序号|代码|代号|number|no)$");

    private static final Pattern DOCUMENT = Pattern.compile("身份|证件|证号|护照|卡号|账号");

    /** The name and number under such a group are not those of somebody who lives there. */
    private static final Pattern OTHER_PEOPLE = Pattern.compile("网格|[楼栋组]长|单元长|管家|民警|负责|责任|物业|紧急|社工|包[户保联]");

    /** The header of a person who does not live there. A plain 电话 after it is that person's. */
    private static final Pattern OTHER_PERSON =
            Pattern.compile("(?:姓名|(?:联系|监护|责任|负责|包[户保联])人|网格员|[楼栋组元格]长|管家|民警|社工|干部|医生|子女|[家亲]属)$");

    private static final Pattern GONE = Pattern.compile("(?:是否|实际)?(?:" + OccupantReader.GONE + ")(?:时间|日期?|年月日?)?");
    private static final Pattern OWN = Pattern.compile("本人|户主|业主|房主|车主|住户|租");

    private final Map<Table.Column, Meaning> meanings = new TreeMap<>(Comparator.comparingInt(Table.Column::index));
    private final Map<Meaning, Table.Column> firstColumns = new EnumMap<>(Meaning.class);
    private final List<Table.Column> twice = new ArrayList<>();
    private final ResidenceColumns residence;

    RegisterColumns(Table table, ColumnChoices choices) {
        addKnown(table);
        addNumbered(table);
        table.columns().stream()
                .filter(column -> !meanings.containsKey(column))
                .filter(column -> OtherPremises.isTypeColumn(table, column, has(Meaning.BAY)))
                .forEach(column -> add(column, Meaning.TYPE));
        table.columns().stream()
                .filter(column -> !meanings.containsKey(column) && table.hasValues(column))
                .filter(column ->
                        !DOCUMENT.matcher(ColumnNames.plain(column.header())).find())
                .toList()
                .forEach(column -> choices.ask(column).ifPresent(meaning -> addChosen(column, meaning)));
        // Beside a building and a room, an address is the postal one or the registered residence.
        if (has(Meaning.ROOM) && has(Meaning.BUILDING)) {
            remove(Meaning.ADDRESS);
        }
        residence = new ResidenceColumns(table, meanings, choices);
    }

    private void addKnown(Table table) {
        boolean afterOtherPerson = false;
        for (Table.Column column : table.columns()) {
            String words = column.group() + column.header();
            Meaning meaning = meaningOf(column.header())
                    .filter(found ->
                            isAddress(found) || !OTHER_PEOPLE.matcher(words).find())
                    .orElse(null);
            if (meaning == null) {
                afterOtherPerson |= namesOtherPerson(column);
            } else if (meaning != Meaning.PHONE
                    || !afterOtherPerson
                    || OWN.matcher(words).find()) {
                afterOtherPerson &= meaning != Meaning.NAME;
                add(column, meaning);
            }
        }
    }

    static boolean namesOtherPerson(Table.Column column) {
        return OTHER_PERSON.matcher(ColumnNames.plain(column.header())).find();
    }

    private void addNumbered(Table table) {
        if (has(Meaning.ROOM) || !has(Meaning.ADDRESS)) {
            table.columns().stream()
                    .filter(column -> meaningOf(column.header()).isEmpty())
                    .forEach(column -> numbered(column.header()).ifPresent(meaning -> add(column, meaning)));
        }
    }

    private static Optional<Meaning> numbered(String header) {
        return NAMES.meaningOf(NUMBERED.matcher(ColumnNames.plain(header)).replaceFirst(""))
                .filter(EnumSet.range(Meaning.BUILDING, Meaning.ROOM)::contains);
    }

    private static boolean isNumbered(Table.Column column) {
        return NUMBERED.matcher(ColumnNames.plain(column.header())).find();
    }

    private void addChosen(Table.Column column, Meaning meaning) {
        if (isAddress(meaning)) {
            remove(meaning);
        }
        add(column, meaning);
    }

    private void remove(Meaning meaning) {
        firstColumns.remove(meaning);
        meanings.values().remove(meaning);
    }

    private void add(Table.Column column, Meaning meaning) {
        Table.Column first = firstColumns.putIfAbsent(meaning, column);
        if (first == null || !isAddress(meaning)) {
            meanings.put(column, meaning);
        } else if (first.header().equals(column.header())) {
            twice.add(column);
        } else if (isNumbered(first) && meaningOf(column.header()).isPresent() && !isNumbered(column)) {
            addChosen(column, meaning);
        }
    }

    /** Returns the columns of the address whose header stands twice. The people beside them live in other flats. */
    List<Table.Column> twice() {
        return twice;
    }

    ResidenceColumns residence() {
        return residence;
    }

    static boolean isHeader(String text) {
        return meaningOf(text).or(() -> numbered(text)).isPresent();
    }

    private static Optional<Meaning> meaningOf(String header) {
        return NAMES.meaningOf(header)
                .or(() -> Tags.ofHeader(header).map(tag -> Meaning.FLAG))
                .or(() -> Optional.of(Meaning.GONE)
                        .filter(any -> GONE.matcher(ColumnNames.plain(header)).matches())
                        // The word alone is a cell of a row, which must not pass for the headers.
                        .filter(any -> !OccupantReader.GONE
                                .matcher(ColumnNames.plain(header))
                                .matches()));
    }

    private static boolean isAddress(Meaning meaning) {
        return meaning.compareTo(Meaning.ADDRESS) <= 0;
    }

    boolean has(Meaning meaning) {
        return firstColumns.containsKey(meaning);
    }

    Optional<Table.Column> first(Meaning meaning) {
        return Optional.ofNullable(firstColumns.get(meaning));
    }

    /** Returns the columns that are read, from left to right. */
    Map<Table.Column, Meaning> all() {
        return meanings;
    }

    /** Returns a row's text in the first column with a meaning; empty without one. */
    String cell(Sheet.Row row, Meaning meaning) {
        Table.Column column = firstColumns.get(meaning);
        return column == null ? "" : CellText.oneLine(row.cell(column));
    }
}
