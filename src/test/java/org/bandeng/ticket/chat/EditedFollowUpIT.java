package org.bandeng.ticket.chat;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.TownStories;
import org.bandeng.publishing.DialogPublisher;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.support.ResidentTickets;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An office's own {@code follow-up.yaml} may be older than withdrawals. */
@Tag(Tags.SLOW)
class EditedFollowUpIT extends TownStories {

    @Test
    void aWithdrawalNeedsNoStepInTheScript() {
        String shipped = program.bean(PublishedDialogs.class).release().texts().get("follow-up.yaml");
        int from = shipped.indexOf("  - when: reply == \"cancel\"\n    then:\n      - ticket: withdraw");
        save(shipped.substring(0, from) + shipped.substring(shipped.indexOf("  - when: reply == \"correct\"")));
        try {
            TestResident resident = TestResident.of(program);
            resident.reports("7号楼4单元楼道灯坏了");
            resident.says("不用来了");

            assertThat(resident.says("是")).contains("撤回了");

            assertThat(new ResidentTickets(program, resident).each("status")).containsExactly("withdrawn");
        } finally {
            save(shipped);
        }
    }

    private static void save(String script) {
        program.bean(DialogPublisher.class)
                .publish("follow-up.yaml", former -> script, wangFang.id(), "")
                .block();
    }
}
