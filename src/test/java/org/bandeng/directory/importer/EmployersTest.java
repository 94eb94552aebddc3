package org.bandeng.directory.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.directory.importer.Readings.answered;
import static org.bandeng.directory.importer.Readings.read;
import static org.bandeng.directory.importer.Readings.rows;
import static org.bandeng.directory.importer.Readings.warnings;

import java.util.List;
import java.util.Map;
import org.bandeng.community.PeopleFile;
import org.bandeng.community.Trade;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmployersTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            单位     | 驻点维保 | 日立电梯                   | 驻点维保（日立电梯）     | [LIFT_MECHANIC]
            所属公司 | 技术员   | 日立电梯（中国）有限公司   | 技术员（日立电梯）       | [LIFT_MECHANIC]
            维保单位 | 工程师   | 永安消防工程有限公司       | 工程师（永安消防工程）   | [FIRE_WARDEN]
            责任单位 | 项目经理 | 洁美保洁                   | 项目经理（洁美保洁）     | [CLEANER]
            单位名称 | 驻点人员 | 通力电梯                   | 驻点人员（通力电梯）     | [LIFT_MECHANIC]
            单位     | 电梯维保 | 奥的斯                     | 电梯维保（奥的斯）       | [LIFT_MECHANIC]
            单位     | 维保（驻点） | 日立电梯               | 维保（驻点·日立电梯）    | [LIFT_MECHANIC]
            单位     | 维修工   | 绿城环境物业               | 维修工                   | [REPAIRER]
            单位     | 项目经理 | 安保物业服务有限公司       | 项目经理                 | [MANAGER]
            单位     | 主管     | 绿城环境物业工程部         | 主管（工程部）           | [REPAIRER]
            部门     | 主管     | 绿城环境物业/工程部        | 主管（工程部）           | [REPAIRER]
            部门     | 经理     | 安保物业                   | 经理                     | [MANAGER]
            单位     | 维修工   | 洁美保洁                   | 维修工                   | [REPAIRER]
            单位     | 保洁员   | 绿洁环境                   | 保洁员                   | [CLEANER]
            工作单位 | 楼组长   | 市电力公司                 | 楼组长                   | []
            """)
    void aContractorTellsTheTrade(String header, String written, String employer, String title, String trades) {
        assertThat(read("姓名,职务,%s¶王强,%s,%s".formatted(header, written, employer))
                        .completeRows()
                        .people())
                .map(PeopleFile.Row::role)
                .containsExactly(title);
        assertThat(Trade.of(title)).hasToString(trades);
    }

    @Test
    void aCompanyWithOtherTradesIsTheOffice() {
        DirectoryReader.Result result = read("姓名,职务,单位¶何军,经理,绿城环境¶王芳,管家,绿城环境");

        assertThat(rows(result)).isEqualTo("何军,经理,,1¶王芳,管家,,1");
        assertThat(warnings(result)).contains("not added to the titles", "绿城环境");
    }

    @Test
    void aContractorOfNoKnownTradeIsPointedOut() {
        assertThat(warnings(read("姓名,职务,单位¶王强,驻点维保,奥的斯"))).contains("general repairs: 驻点维保（奥的斯）");
    }

    @Test
    void anEmptyEmployerIsAskedAbout() {
        String file = "单位,姓名,职务,范围¶日立电梯,王强,驻点维保,1¶,李明,维修工,1";

        assertThat(rows(read(file))).endsWith("李明,维修工,幸福里1号楼,1");
        assertThat(rows(answered(file, "above"))).endsWith("李明,维修工（日立电梯）,幸福里1号楼,1");
    }

    @Test
    void theOwnFormatMayNameEmployers() {
        assertThat(rows(read("姓名,职务,管哪里,先后,值班时间,单位¶王强,驻点维保,幸福里,1,,日立电梯"))).isEqualTo("王强,驻点维保（日立电梯）,幸福里,1,,,,日立电梯");
    }

    @Test
    void aStoredTitleChangesOnlyForAnotherTrade() {
        DirectoryRows stored = read("姓名,职务¶王强,驻点维保¶李明,保洁员").completeRows();
        DirectoryReader.Result again = new DirectoryReader(FileDirectory.demo(), stored, Readings.ROLES, Map.of())
                .read(List.of(new DirectoryImportService.NamedFile("表.csv", "姓名,职务,单位\n王强,驻点维保,日立电梯\n李明,保洁员,洁美保洁")));

        assertThat(rows(again)).isEqualTo("王强,驻点维保（日立电梯）,,1,,,,日立电梯¶李明,保洁员,,1,,,,洁美保洁");
    }

    @Test
    void aDepartmentEndsWithItsEmployer() {
        assertThat(rows(read("单位,部门,姓名,职务¶万和物业,工程部,何军,主管¶梦园社区,,张华,主任¶梦园社区,,王芳,副主任")))
                .isEqualTo("何军,主管（工程部）,,1¶张华,主任,,1,,,,梦园社区¶王芳,副主任,,1,,,,梦园社区");
    }
}
