package org.bandeng.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.Map;
import org.bandeng.TownStories;
import org.bandeng.community.settings.StoredSettings;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestResident;
import org.bandeng.wechat.PlaceQrCodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tags.SLOW)
class AccountSwitchIT extends TownStories {

    private static final String LINKS = "select id, resident_id from staff where resident_id is not null order by id";

    @AfterEach
    void theAccountIsBack() {
        startWith(TestEnvironment.APP_ID);
    }

    @Test
    void anotherAppIdSetsTheLinksAside() throws Exception {
        var before = program.rows(LINKS);
        String job = "/inbox/tickets/" + TestResident.of(program).reports("11号楼1单元楼道灯坏了");

        startWith("wxmistyped");
        assertThat(page("/inbox/staff").text()).contains("AppID 换了").doesNotContain("已绑定");
        assertThat(page("/inbox").select("#account-changed").text()).contains("重新绑定");
        assertThat(page(job).select("#undelivered").text()).contains("还没绑定现在这个公众号");

        startWith("wxmistypedagain");
        startWith(TestEnvironment.APP_ID);
        assertThat(program.rows(LINKS)).isEqualTo(before);
        assertThat(page("/inbox").select("#account-changed")).isEmpty();
    }

    @Test
    void doorCodesReturnWithTheirAccount() {
        PlaceQrCodes codes = program.bean(PlaceQrCodes.class);
        program.rows(
                "insert into place_qr (place_id, ticket, url, created_at) select min(id), 'sandbox-1', 'door', now() from place");

        startWith("wxmistyped");
        assertThat(codes.all().block()).isEmpty();

        startWith(TestEnvironment.APP_ID);
        assertThat(codes.all().block()).containsValue("door");
    }

    @Test
    void anUpdateUnlinksNobody() {
        var before = program.rows(LINKS);
        program.bean(StoredSettings.class)
                .save(Map.of("wechat.served-app-id", ""))
                .block();

        startWith(TestEnvironment.APP_ID);

        assertThat(program.rows(LINKS)).isNotEmpty().isEqualTo(before);
        program.bean(StoredSettings.class)
                .save(Map.of("wechat.served-app-id", TestEnvironment.APP_ID))
                .block();
    }

    @Test
    void aRefusedOfferShowsOnItsTicket() {
        weChat.answersSending(40003, "invalid openid");
        weChat.answers("/cgi-bin/message/template/send", 40003, "invalid openid");

        String job = "/inbox/tickets/" + TestResident.of(program).reports("12号楼1单元楼道灯坏了");

        await().untilAsserted(() ->
                assertThat(page(job).select("#undelivered").text()).contains("还没送到赵师傅"));
    }

    private static void startWith(String appId) {
        program.bean(AccountSwitch.class).startWith(appId).block();
    }
}
