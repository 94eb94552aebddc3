package org.bandeng.directory.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.directory.importer.Readings.answered;
import static org.bandeng.directory.importer.Readings.read;
import static org.bandeng.directory.importer.Readings.rows;
import static org.bandeng.directory.importer.Readings.warnings;

import java.util.Map;
import org.bandeng.community.PeopleFile;
import org.bandeng.spreadsheet.Workbooks;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(Tags.SLOW)
class RowDoubtsTest {

    @ParameterizedTest
    @CsvSource({
        "禁用,0,1",
        "禁用(1-是/0-否),,1.0",
        "禁用状态,未禁用,已禁用",
        "是否离职,否,是",
        "启用,TRUE,FALSE",
        "是否在职,是,否",
        "离职日期,,2025-06-30",
        "激活状态,未激活,已退出"
    })
    void aMemberWhoIsGoneIsLeftOut(String header, String present, String gone) {
        DirectoryReader.Result result = read("姓名,职务,范围,%s¶王芳,保洁,1,%s¶李明,电工,1,%s".formatted(header, present, gone));

        assertThat(rows(result)).isEqualTo("王芳,保洁,幸福里1号楼,1");
        assertThat(warnings(result)).contains("row 3: column " + header + ": says", "Assumed: leave out");
    }

    @ParameterizedTest
    @ValueSource(strings = {"李明（已离职）,电工,1", "李明,电工（离职）,1", "离职人员,,¶李明,电工,1"})
    void aRemarkOrHeadingMaySayWhoHasLeft(String row) {
        assertThat(rows(read("姓名,职务,范围¶王芳,保洁,1¶" + row))).isEqualTo("王芳,保洁,幸福里1号楼,1");
    }

    @Test
    void aStatusCodeIsAskedAbout() {
        String file = "姓名,职务,范围,状态¶李明,电工,1,2¶王芳,保洁,1,1";

        assertThat(rows(read(file))).contains("李明", "王芳");
        assertThat(rows(answered(file, "leave-out"))).isEqualTo("王芳,保洁,幸福里1号楼,1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026年国庆节值班表¶姓名,职务,值班时间¶钱师傅,物业维修,全天",
                "春节值班安排¶姓名,职务¶钱师傅,物业维修",
                "10月1日至7日¶姓名,职务,值班时间¶钱师傅,物业维修,8:00-12:00",
                "日期,姓名,职务,值班时间¶10月1日,钱师傅,物业维修,24小时¶,赵师傅,物业维修,",
                "值班日期,姓名,职务¶2027-02-06,钱师傅,物业维修",
                "日期,姓名,职务,班次¶正月初一,钱师傅,物业维修,全天",
                "姓名,职务,10月1日,10月2日,值班时间¶钱师傅,物业维修,√,,全天",
                "姓名,职务,值班时间,备注¶钱师傅,物业维修,全天,国庆期间"
            })
    void aRotaForCertainDaysChangesNobody(String file) {
        assertThat(rows(read(file))).isEmpty();
        assertThat(warnings(read(file))).contains("a rota for certain days");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "五一小区值班表¶姓名,职务,值班时间¶王芳,保洁,9-17",
                "十一月值班表¶姓名,职务,值班时间¶王芳,保洁,9-17",
                "日常及节假日值班表¶姓名,职务,值班时间¶王芳,保洁,9-17",
                "姓名,职务,值班时间,入职日期,备注¶王芳,保洁,9-17,2020-10-01,春节不休",
                "姓名,职务,值班日期,值班时间¶王芳,保洁,每天,9-17"
            })
    void usualHoursAreRead(String file) {
        assertThat(rows(read(file))).isEqualTo("王芳,保洁,,1,mon-sun 9:00-17:00");
    }

    @Test
    void onlyTheUsualSheetOfAWorkbookIsRead() {
        byte[] workbook = Workbooks.xlsx(sheets -> {
            Workbooks.sheet(sheets, "员工", "姓名,职务,值班时间", "王芳,保洁,9-17");
            Workbooks.sheet(sheets, "元旦值班", "姓名,职务,值班时间", "王芳,保洁,全天");
            Workbooks.sheet(sheets, "离职人员", "姓名,职务", "李明,电工");
        });

        assertThat(read(workbook, Map.of()).completeRows().people())
                .map(PeopleFile.Row::duty)
                .containsExactly("mon-sun 9:00-17:00");
    }

    @Test
    void losingOnesHoursIsPointedOut() {
        assertThat(warnings(read("姓名,职务,范围,值班时间¶钱师傅,物业维修,幸福里,"))).contains("at any hour", "钱师傅 每天 8:00-20:00");
    }
}
