package org.bandeng.directory.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.bandeng.directory.importer.Readings.answered;
import static org.bandeng.directory.importer.Readings.read;
import static org.bandeng.directory.importer.Readings.rows;
import static org.bandeng.directory.importer.Readings.warnings;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.bandeng.community.DirectoryFile;
import org.bandeng.community.PeopleFile;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag(Tags.SLOW)
class PeopleReaderTest {

    @ParameterizedTest
    @CsvSource(delimiter = '‖', textBlock = """
            1号楼 ‖ 1号楼
            3 ‖ 3号楼
            幸福里小区三栋二单元 ‖ 3号楼2单元
            幸福里1号楼、2号楼 ‖ 1号楼 2号楼
            1、2、11# ‖ 1号楼 2号楼 11号楼
            1#2#3# ‖ 1号楼 2号楼 3号楼
            1栋 2栋 ‖ 1号楼 2号楼
            幸福里 1栋和2栋 ‖ 1号楼 2号楼
            1-3号楼 ‖ 1号楼 2号楼 3号楼
            十号楼至十二号楼 ‖ 10号楼 11号楼 12号楼
            3号楼1、2单元 ‖ 3号楼1单元 3号楼2单元
            3号楼（1-2单元）、5号楼 ‖ 3号楼1单元 3号楼2单元 5号楼
            3号楼1单元、4、5号楼 ‖ 3号楼1单元 4号楼 5号楼
            3号楼 1单元、2单元 ‖ 3号楼1单元 3号楼2单元
            3-2 ‖ 3号楼2单元
            3号楼-2单元 ‖ 3号楼2单元
            3-1单元、4-2单元 ‖ 3号楼1单元 4号楼2单元
            幸福里东门、地库 ‖ 东门 地下车库
            """)
    void spellsOutAScope(String written, String places) {
        assertThat(read("姓名,职务,负责楼栋¶王芳,红管家," + written).completeRows().people())
                .map(PeopleFile.Row::scope)
                .containsExactlyElementsOf(Stream.of(places.split(" ", -1))
                        .map(place -> "幸福里" + place)
                        .toList());
    }

    /** Each case has the file, the rows that are read, and a part of what the user is told. */
    @ParameterizedTest
    @CsvSource(delimiter = '‖', textBlock = """
            序号,姓　名,岗位,责任区域,手机¶1,陈　秀英,红管家,3栋,1 ‖ 陈秀英,红管家,幸福里3号楼,1 ‖ the number of 陈秀英 is left out
            姓名,职务,负责楼栋,电话¶王芳,红管家,1,¶王芳,红管家,2,0551-65550123/13900001234 ‖ 王芳,红管家,幸福里1号楼,1,,,055165550123¶王芳,红管家,幸福里2号楼,1,,,055165550123 ‖ 1 → 幸福里1号楼
            姓名,职务,负责楼栋¶钱师傅,物业维修,全小区 ‖ 钱师傅,物业维修,幸福里,2,mon-sun 8:00-20:00 ‖ 全小区 → 幸福里
            姓名,职务,负责楼栋¶王芳,书记,全社区 ‖ 王芳,书记,,1 ‖ imported as "书记" get none
            姓名,岗位,范围¶王芳,楼栋管家,1¶李明,水电工,2¶何军,维修主管,3 ‖ 王芳,楼栋管家,幸福里1号楼,1¶李明,水电工,幸福里2号楼,1¶何军,维修主管,幸福里3号楼,1 ‖ 1 → 幸福里1号楼
            部门,姓名,职务¶工程部,何军,主管¶,李明,电工¶,王芳,文员¶秩序部,吴强,班长 ‖ 何军,主管（工程部）,,1¶李明,电工,,1¶王芳,文员,,1¶吴强,班长（秩序部）,,1 ‖ 主管 → 主管（工程部）
            管家名单¶姓名,范围¶三、保洁,¶王芳,1 ‖ 王芳,保洁,幸福里1号楼,1 ‖ Assumed: 保洁
            姓名,专业,部门,职务¶何军,园林,工程部,主管 ‖ 何军,主管（工程部）,,1 ‖ column 专业: left out
            姓名,所学专业,部门¶何军,电气工程,秩序部 ‖ 何军,秩序部,,1 ‖ column 所学专业: left out
            姓名,职务,部门,专业¶何军,主管,财务部,环境工程 ‖ 何军,主管,,1 ‖ column 专业: left out
            姓名,职务,专业¶何军,维修工,水暖 ‖ 何军,维修工（水暖）,,1 ‖ 维修工 →
            负责楼栋,红管家¶2,王芳13955550211（微信同号） ‖ 王芳,红管家,幸福里2号楼,1 ‖ → 王芳
            姓名,部门¶何军,工程部 ‖ 何军,工程部,,1 ‖ Assumed: the whole community
            姓名,职务,工种¶何军,维修工,水暖 ‖ 何军,维修工（水暖）,,1 ‖ 维修工 →
            姓名,职务,分工¶王芳,委员,环境卫生、调解 ‖ 王芳,委员（环境卫生·调解）,,1 ‖ 委员 →
            姓名,职务,负责区域¶何军,项目经理,全面工作¶王芳,客服,前台接待 ‖ 何军,项目经理,,1¶王芳,客服,,1 ‖ "前台接待"
            姓名,职务,负责区域¶王芳,保洁,幸福里公共区域 ‖ 王芳,保洁,幸福里,1 ‖ Assumed: 幸福里
            姓名,职务,范围,电话¶王芳,红管家,1,13800000001/13900000001 ‖ 王芳,红管家,幸福里1号楼,1,,,13800000001 ‖ further ones are left out
            维修¶姓名,电话,擅长¶李明,13800000001,水电 ‖ 李明,水电,,1,,,13800000001 ‖ Assumed: the whole community
            姓名,范围¶一、网格员,¶王芳,1¶二、维修人员,¶李明,2 ‖ 王芳,网格员,幸福里1号楼,1¶李明,维修人员,幸福里2号楼,1 ‖ (二、维修人员)
            姓名,职务,范围,上班时间¶王芳,红管家,1,周一至周五 ‖ 王芳,红管家,幸福里1号楼,1,mon-fri 0:00-24:00 ‖ → 周一至周五 全天
            姓名,职务¶王芳,红管家 ‖ 王芳,红管家,,1 ‖ Assumed: the whole community
            姓名,职务,管哪里,先后,值班时间¶王芳,红管家,,, ‖ 王芳,红管家,,1 ‖ Assumed: the whole community
            姓名,职务,小区,楼栋,单元,主备¶王芳,红管家,幸福里,3,1、2,B角 ‖ 王芳,红管家,幸福里3号楼1单元,2¶王芳,红管家,幸福里3号楼2单元,2 ‖ B角 → 2
            姓名,职务,楼栋,单元,负责楼栋¶王芳,红管家,9,1,2 ‖ 王芳,红管家,幸福里2号楼,1 ‖ column 楼栋: left out
            红管家名单¶姓名,楼栋¶王芳,2 ‖ 王芳,红管家,幸福里2号楼,1 ‖ Assumed: 红管家
            负责楼栋,红管家,物业维修¶2,王芳13800000001,待定 ‖ 王芳,红管家,幸福里2号楼,1 ‖ left out as vacant
            姓名,职务,负责楼栋¶王芳 李明,红管家兼物业维修,2 ‖ 王芳,红管家,幸福里2号楼,1¶王芳,物业维修,幸福里2号楼,1¶李明,红管家,幸福里2号楼,1¶李明,物业维修,幸福里2号楼,1 ‖ Assumed: several names
            姓名,职务,范围,值班日,值班时段¶王芳,红管家,2,周一,9-11¶王芳,红管家,2,周三,全天 ‖ 王芳,红管家,幸福里2号楼,1,mon 9:00-11:00; wed 0:00-24:00 ‖ row 3: joined
            工号,姓名,职务,范围¶A1,陈秀英,红管家,2 ‖ 陈秀英,红管家,幸福里2号楼,1,,A1 ‖ a second person is added
            姓名,职务,范围¶刘?,红管家,2 ‖ 刘?,红管家,幸福里2号楼,1 ‖ has a question mark
            姓名,职务,范围,状态¶王芳,红管家,2,退休¶李明,红管家,3,2025年6月离职 ‖ 王芳,红管家,幸福里2号楼,1 ‖ says "离职"
            姓名,职务,范围,周一,周二,周三¶王芳,红管家,2,√,休,9-11 ‖ 王芳,红管家,幸福里2号楼,1,mon 0:00-24:00; wed 9:00-11:00 ‖ 周一 全天
            姓名,职务,范围,上班时间,下班时间¶王芳,红管家,2,8:30,17:30 ‖ 王芳,红管家,幸福里2号楼,1,mon-sun 8:30-17:30 ‖ 8:30 17:30 →
            工号,姓名,职务,范围¶"1,001",王芳,红管家,2 ‖ 王芳,红管家,幸福里2号楼,1,,1001 ‖ 2 → 幸福里2号楼
            工号,姓名,职务,范围¶7.0,王芳,红管家,2 ‖ 王芳,红管家,幸福里2号楼,1,,7 ‖ 2 → 幸福里2号楼
            小区,楼栋¶梦园,1¶姓名,职务,范围¶周桂芳,红管家,1号楼 ‖ 梦园,1号楼¶周桂芳,红管家,幸福里1号楼,1 ‖ Assumed: 幸福里1号楼
            """)
    void readsAnOfficesFile(String file, String rows, String told) {
        assertThat(rows(read(file))).isEqualTo(rows);
        assertThat(warnings(read(file))).contains(told);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '‖', textBlock = """
            姓名,职务,负责楼栋¶王芳,红管家,1¶李明,红管家, ‖ row 3: column 负责楼栋: is empty. Where is 李明 responsible?
            姓名,职务,负责楼栋¶王芳,红管家,1、99号楼 ‖ there is no place and no grid "99号楼"
            姓名,职务,负责楼栋¶王芳,红管家,1-3 ‖ what do numbers such as 1-3 mean
            姓名,职务,负责楼栋¶王芳,红管家,1-5号楼（3号楼除外） ‖ there is no place
            姓名,职务,小区,楼栋¶王芳,红管家,梦园,1 ‖ there is no place and no grid "梦园1号楼"
            小区,楼栋¶梦园,1¶姓名,职务,负责楼栋¶王芳,红管家,1号楼 ‖ no compound is named
            姓名,负责楼栋¶王芳,1 ‖ no role is named
            管家名单¶姓名,范围¶三、其他,¶王芳,1 ‖ no role is named (三、其他)
            维修记录¶姓名,电话¶王芳,13800000001 ‖ was not recognized
            姓名,职务,小区,分工¶王芳,红管家,幸福里,1-3号楼 ‖ column 分工: seems to name buildings
            姓名,职务,起始楼号¶王芳,红管家,1 ‖ column 起始楼号: seems to name buildings
            姓名,职务,负责楼栋,电话¶王芳,红管家,1,138¶王芳,红管家,2,139 ‖ 王芳 has another telephone number
            姓名,职务,负责楼栋,班次¶王芳,红管家,1,夜班 ‖ column 班次: "夜班" are no hours
            """)
    void refusesWhatItCannotTell(String file, String message) {
        assertThatThrownBy(() -> read(file).completeRows()).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '‖', textBlock = """
            姓名,职务,范围¶王芳,红管家,1¶李明,红管家, ‖ above ‖ 王芳,红管家,幸福里1号楼,1¶李明,红管家,幸福里1号楼,1
            姓名,职务,范围¶王芳,楼栋长,1 ‖ 红管家 ‖ 王芳,红管家,幸福里1号楼,1
            姓名,职务,范围¶王芳,红管家,1-3 ‖ building-and-unit ‖ 王芳,红管家,幸福里1号楼3单元,1
            小区,楼栋¶梦园,1¶姓名,职务,范围¶王芳,红管家,1 ‖ 梦园 ‖ 梦园,1号楼¶王芳,红管家,梦园1号楼,1
            """)
    void followsTheAnswer(String file, String answer, String rows) {
        assertThat(rows(answered(file, answer))).isEqualTo(rows);
    }

    @Test
    void findsAGridByItsOwnName() {
        assertThat(rows(read("小区,网格¶梦园,梦园支部/第一网格¶姓名,职务,所属网格¶王芳,红管家,1网格"))).endsWith("王芳,红管家,梦园支部/第一网格,1");
    }

    @Test
    void aStaffSheetPutsBuildingsIntoGrids() {
        DirectoryRows rows = DirectoryReader.offline(Set.of(), Map.of())
                .read(List.of(
                        new DirectoryImportService.NamedFile("a.csv", "小区,楼栋,网格\n翠竹苑,1号楼,\n翠竹苑,2号楼,东网格"),
                        new DirectoryImportService.NamedFile("b.csv", "姓名,职务,负责区域,网格\n王芳,网格员,1-2号楼,西网格\n李明,网格员,,东网格")))
                .completeRows();

        assertThat(rows.places()).flatMap(DirectoryFile.Row::grid).containsExactly("西网格", "东网格");
        assertThat(rows.people()).map(PeopleFile.Row::scope).containsExactly("翠竹苑1号楼", "翠竹苑2号楼", "东网格");
    }
}
