package org.bandeng.ops.privacy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.TownStories;
import org.bandeng.community.ResidentId;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A resident's words go from other people's conversations, too. */
@Tag(Tags.SLOW)
class QuotedWordsIT extends TownStories {

    private final TestResident li = livingAt("5号楼1单元101");

    @Test
    void aHeldRemarkOnAPollIsNeverDelivered() throws Exception {
        sends("/inbox/topics", "", "title=椅子换不换", "place=5号楼", "options=换成木椅\n修好铁椅\n不换");
        hears(li, "想听您的意见");
        li.says("木头的好，铁的冬天没法坐");
        hears(convenor, "冬天没法坐");
        Object push = program.value("select id from message where notice = 'notice-remark'");
        // As when WeChat reports that an accepted message did not arrive.
        program.rows("update delivery set status = 'held' where message_id = " + push + " returning 1");

        erase(li);

        assertThat(tablesWith("冬天没法坐")).isEmpty();
        assertThat(program.rows("select 1 from delivery where message_id = " + push))
                .isEmpty();
    }

    @Test
    void anOfferGoesFromTheOtherPartysConversation() throws Exception {
        String topic = sends("/inbox/topics", "/closed", "title=装修震裂了墙", "parties=李女士\n周先生");
        List<String> codes = page(topic).select("#parties code").eachText();
        li.event("SCAN", "negotiation:0:" + codes.get(0));
        li.says("我家墙裂了，得赔我5000");
        li.says("可以");
        assertThat(TestResident.of(program).event("SCAN", "negotiation:0:" + codes.get(1)))
                .contains("得赔我");

        erase(li);

        assertThat(tablesWith("得赔我")).isEmpty();
    }

    private static void erase(TestResident resident) {
        program.bean(ErasureService.class)
                .erase(new ResidentId(Long.parseLong(idOf(resident))))
                .block();
    }

    private static List<String> tablesWith(String words) {
        return Stream.of("message", "dialog_turn", "delivery", "home_visit_task", "topic_entry")
                .filter(table -> !program.rows(
                                "select 1 from %s t where strpos(t::text, '%s') > 0".formatted(table, words))
                        .isEmpty())
                .toList();
    }
}
