package org.bandeng.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.bandeng.TownStories;
import org.bandeng.community.StaffId;
import org.bandeng.support.Tags;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.routing.ReferralService;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tags.SLOW)
class StaffTemplatesIT extends TownStories {

    /** The template of an outside party's answer has no field for the place. */
    @Test
    void aTemplateWithoutAFieldForThePlaceCarriesIt() {
        TicketNumber number = livingAt("4号楼1单元601").reports("我家厨房水龙头漏水");
        ReferralService referrals = program.bean(ReferralService.class);
        StaffId fitter = new StaffId(Long.parseLong(staffId("赵师傅")));
        referrals.refer(number, "自来水公司", "请查水压", Duration.ofDays(1), fitter).block();
        program.rows("delete from service_window where resident_id = " + idOf(fitterZhao));

        referrals
                .answer(referrals.of(ticket(number).id()).blockLast().id(), "下午派人", false)
                .block();

        await().untilAsserted(() -> assertThat(weChat.postsTo("/cgi-bin/message/template/send", fitterZhao.openId()))
                .map(Object::toString)
                .anyMatch(body -> body.contains("外单位有答复") && body.contains("4号楼1单元601")));
    }
}
