package org.bandeng.conversation.emergency;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.bandeng.nlu.danger.Hazard;
import org.bandeng.yaml.Problem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmergencyCardsFileTest {

    private static final String LIFT = """
            cards:
              lift:
                name: 电梯
                call: "96333"
                bystander: 别扒门。
                standing: 【打 96333。】等人来开门。
                afterwards: 别再坐。
                lowered-by: staff
                source: 维保合同
            """;

    private final EmergencyCardsFile file = new EmergencyCardsFile();
    private final List<Problem> problems = new ArrayList<>();

    @Test
    void missingCardsAreTheShippedOnes() {
        EmergencyCards cards = file.read(file.name(), LIFT, Set.of(), problems);

        assertThat(problems).isEmpty();
        assertThat(cards.card(Hazard.LIFT).call()).isEqualTo("96333");
        assertThat(cards.card(Hazard.LIFT).staffOnly()).isTrue();
        assertThat(cards.card(Hazard.FIRE)).isEqualTo(file.defaultValue().card(Hazard.FIRE));
    }

    @ParameterizedTest
    @CsvSource({
        "lift:, lfit:, 2, did you mean \"lift\"",
        "打 96333, 打电话, 6, add 96333",
        "。】等, 。等, 6, a 】 after each 【",
        "等人来开门。, '', 6, needs advice outside",
        "别再坐, 别再坐{name}, 7, no other blank",
        "staff, anybody, 8, is not possible"
    })
    void aMistakeIsNamedWithItsLine(String right, String wrong, int line, String message) {
        file.read(file.name(), LIFT.replace(right, wrong), Set.of(), problems);

        assertThat(problems).singleElement().asString().contains(":" + line + ":", message);
    }

    /** 别下地库、坐电梯 can be read as "take the lift". */
    @Test
    void eachShippedProhibitionHasItsOwnNegation() {
        assertThat(file.defaultValue().toString()).contains("别坐电梯").doesNotContainPattern("别[^，。；！、：,]*、(?!别)");
    }

    @Test
    void aLongStandingLineIsRefused() {
        file.read(file.name(), LIFT.replace("等人来开门。", "等人来开门。".repeat(9)), Set.of(), problems);

        assertThat(problems).singleElement().asString().contains("shorten it to 50");
    }
}
