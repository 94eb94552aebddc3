package org.bandeng.directory.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.directory.importer.Readings.answered;
import static org.bandeng.directory.importer.Readings.read;
import static org.bandeng.directory.importer.Readings.rows;
import static org.bandeng.directory.importer.Readings.warnings;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a sheet of buildings says about their compounds. */
class CompoundValuesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '‖', textBlock = """
            小区,楼栋,物业,俗称¶梅园,1,安心物业,教师楼¶梅园,2,安心物业,教师楼 ‖ 梅园,,,,教师楼,安心物业¶梅园,1号楼¶梅园,2号楼
            小区,俗称,物业,楼栋¶梅园,教师楼,安心物业,1¶,,,2¶兰园,,,1 ‖ 梅园,,,,教师楼,安心物业¶梅园,1号楼¶梅园,2号楼¶兰园,1号楼
            小区,楼栋,物业¶梅园,1至2号楼,甲物业¶梅园,3,乙物业 ‖ 梅园,,,,,甲物业¶梅园,1号楼¶梅园,2号楼¶梅园,3号楼,,,,乙物业
            小区,楼栋,物业¶梅园,1至2号楼,甲物业¶梅园,3,无 ‖ 梅园¶梅园,1号楼,,,,甲物业¶梅园,2号楼,,,,甲物业¶梅园,3号楼
            小区,楼栋,俗称¶梅园,1,教师楼¶梅园,2,教师楼、北楼¶梅园,3,专家楼 ‖ 梅园,,,,教师楼¶梅园,1号楼¶梅园,2号楼,,,北楼¶梅园,3号楼,,,专家楼
            小区,楼栋,俗称¶梅园,1至2号楼,高层¶梅园,3, ‖ 梅园,1号楼,,,高层¶梅园,2号楼,,,高层¶梅园,3号楼
            小区,楼栋,俗称¶梅园,1,老年楼 ‖ 梅园,1号楼,,,老年楼
            小区,楼栋,物业¶幸福里,1,乙物业 ‖ 幸福里,1号楼,,,,乙物业
            小区,楼栋,物业¶梅园,,甲物业¶梅园,1,乙物业 ‖ 梅园,,,,,甲物业¶梅园,1号楼,,,,乙物业
            所属社区,小区,楼栋¶河东,梅园,1¶河东社区居委会,兰园,1 ‖ 梅园,,,,,,,,河东社区¶梅园,1号楼¶兰园,,,,,,,,河东社区¶兰园,1号楼
            社区,小区,楼栋¶河东社区,梅园,1¶河西社区,梅园,2 ‖ 梅园,1号楼¶梅园,2号楼
            街道名称,营业房号,商户名称¶柳荫街,1号营业房,阿芳面馆 ‖ 柳荫街,,,1号营业房,阿芳面馆|柳荫街1号
            街道,道路,门牌号,店名¶城关街道,柳荫街,12,阿芳面馆 ‖ 柳荫街,,,12号,阿芳面馆
            小区,商户名称¶梅园,阿芳面馆 ‖ 梅园,,,阿芳面馆
            """)
    void aCompoundGetsWhatItsRowsShare(String file, String rows) {
        assertThat(rows(read(file))).isEqualTo(rows);
    }

    @ParameterizedTest
    @ValueSource(strings = {"无物业", "无", "暂无", "没有物业", "—", "/", "无物业（社区代管）"})
    void noCompanyIsNoOrganisation(String written) {
        DirectoryReader.Result result = read("小区,物业公司¶幸福里," + written);

        assertThat(result.completeRows().places().get(0).office()).isEmpty();
        assertThat(result.organisations()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '‖', textBlock = """
            梅园,1,第1微网格¶梅园,2,第2微网格¶兰园,1,第一微网格 ‖ 梅园/第1微网格 梅园/第2微网格 兰园/第一微网格
            梅园,1,河东支部/第1网格¶兰园,1,河东支部/第1网格 ‖ 河东支部/第1网格 河东支部/第1网格
            梅园,1,1¶兰园,1,2 ‖ 第1网格 第2网格
            梅园,1,1¶兰园,1,1¶竹园,1,2¶菊园,1,3 ‖ 第1网格 第1网格 第2网格 第3网格
            梅园,1,1¶小区,楼号,网格号¶兰园,1,1 ‖ 第1网格 兰园/第1网格
            """)
    void gridsOfOneNumberStayApart(String rows, String grids) {
        assertThat(read("小区,楼栋,网格¶" + rows).completeRows().places())
                .map(row -> String.join("/", row.grid()))
                .containsExactly(grids.split(" ", -1));
    }

    @Test
    void theUserMayJoinGrids() {
        assertThat(rows(answered("小区,网格¶梅园,1¶兰园,1", "one-grid"))).isEqualTo("梅园,,,,,,,第1网格¶兰园,,,,,,,第1网格");
    }

    @Test
    void aWorkerGetsTheGridOfTheirCompound() {
        assertThat(rows(read("小区,网格¶梅园,1¶兰园,1¶姓名,职务,小区,网格¶王芳,网格员,兰园,1"))).endsWith("王芳,网格员,兰园/第1网格,1");
    }

    @Test
    void oneCompoundGetsNoQuestion() {
        assertThat(warnings(read("社区,小区,物业,楼栋,网格¶河东社区,梅园,安心物业,1,1¶,梅园,安心物业,2,1")))
                .doesNotContain("Assumed");
    }
}
