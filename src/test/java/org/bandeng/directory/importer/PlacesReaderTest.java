package org.bandeng.directory.importer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.bandeng.directory.importer.Readings.answered;
import static org.bandeng.directory.importer.Readings.read;
import static org.bandeng.directory.importer.Readings.rows;
import static org.bandeng.directory.importer.Readings.warnings;
import static org.bandeng.spreadsheet.Workbooks.sheet;
import static org.bandeng.spreadsheet.Workbooks.xlsx;

import java.util.List;
import java.util.Map;
import org.bandeng.support.Tags;
import org.dhatim.fastexcel.VisibilityState;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag(Tags.SLOW)
class PlacesReaderTest {

    /** Each case has the file, the rows that are read, and a part of what the user is told. */
    @ParameterizedTest
    @CsvSource(delimiter = '‖', textBlock = """
            单元号,楼栋号*,所属小区（必填）¶2,7,梦园 ‖ 梦园,7号楼,2单元 ‖ column 楼栋号*: read as 7 → 7号楼
            小区,楼栋,单元¶幸福里小区,3栋,二单元¶幸福里,3#,02¶幸福里,13幢,1 ‖ 幸福里,3号楼,2单元¶幸福里,13号楼,1单元 ‖ row 3: joined
            小区,楼栋¶梦园,1栋¶梦园,2¶梦园,三号楼¶梦园,A座¶梦园,综合楼 ‖ 梦园,1栋¶梦园,2栋¶梦园,3栋¶梦园,A座¶梦园,综合楼 ‖ 三号楼 → 3栋
            小区,楼栋,单元,房号,姓名,职务¶梦园,1,1,101,张三,教师¶梦园,1,1,102,李四, ‖ 梦园,1号楼,1单元 ‖ column 姓名: left out
            楼栋表¶填报单位：,某社区¶小区,楼栋¶梦园,1¶合 计,1¶制表人：王芳, ‖ 梦园,1号楼 ‖ rows 1-2: left out
            小区,楼栋¶梦园,1¶梦园小计,1¶小区,楼栋¶锦园,2¶总计：2栋, ‖ 梦园,1号楼¶锦园,2号楼 ‖ rows 3, 6: left out as a total
            序号,位置,,,备注¶,小区,楼栋,单元,¶,（必填）,（数字）,,¶1,梦园,1,2, ‖ 梦园,1号楼,2单元 ‖ column 备注: left out
            小区,楼栋,单元¶梦园,1,1¶,,2¶,2,1¶同上,3,无 ‖ 梦园,1号楼,1单元¶梦园,1号楼,2单元¶梦园,2号楼,1单元¶梦园,3号楼 ‖ Assumed: the same as above
            梦园楼栋明细表¶楼号,单元¶1,2 ‖ 梦园,1号楼,2单元 ‖ Assumed: 梦园
            楼号,单元¶梦园,¶1,2¶锦绣苑,¶1,1 ‖ 梦园,1号楼,2单元¶锦绣苑,1号楼,1单元 ‖ Assumed: 锦绣苑
            小区,楼栋,单元数,物业公司¶梦园,1,2,梦园物业 ‖ 梦园,,,,,梦园物业¶梦园,1号楼¶梦园,1号楼,1单元¶梦园,1号楼,2单元 ‖ 1 → 1号楼
            小区,楼栋,单元（个）¶梦园,1,2 ‖ 梦园,1号楼¶梦园,1号楼,1单元¶梦园,1号楼,2单元 ‖ 1 → 1号楼
            小区,楼栋,单元¶梦园,1、2栋,¶梦园,5,1-2单元 ‖ 梦园,1栋¶梦园,2栋¶梦园,5栋,1单元¶梦园,5栋,2单元 ‖ 1-2单元 → 1、2
            小区,楼栋¶梦园,1号楼、2号楼¶梦园,梦园3号楼2单元¶梦园,东区3栋 ‖ 梦园,1号楼¶梦园,2号楼¶梦园,3号楼,2单元¶梦园,东区3栋 ‖ → 3号楼 / 2单元
            户主,家庭住址¶张三,梦园3栋2单元101¶李四,梦园3-2-102 ‖ 梦园,3栋,2单元 ‖ column 户主: left out
            名称,类型,所在小区,居民俗称¶东门,出入口,梦园,大门 ‖ 梦园,,,东门,大门 ‖ column 类型: left out
            小区,名称¶梦园,1栋 ‖ 梦园,1栋 ‖ ''
            序号,楼栋地址¶1,梦园1号楼¶2,梦园2号楼¶3,平安巷5号 ‖ 梦园,1号楼¶梦园,2号楼¶平安巷,5号 ‖ 平安巷 / 5号
            网格,小区,管辖楼栋,网格员¶第九网格,梦园,1栋至2栋,王芳 ‖ 梦园,1栋,,,,,,第九网格¶梦园,2栋,,,,,,第九网格¶王芳,网格员,梦园1栋,1¶王芳,网格员,梦园2栋,1 ‖ 1栋至2栋
            小区,地址¶梦园,人民路12号 ‖ 梦园 ‖ column 地址: left out
            小区,地点,别名¶梦园,东门,东大门、正门，前门¶梦园,花坛,3、4号楼之间 ‖ 梦园,,,东门,东大门|正门|前门¶梦园,,,花坛,3、4号楼之间 ‖ read as 东大门、正门，前门
            小区,楼栋,党支部,网格,经度,纬度¶梦园,1,梦园支部,2,113.01,28.2 ‖ 梦园,1号楼,,,,,113.01 28.2,梦园支部/第2网格 ‖ 2 → 第2网格
            小区,物业¶幸福里,新物业 ‖ 幸福里,,,,幸福里小区|幸福里社区,新物业 ‖ ''
            小区,楼栋,楼栋长,电话¶梦园,1,王芳,1¶梦园,2,, ‖ 梦园,1号楼¶梦园,2号楼¶王芳,楼栋长,梦园1号楼,1 ‖ row 3: column 楼栋长: is empty
            小区,楼栋,红管家,¶,,姓名,电话¶梦园,1,王芳、李明,13900001234 ‖ 梦园,1号楼¶王芳,红管家,梦园1号楼,1¶李明,红管家,梦园1号楼,1 ‖ the number of 王芳 is left out
            小区,楼栋,楼栋长,电话,物业,联系电话¶梦园,1,王芳,139 0000 1234,,65550123 ‖ 梦园,1号楼¶王芳,楼栋长,梦园1号楼,1,,,13900001234 ‖ column 联系电话: left out
            小区,楼栋¶梦园,1¶¶姓名,职务,负责楼栋¶王芳,红管家,梦园1栋 ‖ 梦园,1号楼¶王芳,红管家,梦园1号楼,1 ‖ 梦园1栋 → 梦园1号楼
            小区 楼栋  单元¶梦园 1 2个¶梦园　2 不分单元 ‖ 梦园,1号楼¶梦园,1号楼,1单元¶梦园,1号楼,2单元¶梦园,2号楼 ‖ 不分单元 → ∅
            小区：梦园,¶楼栋,单元¶1,1¶小区：锦园,¶楼栋,单元¶1,1¶本表共2行, ‖ 梦园,1号楼,1单元¶锦园,1号楼,1单元 ‖ row 4: left out as a heading
            小区,楼栋¶梦园,无电梯 ‖ 梦园,无电梯 ‖ unusual, and taken as a name: 无电梯
            小区,楼栋,状态¶锦园,1,¶梦园,1,已拆除¶,2,未拆除 ‖ 锦园,1号楼¶梦园,2号楼 ‖ says "已拆除"
            小区,楼栋,备注¶梦园,1,拆迁安置房 ‖ 梦园,1号楼 ‖ says "…拆迁…"
            小区,楼号,,小区,楼号¶梦园,1,,锦园,2¶梦园,3,,, ‖ 梦园,1号楼¶梦园,3号楼¶锦园,2号楼 ‖ 2 → 2号楼
            项目名称,楼栋名称,单元名称¶梦园,梦园-1栋,1栋-2单元 ‖ 梦园,1栋,2单元 ‖ 梦园-1栋 → 1栋
            小区,期数,楼栋¶梦园,一期,1¶梦园,二期,2 ‖ 梦园,1号楼¶梦园,2号楼 ‖ column 期数: left out
            小区,楼栋,单元¶梦园,1,3¶梦园,2,2 ‖ 梦园,1号楼,3单元¶梦园,2号楼,2单元 ‖ or how many there are
            1.梦园楼栋表¶楼号,单元¶1,2 ‖ 梦园,1号楼,2单元 ‖ Assumed: 梦园
            小区,楼栋,单元¶梦园,1 ‖ 梦园,1号楼 ‖ fewer than 3 cells
            """)
    void readsAnOfficesFile(String file, String rows, String told) {
        assertThat(rows(read(file))).isEqualTo(rows);
        assertThat(warnings(read(file))).contains(told);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '‖', textBlock = """
            片区,房子¶梦园,1 ‖ the header "片区 房子" was not recognized
            小区,期数,楼栋¶梦园,一期,1¶梦园,二期,1 ‖ 梦园1号楼 is in "一期" and in "二期"
            小区,楼栋,单元,¶小区,楼栋,一单元,二单元¶梦园,1,12,12 ‖ "楼栋" is no number
            小区,楼栋,楼号¶梦园,1,2 ‖ row 1: column 楼号: means the same as column 楼栋
            小区,楼号,单元号¶梦园,,2 ‖ row 2: column 单元号: "2" needs a building
            小区,楼号,单元¶梦园,1,1¶锦园,,2 ‖ row 3: column 单元: "2" needs a building
            小区,楼号¶梦园,3月2日 ‖ column 楼号: "3月2日" is a date
            小区,楼号¶梦园,1.5 ‖ "1.5" is no number of a building
            小区,楼号¶梦园,#REF! ‖ is a formula without a result
            小区,楼号¶梦园,1,2 ‖ row 2: has 3 columns instead of 2
            小区,楼号¶梦园,1-3号楼 ‖ what do numbers such as 1-3 mean
            小区,配套¶梦园,东门¶梦园,车库 ‖ column 配套: seems to name buildings or spots
            楼号,单元¶1,2 ‖ no compound is named
            小区,楼号¶梦园,1¶数据截至十月。, ‖ does not look like the name of a compound
            小区,楼号,物业¶梦园,1,甲物业¶梦园,1栋,乙物业 ‖ 梦园1号楼 has "甲物业" further up and "乙物业" here
            ¶ ‖ the file is empty
            """)
    void refusesWhatItCannotTell(String file, String message) {
        assertThatThrownBy(() -> read(file).completeRows()).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '‖', textBlock = """
            小区,楼号¶梦园,1-2 ‖ range ‖ 梦园,1号楼¶梦园,2号楼
            小区,楼号¶梦园,1-2 ‖ building-and-unit ‖ 梦园,1号楼,2单元
            小区,楼号¶梦园,1-2号楼 ‖ one-name ‖ 梦园,1-2号楼
            小区,楼号,单元¶梦园,3,3-2 ‖ building-and-unit ‖ 梦园,3号楼,2单元
            楼号,单元¶1,2 ‖ 锦园 ‖ 锦园,1号楼,2单元
            小区,楼号,单元¶梦园,1,2¶梦园,2,1 ‖ unit-count ‖ 梦园,1号楼¶梦园,1号楼,1单元¶梦园,1号楼,2单元¶梦园,2号楼¶梦园,2号楼,1单元
            """)
    void followsTheAnswer(String file, String answer, String rows) {
        assertThat(rows(answered(file, answer))).isEqualTo(rows);
    }

    @Test
    void theUserNamesUnknownColumns() {
        List<DirectoryReading.ColumnChoice> columns =
                read("片区,房子¶梦园,1").reading().layouts().get(0).columns();
        Map<String, String> answers =
                Map.of(columns.get(0).id(), "compound", columns.get(1).id(), "building");

        assertThat(rows(read("片区,房子\n梦园,1".getBytes(UTF_8), answers))).isEqualTo("梦园,1号楼");
    }

    @Test
    void namesEachSheetThatIsLeftOut() {
        DirectoryReader.Result result = read(
                xlsx(book -> {
                    sheet(book, "填表说明", "请按楼栋填写");
                    sheet(book, "梦园", "楼栋", "1");
                    sheet(book, "锦绣苑", "楼栋", "2");
                    sheet(book, "去年", "小区,楼栋", "老园,9").setVisibilityState(VisibilityState.HIDDEN);
                }),
                Map.of());

        assertThat(rows(result)).isEqualTo("梦园,1号楼¶锦绣苑,2号楼");
        assertThat(warnings(result)).contains("[填表说明]: row 1: left out", "[去年]: the sheet is hidden");
    }

    @Test
    void readsMergedHeadersAndCells() {
        DirectoryReader.Result result = read(
                xlsx(book -> {
                    Worksheet sheet = sheet(book, "Sheet1", "楼栋表", "小区,楼栋,红管家", ",,姓名,电话", "梦园,1,王芳", ",2", "以上是商品房");
                    sheet.range(0, 0, 0, 3).merge();
                    sheet.range(1, 2, 1, 3).merge();
                    sheet.range(5, 0, 5, 3).merge();
                    List.of(0, 1)
                            .forEach(column -> sheet.range(1, column, 2, column).merge());
                    List.of(0, 2)
                            .forEach(column -> sheet.range(3, column, 4, column).merge());
                    sheet.hideRow(4);
                }),
                Map.of());

        assertThat(rows(result)).isEqualTo("梦园,1号楼¶梦园,2号楼¶王芳,红管家,梦园1号楼,1¶王芳,红管家,梦园2号楼,1");
        assertThat(warnings(result)).contains("row 6: left out as a heading", "row 5: hidden");
    }
}
