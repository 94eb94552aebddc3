package org.bandeng.visit.chat;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.visit.Visit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a steward's line is about, and what it says besides the finding. */
class FindingSubjectTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            物业电话没人接         | true
            师傅不接电话           | true
            车主联系不上           | true
            去看过了，下水道还堵着 | true
            电话没人接             | false
            王奶奶家敲门没人应     | false
            见到老人了             | false
            """)
    void aCallAboutATicketIsNoFindingOfAVisit(String words, boolean work) {
        assertThat(FindingParser.isAboutWork(words)).isEqualTo(work);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            见到人了，倒在地上       | 倒在地上
            打通了，她说胸口疼       | 胸口疼
            没人开门，屋里有煤气味   | 屋里有煤气味
            敲门没人应，里面喊救命   | 里面喊救命
            见到人了，叫不醒         | 叫不醒
            """)
    void signsOfDangerSurviveTheFindingAndAreNeverGoodNews(String words, String danger) {
        assertThat(FindingParser.besides(words)).contains(danger);
        assertThat(FindingParser.parse(words).filter(Visit.Finding::isGood)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"没人开门", "联系不上", "打通了", "见到人了"})
    void aBareFindingLeavesNothingToMistakeForAnEmergency(String words) {
        assertThat(FindingParser.besides(words)).isEmpty();
    }
}
