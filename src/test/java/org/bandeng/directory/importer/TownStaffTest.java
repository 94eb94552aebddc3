package org.bandeng.directory.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.directory.importer.Readings.warnings;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.bandeng.community.PeopleFile;
import org.bandeng.community.Trade;
import org.bandeng.directory.importer.DirectoryImportService.NamedFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The staff of a town with two communities. */
class TownStaffTest {

    private static final String PLACES = "社区,小区,物业,楼栋¶河东社区,梅园,安心物业,1至2号楼¶河东社区,电力小区,梅园物业,1¶河西社区,兰园,无物业,1";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            电工   | 安心物业                     | 安心物业       | COMPANY
            电工   | 银川市安心物业服务有限公司   | 安心物业       | COMPANY
            电工   | 安心物业工程部               | 安心物业       | COMPANY
            电工   | 安心                         | 安心物业       | COMPANY
            社工   | 河东居委会                   | 河东社区       | COMMUNITY
            社工   | 河北社区                     | 河北社区       | COMMUNITY
            主任   | 城关街道办事处               | 城关街道办事处 | TOWN
            维保   | 迅捷电梯                     | 迅捷电梯       | CONTRACTOR
            维修工 | 城关镇便民服务队             | 城关镇便民服务队 | CONTRACTOR
            """)
    void aClearEmployerIsSet(String title, String written, String employer, String kind) {
        DirectoryReader.Result result = read("姓名,职务,单位¶王强,%s,%s".formatted(title, written));

        assertThat(result.completeRows().people()).map(PeopleFile.Row::employer).containsExactly(employer);
        assertThat(result.organisations().get(employer)).hasToString(kind);
    }

    @ParameterizedTest
    @CsvSource({
        "电工,新安心物业",
        "电工,物业",
        "电工,梅园",
        "电工,工程部",
        "保安,保安队",
        "保洁,外包",
        "电工,万科",
        "会计,迅捷电梯",
        "志愿者,红管家",
        "楼栋长,城关街道",
        "红管家,市电力公司"
    })
    void aDoubtfulEmployerIsOnlyReported(String title, String written) {
        DirectoryReader.Result result = read("姓名,职务,单位¶王强,%s,%s".formatted(title, written));

        assertThat(result.completeRows().people()).map(PeopleFile.Row::employer).containsExactly("");
        assertThat(warnings(result))
                .contains("the employer is unclear, so none is set and a stored one stays: " + written);
    }

    @ParameterizedTest
    @CsvSource({"红管家,河东社区", "社工,河东社区", "电工,''"})
    void aCommunityEmploysOnlyItsOwnPeople(String title, String employer) {
        assertThat(people("姓名,职务,所属社区¶王强,%s,河东社区".formatted(title)))
                .map(PeopleFile.Row::employer)
                .containsExactly(employer);
    }

    @ParameterizedTest
    @CsvSource({"河东社区,梅园 电力小区", "河西社区、梅园,兰园 梅园", "全镇,''", "全街道,''", "城关镇,''"})
    void anAuthorityStandsForItsArea(String written, String areas) {
        assertThat(people("姓名,职务,单位,负责范围¶王强,主任,城关镇," + written))
                .map(PeopleFile.Row::scope)
                .containsExactly(areas.split(" ", -1));
    }

    @Test
    void aCompoundsNameTellsNoTrade() {
        assertThat(people("姓名,职务,负责范围¶王强,综合维修,电力小区、梅园"))
                .map(PeopleFile.Row::role)
                .containsOnly("综合维修");
        assertThat(Trade.of("综合维修（电力小区·梅园）")).containsExactly(Trade.REPAIRER);
    }

    /** Each case has two rows, the codes of their people, and a part of what the user is told. */
    @ParameterizedTest
    @CsvSource(delimiter = '‖', textBlock = """
            红管家,梅园1号楼,13900000001¶王芳,红管家,梅园2号楼,13900000002 ‖ 王芳 王芳-2 ‖ imported as two people: 王芳
            红管家,梅园1号楼,13900000001¶王芳,红管家,兰园1号楼,13900000001 ‖ 王芳 王芳 ‖ ''
            红管家,梅园1号楼,¶王芳,红管家,兰园1号楼, ‖ 王芳 王芳-2 ‖ Assumed: another person
            电工,梅园,¶王芳,电工,兰园, ‖ 王芳 王芳 ‖ Assumed: the same person
            电工,梅园,13900000001¶¶名字,岗位,范围,手机¶王芳,保洁,兰园,13900000002 ‖ 王芳 王芳-2 ‖ Assumed: another person
            电工,梅园,13900000001¶¶名字,岗位,范围,手机¶王芳,保洁,梅园,13900000002 ‖ 王芳 王芳 ‖ which is replaced: 王芳
            """)
    void namesakesDoNotMergeSilently(String rows, String codes, String told) {
        String file = "姓名,职务,负责范围,电话¶王芳," + rows;

        assertThat(people(file)).map(PeopleFile.Row::code).containsExactly(codes.split(" ", -1));
        assertThat(warnings(read(file))).contains(told);
    }

    @Test
    void anUpdateAloneSetsNoEmployer() {
        PeopleFile.Row post = new PeopleFile.Row("王强", "王强", "电工", "", 1, "");
        DirectoryRows stored = new DirectoryRows(List.of(), List.of(post));
        DirectoryRows files = new DirectoryRows(List.of(), List.of(post.withEmployer("安心物业")));
        Set<String> ofThisRelease = new DirectoryMerge(Set.of(), stored, stored).digests();

        assertThat(new DirectoryMerge(Set.of("of an earlier release"), stored, files).changes())
                .isEqualTo(DirectoryRows.NONE);
        assertThat(new DirectoryMerge(ofThisRelease, stored, files).changes()).isEqualTo(files);
    }

    private static DirectoryReader.Result read(String staff) {
        return DirectoryReader.offline(Readings.ROLES, Map.of())
                .read(Stream.of(PLACES, staff)
                        .map(text -> new NamedFile("表.csv", text.replace('¶', '\n')))
                        .toList());
    }

    private static List<PeopleFile.Row> people(String file) {
        return read(file).completeRows().people();
    }
}
