package org.bandeng.directory.register;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.directory.editor.KnownPlaces;
import org.bandeng.directory.editor.PlacePath;
import org.bandeng.directory.register.Findings.Kind;
import org.bandeng.spreadsheet.MemoryBudget;
import org.bandeng.spreadsheet.Sheet;
import org.bandeng.spreadsheet.Spreadsheets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads registers against a directory that has 翠竹苑 with 3号楼2单元. */
class RegisterReaderTest {

    private static final PlaceDirectory DIRECTORY = new PlaceDirectory(List.of(
            place(1, Place.Kind.COMPOUND, "翠竹苑", "翠竹苑"),
            place(2, Place.Kind.BUILDING, "3号楼", "翠竹苑3号楼"),
            place(3, Place.Kind.UNIT, "2单元", "翠竹苑3号楼2单元")));

    private final Findings findings = new Findings();
    private ColumnChoices choices = new ColumnChoices(List.of());

    private static Place place(long id, Place.Kind kind, String name, String fullName) {
        return new Place(
                new PlaceId(id), id == 1 ? null : new PlaceId(id - 1), kind, name, fullName, List.of(), null, null, "");
    }

    private Register read(List<Sheet> sheets) {
        return new RegisterReader(
                        new DoorResolver(new KnownPlaces(DIRECTORY), Set.of()),
                        "",
                        choices,
                        findings,
                        new MemoryBudget(),
                        LocalDate.of(2026, 11, 24))
                .read(sheets);
    }

    private Register read(String csv) {
        return read(Spreadsheets.read(csv.getBytes(UTF_8)));
    }

    private static Sheet sheet(String name, boolean hidden, String csv) {
        return new Sheet(
                name,
                hidden,
                false,
                Spreadsheets.read(csv.getBytes(UTF_8)).get(0).rows());
    }

    private static List<String> lines(Register register) {
        return register.households().entrySet().stream()
                .map(each -> each.getKey().door().fullName()
                        + each.getKey().room()
                        + each.getValue().stream()
                                .map(person -> " " + person.name() + person.phones() + person.tags())
                                .collect(Collectors.joining()))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            小区,楼栋,单元,房号 | 翠竹苑,3栋,二单元,501室
            房号,单元号,楼号    | 0501,2,03#
            楼栋,房号           | 三号楼2单元,5-01
            楼栋,房号           | 3,2-501
            楼栋,单元,房号      | 3,2,3-501
            楼栋,单元,楼层,房号 | 3,2,5,1
            房号,姓名           | 3-2-501,
            房号,姓名           | 3—2——501,
            家庭住址,姓名       | 翠竹苑3栋2单元501室,
            住址,姓名           | 长沙市雨花区竹园路8号翠竹苑3号楼2单元501,
            房产,客户名称       | 翠竹苑/3号楼/2单元/501,
            小区,楼栋,单元,房号 | 翠竹苑小区,3,2,501
            """)
    void everySpellingNamesTheSameFlat(String header, String row) {
        assertThat(lines(read(header + "\n" + row))).containsExactly("翠竹苑3号楼2单元501");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            楼栋,单元,房号      | 3,2,501-502       | CONFLICTING_ADDRESS
            楼栋,单元,房号      | 3,2,501、502      | UNCLEAR_ADDRESS
            楼栋,单元,房号      | 3、4,2,501        | UNCLEAR_ADDRESS
            楼栋,单元,房号      | 3,2,5月1日        | DATE
            楼栋,单元,房号      | 3,2,1-501         | CONFLICTING_ADDRESS
            楼栋,单元,房号      | 3,,501            | NO_UNIT
            楼栋,单元,房号      | 3,2,              | NO_ROOM
            单元,房号           | 2,501             | NO_BUILDING
            楼栋,单元,房号,姓名 | 3,2,501,张三,李四 | STRAY_SEPARATOR
            姓名,电话           | 张三,13800000001  | NO_ROWS
            """)
    void anUnclearAddressIsAMistake(String header, String row, Kind kind) {
        read(header + "\n" + row);

        assertThat(findings.mistakes()).extracting(Findings.Finding::kind).containsExactly(kind);
    }

    @Test
    void anotherWordForABuildingMakesNoTwin() {
        Place building = place(2, Place.Kind.BUILDING, "东区3号楼", "翠竹苑东区3号楼");
        PlaceDirectory stored = new PlaceDirectory(List.of(place(1, Place.Kind.COMPOUND, "翠竹苑", "翠竹苑"), building));

        assertThat(new KnownPlaces(stored).find(new PlacePath(List.of("翠竹苑", "东区3栋"))))
                .contains(building);
    }

    @Test
    void rowsOfPeopleMakeOneHousehold() {
        Register register = read("""
                翠竹苑住户台账
                序号,楼栋,单元,房号,姓名,联系电话,是否独居,备注
                1,3,2,501,张 三,138 0000 0001,否,非独居
                2,,,,李四,13800000002/0731-85550001,,租客
                3,,,502,王奶奶,,是,
                4,5栋,,101,空置,,,
                合计,,,,,,,
                """);

        assertThat(lines(register))
                .containsExactly(
                        "翠竹苑3号楼2单元501 张三[13800000001][] 李四[13800000002, 073185550001][租户]",
                        "翠竹苑3号楼2单元502 王奶奶[][独居]",
                        "翠竹苑5栋101 [][空置]");
        assertThat(findings.notes())
                .extracting(Findings.Finding::kind)
                .contains(Kind.OTHER_ROW, Kind.OTHER_COLUMN, Kind.REMARK_COLUMN, Kind.AS_ABOVE, Kind.TAG_IN_SENTENCE);
        assertThat(Register.fromText(register.toText())).isEqualTo(register);
    }

    @Test
    void aNumberBelongsToTheNameOnItsLeft() {
        assertThat(lines(read("房号,业主,业主电话,租户姓名,租户电话,网格员电话\n3-2-501,张三、李四,13800000001,王五,13800000002,13800000003")))
                .containsExactly("翠竹苑3号楼2单元501 张三[13800000001][] 李四[][] 王五[13800000002][租户]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "43010220010203123X",
                "430102 20010203 1234",
                "430102-20010203-1234",
                "430102010203123",
                "４３０１０２２００１０２０３１２３４"
            })
    void noIdNumberLeavesTheReader(String id) {
        Register register = read("""
                小区,楼栋,单元,房号,姓名,身份证号,电话,标签,备注,是否独居,ID
                翠竹苑,3,2,501,张三(ID),ID,ID,ID,独居 ID,ID,ID
                ID,3,2,502,,,,,,,
                翠竹苑,ID,2,503,,,,,,,
                翠竹苑,3,ID,504,,,,,,,
                翠竹苑,3,2,ID,,,,,,,
                """.replace("ID", id));

        assertThat(lines(register)).containsExactly("翠竹苑3号楼2单元501 张三[][独居]");
        assertThat(findings.mistakes()).flatExtracting(Findings.Finding::rows).containsExactly(3, 4, 5, 6);
        assertThat(findings.mistakes() + " " + findings.notes()).doesNotContainPattern("\\p{Nd}{3}");
    }

    /** In the texts, ¶ ends a line, and @ is 翠竹苑3号楼2单元. */
    @ParameterizedTest
    @CsvSource(delimiter = '‖', textBlock = """
            房号,姓名,房号,姓名¶3-2-101,张三,3-2-102,李四 ‖ @101 张三[][]¶@102 李四[][]
            房号,姓名,本人电话,网格员,电话¶3-2-101,张三,13800000001,李四,13800000002 ‖ @101 张三[13800000001][]
            房号,户主,家庭成员,电话¶3-2-101,张三,李四 王五（租客）,13800000001.0 ‖ @101 张三[13800000001][] 李四[][] 王五[][租户]
            房号,姓名,电话¶3-2-101,张三/李四,13800000001 13800000002 ‖ @101 张三[13800000001][] 李四[13800000002][]
            房号,姓名,电话¶3-2-101,张三,1.3955550112E10¶3-2-102,李四,13955550113.0/5550125.0 ‖ @101 张三[13955550112][]¶@102 李四[13955550113, 5550125][]
            房屋编号,楼栋,单元,房号¶10001,3,2,101 ‖ @101
            房号,姓名,是否迁出¶3-2-101,张三,是¶3-2-102,李四,否 ‖ @101¶@102 李四[][]
            楼栋编号,单元编号,房屋编号,姓名¶3,2,101,张三 ‖ @101 张三[][]
            楼幢编码,单元序号,房间号码¶3,2,101 ‖ @101
            楼栋编号,楼栋名称,单元,房号¶17,3栋,2,101 ‖ @101
            房屋编码,住址¶9001,3-2-101 ‖ @101
            房号,姓名,状态¶3-2-101,张三,已迁出¶3-2-102,李四（已故）、王五, ‖ @101¶@102 王五[][]
            楼栋,单元,房号,姓名¶3,2,101,张三¶同上,同上,同上,李四¶,,,制表人 王五 ‖ @101 张三[][] 李四[][]
            楼栋,单元,楼层,门牌¶3,2,1,东户¶3,2,2,东户¶3,2,12,A ‖ @1楼东¶@2楼东¶@12A
            翠竹苑3栋住户登记表¶房号,姓名¶二单元,¶101,张三 ‖ @101 张三[][]
            房号,姓名,独居,高龄,低保¶3-2-101,张三,,,¶,李四,独居,高龄,低保¶3-2-102,,,, ‖ @101 张三[][] 李四[][独居, 高龄, 低保]¶@102
            """)
    void everybodyStaysInTheirOwnFlat(String file, String flats) {
        assertThat(String.join("¶", lines(read(file.replace('¶', '\n'))))).isEqualTo(flats.replace("@", "翠竹苑3号楼2单元"));
        assertThat(findings.mistakes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '‖', textBlock = """
            梅园住户登记表¶楼栋,单元,房号¶3,2,101 ‖ NO_COMPOUND
            分区,楼栋,单元,房号¶东区,3,2,101¶西区,3,2,102 ‖ PARTS
            楼栋,房号,姓名,房号,姓名¶5,101,张三,102,李四 ‖ COLUMN_TWICE
            房号,姓名,电话¶3-2-101,张三/李四,13800000001/13800000002 ‖ PHONES_IN_ORDER
            房号,姓名,电话¶3-2-101,张三/李四,13800000001 ‖ PHONES_TO_FIRST
            楼栋,房号¶NaN,101 ‖ UNCLEAR_ADDRESS
            楼栋,单元,房号¶3,2,101¶3,2,102¶3,2,101 ‖ FLAT_AGAIN
            房号,姓名,电话¶3-2-101,张三,1.39556E+10 ‖ SPOILED_PHONE
            房号,姓名,电话¶3-2-101,张三,13955550112 2 ‖ UNREADABLE_PHONE
            房号,姓名,车牌¶3-2-101,张三,宁A62345 2辆 ‖ BESIDE_PLATE
            房号,姓名,是否迁出¶3-2-101,张三、李四,是 ‖ SOMEBODY_GONE
            房号,姓名,车位¶3-2-101,张三,"1,024" ‖ UNREADABLE_BAY
            楼栋,单元,房号¶3,2,101 ‖ ASSUMED_COMPOUND
            """)
    void aDoubtIsReported(String file, Kind kind) {
        read(file.replace('¶', '\n'));

        assertThat(Stream.concat(findings.mistakes().stream(), findings.notes().stream()))
                .extracting(Findings.Finding::kind)
                .contains(kind);
    }

    @Test
    void aSheetsNameGivesTheBuilding() {
        Register register = read(List.of(
                sheet("3栋", false, "单元,房号\n2,501"),
                sheet("5栋", false, "单元,房号\n1,101"),
                sheet("旧", true, "楼,房号\n9,101")));

        assertThat(lines(register)).containsExactly("翠竹苑3号楼2单元501", "翠竹苑5栋1单元101");
        assertThat(findings.notes())
                .extracting(Findings.Finding::kind)
                .containsOnly(Kind.HIDDEN_SHEET, Kind.ASSUMED_COMPOUND);
    }

    @Test
    void anUnknownSheetGetsNoOtherCompound() {
        read(List.of(sheet("翠竹苑", false, "楼,单元,房号\n3,2,501"), sheet("梅园", false, "楼,单元,房号\n3,2,501")));

        assertThat(findings.mistakes())
                .containsExactly(new Findings.Finding(Kind.NO_COMPOUND, "梅园", "", List.of(2), 1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '‖', textBlock = """
            姓名,车牌号,车位编号 ‖ 张三,宁a·12345（白色） 宁ＡD12345,B区 23号/b-024 ‖ 张三[宁A12345, 宁AD12345][B区23号, B-024]
            业主,租户姓名,车牌 ‖ 张三,,宁A12345 ‖ 张三[宁A12345][]
            业主,租户姓名,车牌 ‖ 张三,李四,宁A12345 ‖ 张三[][] 李四[][] [宁A12345][]
            业主,车位,车主 ‖ 张三,23.0,李四 ‖ 张三[][] 李四[][23]
            姓名,车牌,车位 ‖ 张三,43010219500203123X,430102 195002 03123X ‖ 张三[][]
            姓名,车牌,车位 ‖ 张三,无,1月12日 ‖ 张三[][]
            """)
    void vehiclesGoToTheirOwner(String header, String row, String people) {
        Register register =
                Register.fromText(read("房号," + header + "\n3-2-101," + row).toText());

        assertThat(register.households().values().stream()
                        .flatMap(List::stream)
                        .map(each -> each.name()
                                + each.vehicles().plates()
                                + each.vehicles().bays())
                        .collect(Collectors.joining(" ")))
                .isEqualTo(people);
    }

    @Test
    void theUserExplainsUnknownHeaders() {
        choices = new ColumnChoices(List.of("ADDRESS:坐落", "NAME:当家人", "TAGS:身份证号"));

        assertThat(lines(read("坐落,当家人,电话,身份证号\n3-2-101,张三,13800000001,没带")))
                .containsExactly("翠竹苑3号楼2单元101 张三[13800000001][]");
        assertThat(choices.questions())
                .extracting(ColumnChoices.Question::header)
                .containsExactly("坐落", "当家人");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            迁出时间, 2025-03-01, MOVED_OUT
            迁出日期, 2026/11/24 0:00, MOVED_OUT
            搬离时间, 2025年3月, MOVED_OUT
            退租日期, 2025.3.1, MOVED_OUT
            搬出时间（年月日）, 20250301, MOVED_OUT
            死亡日期, 2019, MOVED_OUT
            迁出时间, 2026-11-25, MOVES_OUT_LATER
            迁出时间, 2026年11月, MOVES_OUT_LATER
            迁出时间, 1900-01-01, UNREADABLE_MOVE_OUT
            迁出时间, 2025-02-30, UNREADABLE_MOVE_OUT
            迁出时间, 01/12/2026, UNREADABLE_MOVE_OUT
            迁出时间, 至今, UNREADABLE_MOVE_OUT
            户口迁出时间, 2025-03-01, OTHER_COLUMN
            迁入时间, 2025-03-01, OTHER_COLUMN
            """)
    void leavesOutWhoeverHasMovedOut(String header, String cell, Kind told) {
        Register register = read("房号,姓名,%s\n3-2-101,李四,\n,张三,%s".formatted(header, cell));

        assertThat(register.people()).isEqualTo(told == Kind.MOVED_OUT ? 1 : 2);
        assertThat(findings.notes()).extracting(Findings.Finding::kind).contains(told);
        assertThat(Register.fromText(register.toText())).isEqualTo(register);
    }

    @Test
    void theEndOfALeaseKeepsTheOwner() {
        assertThat(read("房号,业主,状态\n3-2-101,张三,已退租").people()).isEqualTo(1);
        assertThat(lines(read("房号,业主,租户姓名,退租时间\n3-2-101,张三,李四,2025-03-01\n3-2-102,王五,,2025-03-01")))
                .containsExactly("翠竹苑3号楼2单元101 张三[][]", "翠竹苑3号楼2单元102 王五[][]");
    }

    @Test
    void aNumberWithoutANameMovesOutToo() {
        assertThat(lines(read("房号,电话,迁出时间\n3-2-101,13800000001,2025-03-01"))).containsExactly("翠竹苑3号楼2单元101");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            配偶情况 | 已故
            户籍状态 | 迁出
            租户情况 | 已退租
            儿子 | 搬走
            房屋状态 | 已退租
            备注 | 去世
            状态（配偶） | 已故
            迁出时间（户口） | 2020-03-01
            配偶姓名,是否去世 | 李四,是
            配偶,居住状态 | 李四,已故
            户籍地,迁出时间 | 南京,2020-03-01
            车位,状态 | B23,已退租
            是否丧偶,去世时间 | 是,2020-03-01
            爱人,是否去世 | 李四,是
            状态（保姆） | 已搬走
            """)
    void anUnclearColumnRemovesOnlyIfChosen(String headers, String cells) {
        String file = "房号,姓名,%s\n3-2-101,张三,%s".formatted(headers, cells);

        assertThat(read(file).people()).isEqualTo(1);
        assertThat(findings.notes()).extracting(Findings.Finding::kind).contains(Kind.MAYBE_GONE);

        choices = new ColumnChoices(choices.questions().stream()
                .flatMap(question -> question.options().stream())
                .filter(option -> option.meaning().equals("GONE"))
                .map(ColumnChoices.Option::value)
                .toList());
        assertThat(read(file).people()).isZero();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            房号,姓名,居住状态,配偶情况¶3-2-101,张三,在住,已故¶,李四,已搬走,
            房号,姓名,配偶情况,居住状态¶3-2-101,张三,已故,在住¶,李四,,已搬走
            房号,业主,租户姓名,状态¶3-2-101,张三,,已搬走
            房号,业主,租户姓名¶3-2-101,张三,已退租
            房号,本人,,配偶,¶,姓名,电话,姓名,是否去世¶3-2-101,张三,,,是
            """)
    void anotherPersonsStatusKeepsTheResident(String file) {
        assertThat(lines(read(file.replace('¶', '\n'))))
                .singleElement()
                .asString()
                .contains("张三")
                .doesNotContain("李四", "已");
    }
}
