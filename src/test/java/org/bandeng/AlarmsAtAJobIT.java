package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Ticket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A repairer finds a danger at his job, in a town where every estate has that door. */
@Tag(Tags.SLOW)
class AlarmsAtAJobIT extends CompanyStories {

    @BeforeEach
    void heHasAJob() {
        Ticket job = reports(TestResident.of(program), "石油北苑4号楼1单元301我家厨房插座坏了");
        hears(electricianZhu, "派给您一单，编号 " + job.number());
        aMomentPasses();
        electricianZhu.says("收到");
    }

    @ParameterizedTest
    @CsvSource({
        "0, 我在他家厨房闻到很重的煤气味, 石油北苑4号楼1单元301, 长庆物业",
        "0, 着火了 快来人, 石油北苑4号楼1单元301, 长庆物业",
        "3, 着火了 快来人, 石油北苑, 长庆物业",
        "0, 石油北苑着火了, 石油北苑, 长庆物业",
        "0, 金水湾着火了, 金水湾, 金地物业"
    })
    void withoutAnAnswerItIsWhereHeProbablyIs(int hoursLater, String words, String place, String office) {
        clock.goOn(Duration.ofHours(hoursLater));

        assertThat(electricianZhu.says(words)).contains(office, "在哪里");

        assertThat(placeOfAlarm()).isEqualTo(place);
    }

    @ParameterizedTest
    @CsvSource({
        "0, 着火了 快来人, 4号楼1单元301, 石油北苑4号楼1单元301",
        "0, 着火了 快来人, 在4号楼1单元301厨房, 石油北苑4号楼1单元301",
        "0, 着火了 快来人, 2号楼2单元, 石油北苑2号楼2单元",
        "0, 着火了 快来人, 金水湾2号楼1单元, 金水湾2号楼1单元",
        "3, 着火了 快来人, 4号楼1单元301, 石油北苑4号楼1单元301",
        "0, 石油北苑着火了, 4号楼1单元301, 石油北苑4号楼1单元301"
    })
    void hisAnswerIsForTheAlarmAndNotForTheJob(int hoursLater, String words, String answer, String place) {
        clock.goOn(Duration.ofHours(hoursLater));
        electricianZhu.says(words);

        assertThat(electricianZhu.says(answer)).doesNotContain("告诉住户");

        assertThat(placeOfAlarm()).isEqualTo(place);
    }

    private static Object placeOfAlarm() {
        return program.value("select place_text from ticket where urgent");
    }
}
