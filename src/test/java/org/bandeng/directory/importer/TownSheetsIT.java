package org.bandeng.directory.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.spreadsheet.Workbooks.sheet;
import static org.bandeng.spreadsheet.Workbooks.xlsx;

import java.util.List;
import java.util.Map;
import org.bandeng.directory.importer.DirectoryImportService.NamedFile;
import org.bandeng.support.Clerk;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.dhatim.fastexcel.Worksheet;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Imports a town's sheets over what 0.7.0 made of them. */
@Tag(Tags.SLOW)
class TownSheetsIT {

    private static final NamedFile STORED_BEFORE = new NamedFile("places.csv", """
            compound,building,unit,spot,aliases,office,position,grid
            师范家属院,1号楼,,,教授楼,安心物业,,第1微网格
            师范家属院,2号楼,,,教授楼,安心物业,,第2微网格
            兰亭苑,1号楼,,,,,,第1微网格
            """);

    private static final NamedFile BUILDINGS = new NamedFile("楼栋.xlsx", xlsx(book -> {
        Worksheet sheet = sheet(
                book,
                "楼栋",
                "所属社区,小区名称,俗称,物业公司,楼栋,单元数,微网格",
                "河东社区,师范家属院,教授楼,安心物业,1号楼,1,第1微网格",
                ",,,,2号楼,1,第2微网格",
                "河西社区,兰亭苑,,无物业,1号楼,1,第1微网格");
        List.of(0, 1, 2, 3).forEach(column -> sheet.range(1, column, 2, column).merge());
        sheet(book, "商户", "所属社区,街道名称,营业房号,商户名称", "河东社区,柳荫街,1号营业房,阿芳面馆", "河东社区,柳荫街,2号营业房,康宁药店");
    }));

    private static final NamedFile STAFF = new NamedFile("员工.xlsx", xlsx(book -> {
        sheet(
                book,
                "干部",
                "姓名,职务,单位,负责范围",
                "顾一,综合维修,安心物业,师范家属院",
                "顾二,社工,河东社区,河东社区",
                "顾三,主任,城关镇,全镇",
                "顾四,综合维修,城关镇便民服务队,兰亭苑");
        sheet(
                book,
                "红管家",
                "所属社区,小区名称,楼栋,单元,红管家,联系电话",
                "河东社区,师范家属院,1号楼,1单元,顾五,13900000001",
                "河西社区,兰亭苑,1号楼,1单元,顾五,13900000002");
    }));

    private static TestProgram program;
    private static DirectoryImportService imports;

    @BeforeAll
    static void importTheSheets() throws Exception {
        program = TestEnvironment.program();
        imports = program.bean(DirectoryImportService.class);
        List.of(STORED_BEFORE, BUILDINGS, STAFF)
                .forEach(file -> imports.importFiles(List.of(file)).block());
    }

    @Test
    void theExportHasCommunitiesAndEmployers() {
        List<NamedFile> export = imports.export().block();

        assertThat(export.get(0).text().lines())
                .contains(
                        "师范家属院,,,,教授楼,安心物业,,,河东社区",
                        "师范家属院,1号楼,,,,,,师范家属院/第1微网格,",
                        "兰亭苑,,,,,,,,河西社区",
                        "兰亭苑,1号楼,,,,,,兰亭苑/第1微网格,");
        assertThat(export.get(1).text().lines())
                .contains(
                        "顾一,综合维修,师范家属院,1,,,,安心物业", "顾二,社工,柳荫街,1,,,,河东社区", "顾五,红管家,兰亭苑1号楼1单元,1,,顾五-2,13900000002,河西社区");
        assertThat(program.rows("select name, kind from organisation"))
                .contains(Map.of("name", "城关镇", "kind", "town"), Map.of("name", "城关镇便民服务队", "kind", "contractor"));
    }

    @Test
    void aSecondImportChangesNothing() {
        assertThat(imports.importFiles(List.of(BUILDINGS, STAFF)).block()).isEmpty();
        assertThat(imports.importFiles(imports.export().block()).block()).isEmpty();
    }

    @Test
    void anEmptyCellRemovesNoOrganisation() {
        assertThat(imports.importFiles(List.of(
                                new NamedFile("a.csv", "社区,小区\n,兰亭苑"),
                                new NamedFile("b.csv", "姓名,职务,单位\n顾一,综合维修,\n顾二,社工,河东社区")))
                        .block())
                .isEmpty();
    }

    @Test
    void thePreviewNamesNewOrganisations() throws Exception {
        Clerk clerk = new Clerk(program);
        clerk.logIn("admin", Staff.PASSWORD);
        String preview = clerk.upload(
                        Jsoup.parse(clerk.get("/inbox/directory").body()),
                        "/inbox/directory/preview",
                        "files",
                        Map.of("a.csv", "社区,小区,物业\n河南社区,竹溪苑,万和物业"))
                .body();

        assertThat(Jsoup.parse(preview).text()).contains("新增社区：河南社区", "新增物业公司：万和物业");
    }

    @ParameterizedTest
    @CsvSource({"教授楼2号楼后面的路灯不亮,师范家属院2号楼", "柳荫街2号门口的路灯不亮,柳荫街2号营业房", "阿芳面馆门口垃圾没人清,柳荫街1号营业房", "柳荫街2号营业房门口的路灯不亮,柳荫街2号营业房"})
    void residentsUseTheSheetsNames(String report, String place) throws Exception {
        assertThat(TestResident.of(program).says(report)).contains(place);
    }
}
