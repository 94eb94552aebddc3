package org.bandeng.directory.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.bandeng.directory.importer.Readings.read;
import static org.bandeng.directory.importer.Readings.rows;
import static org.bandeng.directory.importer.Readings.warnings;

import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.stream.Stream;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.community.Place;
import org.bandeng.spreadsheet.UnreadableSpreadsheetException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Bandeng's own format, which is taken literally. */
class DirectoryFileTest {

    private static final String HEADER = "compound,building,unit,spot,aliases,office\n";
    private static final String PEOPLE = "name,role,scope,rank,duty,code\n王芳,红管家,幸福里,,,A1\n";

    @ParameterizedTest
    @ValueSource(strings = {"\uFEFF" + HEADER, "小区,楼,单元,地点,别名,责任单位\n"})
    void keepsTheSpellingOfNames(String header) {
        DirectoryReader.Result result = read(header + "梦园,三栋,2门,,三栋二门|老三栋,三号楼管家\n梦园,4号楼,,,,\n梦园,,,东门,东大门,\n");

        assertThat(rows(result)).isEqualTo("梦园,三栋,2门,,三栋二门|老三栋,三号楼管家¶梦园,4号楼¶梦园,,,东门,东大门");
        assertThat(result.rows().places().get(2).kinds()).containsExactly(Place.Kind.COMPOUND, Place.Kind.SPOT);
        assertThat(warnings(result)).isEmpty();
    }

    @Test
    void anAliasWithAListSignStaysOne() {
        DirectoryReader.Result result = read(HEADER + "梦园,1-3号楼,,,东楼、西楼,无\n");

        assertThat(rows(result)).isEqualTo("梦园,1-3号楼,,,东楼、西楼");
        assertThat(warnings(result)).contains("Assumed: one name");
    }

    @Test
    void reportsEveryMistakeWithItsRow() {
        assertThatThrownBy(() -> read(HEADER + "幸福里,,2单元,,,\n,3号楼,,,,\n梦园,,,,,\n梦园,,,,,\n")
                        .completeRows())
                .isInstanceOf(DirectoryMistakesException.class)
                .hasMessageContaining("表.csv: row 2: column unit: \"2单元\" needs a building")
                .hasMessageContaining("表.csv: row 3: column compound: is empty")
                .hasMessageContaining("表.csv: row 5: column compound: \"梦园\" stands here twice");
    }

    @Test
    void aFormulaIsEscapedOnExportAndUnescapedOnImport() {
        DirectoryReader.Result result = read(HEADER + "幸福里,,,'@门,,'老物业\n");

        assertThat(result.rows().places().get(0).cells()).contains("@门", "'老物业");
        assertThat(rows(result)).isEqualTo("幸福里,,,'@门,,'老物业");
    }

    @ParameterizedTest
    @ValueSource(strings = {"王芳,红管家,幸福里,,,A2", "王芳,物业维修,幸福里,,,A1", "王芳,红管家,,,,A1", "李明,红管家,,,,"})
    void acceptsNamesakesAndFurtherRoles(String second) {
        assertThat(read(PEOPLE + second).completeRows().people()).hasSize(2);
        assertThat(warnings(read(PEOPLE + second))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ,红管家,,,, | name | NAME
            李明,,,,, | role | NO_ROLE
            李明,红管家,幸福理,,, | scope | SCOPE
            李明,红管家,,0,, | rank | RANK
            李明,红管家,,,有空就来, | duty | DUTY
            李明,网格长,,,,A1 | code | CODE
            王芳,红管家,幸福里,2,,A1 | role | POST_TWICE
            """)
    void reportsAMistakeAtItsCell(String second, String column, DirectoryMistake.Kind kind) {
        assertThat(read(PEOPLE + second).reading().mistakes())
                .extracting(DirectoryMistake::row, DirectoryMistake::column, DirectoryMistake::kind)
                .containsExactly(tuple(3L, column, kind));
    }

    @Test
    void everyMessageExistsInBothLanguages() {
        List<String> keys = Stream.of(
                        Stream.of(DirectoryMistake.Kind.values())
                                .filter(kind -> kind != DirectoryMistake.Kind.UNREADABLE)
                                .map(kind -> "directory.mistake." + kind.code()),
                        Stream.of(Notice.values()).map(notice -> "directory.notice." + notice.code()),
                        read("").reading().fields().stream().map(field -> "directory.field." + field),
                        Stream.of(UnreadableSpreadsheetException.Reason.values())
                                .map(reason -> "spreadsheet." + reason.code()))
                .flatMap(each -> each)
                .toList();
        ResourceBundle.Control exact =
                ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES);
        ResourceBundle chinese = ResourceBundle.getBundle("messages", Locale.ROOT, exact);

        assertThat(keys)
                .allSatisfy(key ->
                        assertThat(DirectoryMessage.english().getString(key)).isNotEqualTo(chinese.getString(key)));
    }

    @Test
    void hoursOfDutyAreReadInChineseToo() {
        assertThat(BusinessCalendar.parseDutyHours("周一至周五 8:00-12:00 14:00-18:00；周日 9:00-12:00"))
                .isEqualTo(BusinessCalendar.parseDutyHours("mon-fri 8:00-12:00 14:00-18:00; sun 9:00-12:00"))
                .isPresent();
    }

    @Test
    void addsUpTheDutyHoursOfOneDay() {
        assertThat(BusinessCalendar.parseDutyHours("mon 8:00-12:00; mon 14:00-18:00"))
                .isPresent()
                .isEqualTo(BusinessCalendar.parseDutyHours("mon 8:00-12:00 14:00-18:00"));
    }
}
