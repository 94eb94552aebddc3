package org.bandeng.ops.privacy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.Map;
import org.bandeng.TownStories;
import org.bandeng.community.OpenId;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.ResidentId;
import org.bandeng.conversation.state.ConversationLock;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.support.Browser;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An administrator erases a resident who asks for it. */
@Tag(Tags.SLOW)
class RequestedErasureIT extends TownStories {

    private static final String RESIDENTS = "/inbox/residents/";

    private final TestResident li = livingAt("2号楼1单元101");
    private final String id = idOf(li);

    @Test
    void aColleaguesWeChatIsKept() throws Exception {
        String colleague = idOf(fitterZhao);

        assertThat(page(tries(RESIDENTS + colleague, "/erase", "sure=true")).text())
                .contains("同事绑定的微信");
        assertThat(idOf(fitterZhao)).isEqualTo(colleague);
    }

    @Test
    @Tag(Tags.BROWSER)
    void aResidentIsErasedWithTheirDialog() {
        TicketNumber lamp = li.reports("2号楼1单元楼道灯坏了");
        wangFang.does(TicketAction.WITHDRAW, lamp, "");
        li.says("换地址");

        try (Browser desk = Browser.open(Browser.DESKTOP)) {
            desk.go(program.address() + RESIDENTS + id).logIn("admin");
            desk.click("#more-erase summary");
            desk.photograph("erase-desktop");
            desk.resize(Browser.PHONE).click("[data-set-pane=panel]");
            desk.click("#more-erase [name=sure]");
            desk.photograph("erase-phone");
            desk.click("#more-erase button");
            desk.awaitWords("#conversation", "资料已删除");
        }

        assertThat(program.rows("select 1 from message where resident_id = " + id))
                .isEmpty();
        assertThat(program.bean(ConversationLock.class)
                        .peek(new OpenId(li.openId()))
                        .block())
                .isEqualTo(StoredConversation.EMPTY);
        await().until(() -> ticket(lamp).words().isEmpty());
        await().until(() -> page("/inbox/audit").text().contains("管理员 删除居民资料 " + id));
        assertThat(li.says("你好")).isNotEmpty();
        assertThat(idOf(li)).isNotEqualTo(id);
    }

    @Test
    void aCallerWithoutWeChatIsErased() throws Exception {
        PhoneContacts contacts = program.bean(PhoneContacts.class);
        ResidentId caller = contacts.add("闵桂芳", "13705550177").block();
        assertThat(page("/inbox/residents?text=13705550177").text()).contains("闵桂芳");

        String next = sends(RESIDENTS + caller.value(), "/erase", "sure=true");

        assertThat(page(next).text()).contains("资料已删除");
        assertThat(contacts.search("闵桂芳", "13705550177").collectList().block()).isEmpty();
    }

    @Test
    void onlyAnAdministratorsConfirmationErases() throws Exception {
        Clerk dispatcher = new Clerk(program);
        dispatcher.logIn("wangfang", "never-used");
        String token =
                shown(dispatcher, RESIDENTS + id).expectFirst("[name=_csrf]").val();

        assertThat(dispatcher
                        .post(RESIDENTS + id + "/erase", Map.of("_csrf", token, "sure", "true"))
                        .statusCode())
                .isEqualTo(403);
        assertThat(page(tries(RESIDENTS + id, "/erase")).text()).contains("请先勾上");
        assertThat(idOf(li)).isEqualTo(id);
    }

    @Test
    void anOpenEmergencyComesFirst() throws Exception {
        li.says("2号楼1单元电梯困人了");

        assertThat(page(tries(RESIDENTS + id, "/erase", "sure=true")).text()).contains("急事还没办完");
        assertThat(idOf(li)).isEqualTo(id);
    }
}
