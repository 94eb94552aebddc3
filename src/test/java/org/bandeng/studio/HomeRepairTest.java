package org.bandeng.studio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.interpreter.ForcedReadings.RELEASE;

import java.util.Map;
import org.bandeng.dialog.DialogAction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A repairer must be able to find the flat, but its ticket does not wait for that. */
class HomeRepairTest {

    private final ForcedConversation talk = new ForcedConversation(RELEASE, Map.of());

    @ParameterizedTest
    @CsvSource({
        "3号楼2单元我家衣柜的柜门掉了, 房号是多少, 501",
        "3号楼2单元5楼我家衣柜的柜门掉了, 房号是多少, 501室",
        "3号楼501我家衣柜的柜门掉了, 是几单元, 2单元",
        "3号楼我家衣柜的柜门掉了, 是几号楼几单元几室, 2单元501",
        "衣柜的柜门昨天晚上掉下来了，合页也变形了，自己装了半天装不上, 是几号楼几单元几室, 3号楼2单元501"
    })
    void theReceiptAsksForTheRestOfTheAddress(String report, String question, String answer) {
        assertThat(talk.say(report).reply()).contains("登记好了", question);
        assertThat(talk.opened()).extracting(DialogAction.OpenTicket::category).containsExactly("home-repair");

        assertThat(talk.say(answer).reply()).contains("3号楼2单元501");
        assertThat(talk.opened()).isEmpty();
    }

    @Test
    void aWholeAddressBringsNoQuestion() {
        assertThat(talk.say("3号楼2单元501我家衣柜的柜门掉了").reply()).contains("登记好了").doesNotContain("？");
    }
}
