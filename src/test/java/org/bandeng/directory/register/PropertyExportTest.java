package org.bandeng.directory.register;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.household.Occupant;
import org.bandeng.directory.editor.KnownPlaces;
import org.bandeng.directory.register.Findings.Kind;
import org.bandeng.spreadsheet.MemoryBudget;
import org.bandeng.spreadsheet.Sheet;
import org.bandeng.spreadsheet.Spreadsheets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads what a property company's program exports. In the texts, ¶ ends a line, § a sheet, and ： its name. */
class PropertyExportTest {

    private final Findings findings = new Findings();

    private String read(String workbook) {
        List<Sheet> sheets = Stream.of(workbook.split("§", -1))
                .map(sheet -> sheet.split("：", 2))
                .map(parts -> new Sheet(
                        parts[0],
                        false,
                        false,
                        Spreadsheets.read(parts[1].replace('¶', '\n').getBytes(UTF_8))
                                .get(0)
                                .rows()))
                .toList();
        DoorResolver doors = new DoorResolver(new KnownPlaces(new PlaceDirectory(List.of())), Set.of());
        return new RegisterReader(
                        doors,
                        "梅园",
                        new ColumnChoices(List.of()),
                        findings,
                        new MemoryBudget(),
                        LocalDate.of(2026, 11, 24))
                .read(sheets).households().entrySet().stream()
                        .map(flat -> flat.getKey().door().names().get(1)
                                + flat.getKey().room()
                                + flat.getValue().stream().map(Occupant::name).collect(Collectors.joining("+")))
                        .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '‖', textBlock = """
            房产：楼栋,房号,类型,业主¶1,101,住宅,张三¶1,102,商铺,李四¶1,B-12,车位,张三¶1,103,储藏室,张三¶1,104,车库,张三 ‖ 1号楼101张三 ‖ NO_FLAT
            房产：楼栋,房号,房屋用途,业主¶1,101,商业,张三¶,,,李四¶,201,住宅带车库,王五 ‖ 1号楼201王五 ‖ NO_FLAT
            房产：楼栋,房号,形态¶1,101,住宅¶1,102,住宅底商 ‖ 1号楼101 ‖ NO_FLAT
            房产：楼栋,房号,住户类型¶1,101,业主¶1,102,商铺 ‖ 1号楼101 ‖ NO_FLAT
            房产：楼栋,房号¶1,商铺1¶,201¶地下车库,001¶,002¶2,101 ‖ 1号楼201 2号楼101 ‖ NO_FLAT
            房产：住址,业主¶1栋101,张三¶1栋车位12,张三 ‖ 1号楼101张三 ‖ NO_FLAT
            房产：楼栋,房号¶商铺,¶1,101¶住宅,¶1,201 ‖ 1号楼201 ‖ NO_FLAT
            住宅：楼栋,房号¶1,201§商铺：楼栋,房号¶1,101 ‖ 1号楼201 ‖ NO_FLAT
            房产：楼栋,房号,类型¶1,车库1,住宅¶1,102,其他 ‖ 1号楼车库1 1号楼102 ‖ MAYBE_NO_FLAT
            房产：楼栋,房号,备注¶1,101,商铺 ‖ 1号楼101 ‖ MAYBE_NO_FLAT
            房屋及车位明细：楼栋,房号¶1,101 ‖ 1号楼101 ‖ ASSUMED_COMPOUND
            车位：楼栋,房号,车主,车位号,类型¶1,101,张三,B12,产权车位 ‖ 1号楼101张三 ‖ OTHER_COLUMN
            业主：业主编号,业主名称¶007,张三¶8,李四§房屋：楼栋,房号,业主编号¶1,101,7¶1,102,8¶2,101,7 ‖ 1号楼101张三 1号楼102李四 2号楼101张三 ‖ JOINED_BY_KEY
            房屋：房屋编号,楼栋,房号¶F1,1,101¶F2,1,102§业主：房屋编号,姓名¶F2,张三¶F2,李四¶F9,王五 ‖ 1号楼101 1号楼102张三+李四 ‖ UNKNOWN_KEY
            房屋：楼栋,房号¶1,101§业主：房屋编号,姓名¶1-101,张三 ‖ 1号楼101张三 ‖ ASSUMED_COMPOUND
            房屋：序号,楼栋,房号¶1,1,101§业主：序号,姓名¶1,张三 ‖ 1号楼101 ‖ PEOPLE_WITHOUT_ADDRESS
            住户：房号,姓名¶1-101,张三§已迁出：房号,姓名¶1-101,李四 ‖ 1号楼101张三 ‖ SAMPLE_SHEET
            """)
    void readsTheFlatsWithTheirOwners(String workbook, String flats, Kind told) {
        assertThat(read(workbook).replace("栋", "号楼")).isEqualTo(flats);
        assertThat(findings.mistakes()).isEmpty();
        assertThat(findings.notes()).extracting(Findings.Finding::kind).contains(told);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '‖', textBlock = """
            房屋：楼栋,房屋编号¶1,101¶2,101§业主：房屋编号,姓名¶101,张三 ‖ UNCLEAR_KEY
            房屋：楼栋,房号,业主编号¶1,101,1¶2,101,1§业主：业主编号,姓名¶1,张三¶1,李四 ‖ UNCLEAR_KEY
            房屋：楼栋,房号¶1,101§业主：房号,姓名¶101,张三 ‖ NO_BUILDING
            """)
    void anOwnerIsNeverGivenAGuessedFlat(String workbook, Kind mistake) {
        read(workbook);

        assertThat(findings.mistakes()).extracting(Findings.Finding::kind).containsExactly(mistake);
    }
}
