package org.bandeng.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bandeng.sandbox.SandboxChats.hears;

import java.net.URI;
import java.util.List;
import java.util.Set;
import org.bandeng.community.ResidentId;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.support.Browser;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.Tags;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.chat.TicketLinks;
import org.bandeng.wechat.ApiCircuitBreaker;
import org.bandeng.wechat.rights.AccountKind;
import org.bandeng.wechat.rights.AccountRights;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What matters arrives despite the window, the quota and a refusal, or the office sees that it did not. */
@Tag(Tags.BROWSER)
class MessagesArriveIT extends LampStories {

    @AutoClose
    private final Browser browser = Browser.open(Browser.DESKTOP);

    @Test
    void aLateReplyGoesByTemplate() throws Exception {
        reports(AccountKind.VERIFIED_SERVICE);
        fallsSilent(zhou);
        assertThat(page("/inbox/tickets/" + number)).contains("会用模板消息告诉居民");

        wangFang.writes(number, "请问是几楼的灯？");

        hears(zhou, "给您留言：照明报修");
        String link = program.bean(TicketLinks.class)
                .pageOf(program.bean(TicketRepository.class).byNumber(number).block())
                .orElseThrow();
        browser.resize(Browser.PHONE).go(program.address() + URI.create(link).getPath());
        browser.awaitWords("#replies", "请问是几楼的灯？");
        browser.photograph("portal-replies-phone");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void picturesAndAnnouncementsLeaveRoomForTheResult(boolean silent) {
        reports(AccountKind.VERIFIED_SUBSCRIPTION);
        if (silent) {
            fallsSilent(zhou);
        }
        ResidentId resident = new ResidentId((long) ticket("resident_id"));
        for (int i = 0; i < 5; i++) {
            announces("第" + i + "次消杀" + silent);
            wangFang.shows(number, FakeWeChat.JPEG);
            program.bean(NotificationService.class)
                    .send(List.of(resident), Notice.of("outage-over"))
                    .block();
        }
        await().until(() -> program.rows("select 1 from broadcast").isEmpty());
        settles();
        wangFang.does(TicketAction.ACCEPT, number, "");
        settles();
        wangFang.resolves(number, "换了灯泡");
        if (silent) {
            chats.says(zhou, "你好");
        }

        assertThat(hears(zhou, "换了灯泡")).contains("1 到 5");
    }

    @Test
    void progressNotesLeaveRoomForTheResult() {
        reports(AccountKind.VERIFIED_SUBSCRIPTION);
        wangFang.does(TicketAction.ACCEPT, number, "");
        for (int i = 0; i < 5; i++) {
            wangFang.does(TicketAction.NOTE, number, "第" + i + "次去看了");
            settles();
        }
        wangFang.resolves(number, "换了灯泡");

        assertThat(hears(zhou, "换了灯泡")).contains("1 到 5");
    }

    @Test
    void aRefusalIsShownAndRepliesCarryWhatWaits() throws Exception {
        reports(AccountKind.VERIFIED_SERVICE);
        program.bean(Faults.class).set(Set.of(Fault.ADDRESS_NOT_LISTED, Fault.TOKENS_REFUSED));
        wangFang.writes(number, "师傅下午过去");
        await().until(() -> program.bean(AccountRights.class).isRefused());
        settles();

        assertThat(page("/inbox")).contains("40164", "API IP 白名单");
        assertThat(page("/inbox/tickets/" + number)).contains("微信现在不收我们的消息").doesNotContain("能直接送到");
        browser.resize(Browser.DESKTOP)
                .go(program.address() + "/inbox/tickets/" + number)
                .logIn("admin");
        browser.click("#refused-wechat summary");
        browser.awaitWords("#refused-wechat", "白名单");
        browser.photograph("refused-desktop");
        browser.resize(Browser.PHONE).go(program.address() + "/inbox").awaitWords("#nobody-alerted", "不一定能提醒到手机");
        browser.photograph("refused-phone");
        assertThat(chats.says(zhou, "查进度")).contains("王芳：师傅下午过去");

        program.bean(Faults.class).set(Set.of());
        program.bean(ApiCircuitBreaker.class).reset().block();
        assertThat(page("/inbox/tickets/" + number)).contains("能直接送到");
        assertThat(page("/inbox")).doesNotContain("API IP 白名单");
    }

    @ParameterizedTest
    @ValueSource(strings = {"别再给我发通知了", "退订"})
    void announcementsStopAndResume(String stop) {
        reports(AccountKind.VERIFIED_SERVICE);
        Object tickets = program.value("select count(*) from ticket");

        assertThat(chats.says(zhou, stop)).contains("不再发给您", "您自己报的事", "恢复通知");
        announces("周六义诊");
        await().until(() -> program.rows("select 1 from broadcast").isEmpty());
        wangFang.writes(number, "师傅下午过去");

        assertThat(hears(zhou, "师傅下午过去")).doesNotContain("周六义诊");
        assertThat(chats.says(zhou, "最近有什么通知")).contains("周六义诊");
        assertThat(chats.says(zhou, "通知")).contains("周六义诊");
        assertThat(chats.says(zhou, "恢复通知")).contains("照常发给您");
        announces("周日理发");
        hears(zhou, "周日理发");
        assertThat(program.value("select count(*) from ticket")).isEqualTo(tickets);
    }
}
