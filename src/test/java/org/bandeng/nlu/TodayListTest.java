package org.bandeng.nlu;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.support.Tags;
import org.bandeng.yaml.Problem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag(Tags.SLOW)
class TodayListTest {

    private static final String SHIPPED = DialogFiles.shippedText(TodayListFile.NAME);
    private static final LocalDate WINTER = LocalDate.of(2026, 12, 1);

    private final List<Problem> problems = new ArrayList<>();

    /** Otherwise every start would train the model again. */
    @Test
    void packagedSentencesIncludeThoseOfTheShippedList() {
        var packaged = TodayExamples.packaged();

        assertThat(read(SHIPPED).rows()).isNotEmpty().allSatisfy(row -> {
            assertThat(packaged.get(row.id())).containsAll(row.examples());
            assertThat(row.unlike()).isSubsetOf(packaged.get(PassageClassifier.NONE));
        });
        assertThat(problems).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2026-10-31, false", "2026-11-01, true", "2027-01-15, true", "2027-03-31, true", "2027-04-01, false"})
    void coldRadiatorsCannotWaitOnlyInTheHeatingSeason(LocalDate day, boolean today) {
        assertThat(read(SHIPPED).find("家里的暖气不怎么热", day).isPresent()).isEqualTo(today);
    }

    @Test
    void officeCanOverruleThePackagedSentences() {
        TodayList list = read(SHIPPED.replace("[单元门关不严]", "[门禁刷卡没反应]")
                + "  lamp: { name: 楼道灯, examples: [楼道灯坏了, 三楼的灯不亮, 声控灯不亮了] }\n");

        assertThat(list.find("2号楼的楼道灯又坏了", WINTER))
                .map(match -> match.row().id())
                .contains("lamp");
        assertThat(list.find("门禁刷卡没反应", WINTER)).isEmpty();
        assertThat(list.find("垃圾桶满了", WINTER)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            problems: {a: {examples: [停水了]}}                          | needs at least 3 examples
            problems: {a: {examples: [停水了, 没水了, 3号楼]}}             | "3号楼" names no problem
            problems: {a: {when: winter, examples: [停水, 没水, 断水]}}    | heating-season
            problems: {a: {examples: [停水, 没水, 断水], unlike: [停水]}}   | both an example and one that can wait
            heating-season: {from: 13-01, until: 03-15}                 | "13-01" is no day of the year
            """)
    void mistakeSaysWhatToDo(String text, String message) {
        read(text);

        assertThat(problems)
                .singleElement()
                .extracting(Problem::message)
                .asString()
                .contains(message);
    }

    private TodayList read(String text) {
        return TodayListFile.read(TodayListFile.NAME, text, problems);
    }
}
