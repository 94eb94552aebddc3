package org.bandeng.ticket.survey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Words that answer the survey are its remark, and a new problem in them is not lost. */
@Tag(Tags.SLOW)
class SurveyRemarksIT extends SurveyStories {

    private static final String TAP = "师傅顺便把漏水的水龙头也修好了";

    @BeforeEach
    void theLampIsRepaired() {
        resolvedBy("赵师傅", "换了灯泡");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5 / | 5 | 师傅顺便把漏水的水龙头也修好了
            5分， | 5 | 师傅顺便把漏水的水龙头也修好了
            '5 ' | 5 | 师傅顺便把漏水的水龙头也修好了
            2分， | 2 | 师傅把水管碰漏水了
            2 / | 2 | 师傅把水管碰漏水了
            4 / | 4 | 家里马桶堵了
            """)
    void aRemarkOpensNoTicket(String rating, int score, String remark) {
        String reply = "";
        for (String message : (rating + remark).split(" /", -1)) {
            reply = resident.says(message);
        }

        assertThat(reply).contains("另一件事").doesNotContain("几号楼");
        assertThat(surveys()).containsExactly("赵师傅 " + score + " " + remark);
        assertThat(otherTickets()).isEmpty();
    }

    @Test
    void praiseWithoutAScoreOpensNoTicket() {
        assertThat(resident.says(TAP)).contains("另一件事");

        assertThat(otherTickets()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"5 /家里马桶堵了", "5分，家里马桶堵了"})
    void oneTapRegistersTheRemark(String messages) {
        List.of(messages.split(" /")).forEach(resident::says);

        resident.says("另一件事");
        resident.says("5号楼2单元301");

        assertThat(otherTickets()).singleElement().asString().startsWith("家里马桶堵了");
    }

    @Test
    void staffSeeAProblemThatNobodyRegisters() throws Exception {
        resident.says("5");

        assertThat(resident.says("家里马桶堵了")).contains("转给工作人员");
        assertThat(page("/inbox").text()).contains("家里马桶堵了");
    }

    @ParameterizedTest
    @ValueSource(strings = {"师傅来得快，态度很好", "没有", "没有意见", "没有别的问题了", "灯很亮"})
    void aPlainRemarkGetsOnlyThanks(String words) {
        resident.says("5");

        assertThat(resident.says(words)).doesNotContain("另一件事", "转给");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3号楼电梯坏了", "另外，东门的垃圾没人收", "楼道里有煤气味"})
    void aClearReportStillOpensItsTicket(String words) {
        resident.says("5");
        resident.says(words);

        assertThat(otherTickets()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"5分，灯修好了，另外3号楼1单元电梯停了", "灯修好了，另外3号楼电梯坏了"})
    void aReportAfterThePraiseOpensItsTicket(String messages) {
        List.of(messages.split(" /")).forEach(resident::says);

        assertThat(otherTickets()).hasSize(1);
    }

    @Test
    void aMatterForTodayRanksAboveChatter() throws Exception {
        resident.says("5");

        assertThat(resident.says("家里水管漏水了，地上全是水")).contains("另一件事");

        assertThat(page("/inbox").select("[data-reason=WAITING]").text()).contains("水管漏水");
    }

    @Test
    void anEnglishFaultAfterTheScoreCanBeRegistered() {
        resident.says("5");

        assertThat(resident.says("Also the lift in building 5 unit 1 is not working"))
                .contains("staff will read it", "new problem");
        resident.says("new problem");

        assertThat(otherTickets()).singleElement().asString().contains("lift");
    }

    @ParameterizedTest
    @ValueSource(strings = {"4分，灯好了，但是单元门关不上", "别再问我打几分了，先把单元门修好再说"})
    void aDoubtfulComplaintReachesStaffWhateverIsAnswered(String words) throws Exception {
        resident.says(words);
        resident.says("不是");

        String waiting = page("/inbox").select("[data-reason=WAITING] a").attr("href");
        assertThat(page(waiting).text()).contains(words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3分， | 灯好了，但是单元门关不上
            3 / | 修好没几天又坏，希望能彻底解决
            3 / | 排队要排到什么时候
            """)
    void aDoubtOrReproachIsStillTheRemark(String rating, String remark) {
        List.of((rating + remark).split(" /")).forEach(resident::says);

        assertThat(surveys()).containsExactly("赵师傅 3 " + remark);
    }

    @Test
    void whatWasRepairedAtAnAddressIsNoReport() {
        resident.says("5分，5号楼2单元的水龙头漏水，师傅顺便也修好了");

        assertThat(otherTickets()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"没修好我怎么评价", "这次维修要收费吗"})
    void aQuestionAboutFinishedWorkReachesStaff(String words) throws Exception {
        resident.says(words);

        assertThat(page("/inbox?view=passed-on").text()).contains(words);
    }

    private List<Object> otherTickets() {
        return program.rows("select summary from ticket where number <> " + lamp).stream()
                .map(row -> row.get("summary"))
                .toList();
    }
}
