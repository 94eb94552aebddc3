package org.bandeng.directory.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.bandeng.directory.importer.Readings.rows;

import java.util.List;
import java.util.Map;
import org.bandeng.directory.importer.DirectoryImportService.NamedFile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MissingColumnsTest {

    private static final String NIGHTS = "mon-fri 22:00-24:00; tue-sat 0:00-6:00";
    private static final DirectoryRows STORED = Readings.read("""
            姓名,职务,范围,先后,值班时间
            吴强,保安,3,2,周一至周五 22:00-次日6:00
            何军,主管（工程部）,1,1,周一 8-12 周二 14-18
            李明,电工,1,1,
            李明,保洁,2,1,
            王芳,保洁兼绿化,全社区,1,
            """).completeRows();

    @ParameterizedTest
    @CsvSource(delimiter = '‖', textBlock = """
            姓名,职务,电话¶吴强,保安,13955550211 ‖ 吴强,保安,幸福里3号楼,2,NIGHTS,,13955550211
            姓名,部门,电话¶吴强,秩序部, ‖ 吴强,保安,幸福里3号楼,2,NIGHTS
            姓名,职务,小区¶吴强,保安,幸福里 ‖ 吴强,保安,幸福里3号楼,2,NIGHTS
            姓名,职务¶吴强,秩序员¶郑平,保安 ‖ 吴强,秩序员,幸福里3号楼,2,NIGHTS¶郑平,保安,,1
            姓名,职务,范围¶吴强,保安,5 ‖ 吴强,保安,幸福里5号楼,1,NIGHTS
            姓名,职务¶何军,主管 ‖ 何军,主管（工程部）,幸福里1号楼,1,mon 8:00-12:00; tue 14:00-18:00
            姓名,职务¶李明,电工 ‖ 李明,电工,幸福里1号楼,1¶李明,保洁,幸福里2号楼,1
            姓名,职务¶王芳,保洁 ‖ 王芳,保洁,,1
            姓名,职务,电话¶郑平,保安,13955550211¶姓名,职务,范围¶郑平,保安,5 ‖ 郑平,保安,幸福里5号楼,1,,,13955550211
            姓名,职务,1日,2日,3日¶吴强,保安,夜,休,夜 ‖ 吴强,保安,幸福里3号楼,2,NIGHTS
            姓名,职务,1,2,3¶吴强,保安,夜,休,夜 ‖ 吴强,保安,幸福里3号楼,2,NIGHTS
            姓名,周一,周二,周三,周四,周五,周六,周日¶吴强,√,√,√,√,√,休,休 ‖ 吴强,保安,幸福里3号楼,2,NIGHTS
            姓名,周一,周二,周三,周四,周五,周六,周日¶吴强,休,休,休,休,休,休,休 ‖ 吴强,保安,幸福里3号楼,2,NIGHTS
            姓名,周一,周二,周三,周四,周五,周六,周日¶吴强,,,,,,,√ ‖ 吴强,保安,幸福里3号楼,2,sun 22:00-24:00; mon 0:00-6:00
            姓名,周一,周二,周三,周四¶吴强,9-11,休,休,休 ‖ 吴强,保安,幸福里3号楼,2,mon 9:00-11:00; fri 22:00-24:00; sat 0:00-6:00
            姓名,职务,值班时间,周一,周二,周三¶郑平,保安,9-11,√,休,√ ‖ 郑平,保安,,1,mon 9:00-11:00; wed 9:00-11:00
            """)
    void aMissingColumnKeepsItsValues(String file, String rows) {
        assertThat(rows(read(file))).isEqualTo(rows.replace("NIGHTS", NIGHTS));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '‖',
            value = {"姓名,周一,周三¶何军,√,√", "姓名,周一,周二¶吴强,白班,夜班", "姓名,周一,周二¶吴强,白班,√"})
    void hoursAreNotGuessed(String file) {
        assertThatThrownBy(() -> rows(read(file))).hasMessageContaining("are no hours");
    }

    private static DirectoryReader.Result read(String file) {
        return new DirectoryReader(FileDirectory.demo(), STORED, Readings.ROLES, Map.of())
                .read(List.of(new NamedFile("表.csv", file.replace('¶', '\n'))));
    }
}
