package org.bandeng.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bandeng.TownStories;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** What a resident gets who has not written for two days, and what staff see of it. */
@Tag(Tags.SLOW)
class ResidentTemplatesIT extends TownStories {

    private static final String LAMP = "4号楼1单元楼道灯坏了";
    private static final String NOTE = "灯座也烧了，新的已经订货，到了以后我们再来装上";
    private static final Duration FOUR_WEEKS = Duration.ofDays(28).plusMinutes(5);

    private final Clerk phone = new Clerk(program);
    private TestResident auntLi;

    @BeforeEach
    void auntLiFollows() {
        auntLi = TestResident.of(program);
    }

    @Test
    void cardAndPageAskWhetherARepairHasLasted() throws Exception {
        TicketNumber number = confirmed(auntLi.reports(LAMP));
        clock.goOn(FOUR_WEEKS);

        JsonNode card = cardOf("still-fixed");

        assertThat(fieldsOf(card)).contains(number.toString(), "回访，现在还好吗？照明报修");
        assertThat(shown(phone, pageOf(card)).select("#check").text()).contains("现在还好吗", "还好好的", "又坏了");
    }

    @ParameterizedTest
    @CsvSource({"fine, 还好好的, CLOSED", "broken, 又坏了, DISPATCHED"})
    void anAnswerOnThePageActsAsInTheChat(String answer, String words, TicketStatus status) throws Exception {
        TicketNumber onPage = confirmed(auntLi.reports(LAMP));
        clock.goOn(FOUR_WEEKS);
        String path = pageOf(cardOf("still-fixed"));
        Document asking = shown(phone, path);
        phone.submit(asking, path + "/check/" + answer, Map.of());
        phone.submit(asking, path + "/check/" + answer, Map.of());
        List<Map<String, Object>> effect = sinceTheQuestion(onPage);
        assertThat(ticket(onPage).status()).isEqualTo(status);
        assertThat(shown(phone, path).select("#check")).isEmpty();

        auntLi = TestResident.of(program);
        TicketNumber inChat = confirmed(auntLi.reports("6号楼2单元电梯按钮坏了"));
        clock.goOn(FOUR_WEEKS);
        String other = pageOf(cardOf("still-fixed"));
        // The question for a remark lapses by a job. Four real weeks leave it time, but the test's clock does not.
        await().until(() -> program.rows("select 1 from conversation_wait").isEmpty());
        auntLi.says(words);

        assertThat(sinceTheQuestion(inChat)).isNotEmpty().isEqualTo(effect);
        assertThat(shown(phone, other).select("#check")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "lighting, 楼道灯坏了, true",
        "security-fire, 单元门禁坏了, true",
        "security-fire, 有陌生人在楼下转悠, false",
        "parking, 有车停在我的车位上, false",
        "noise, 广场舞太吵, false",
        "neighbour-dispute, 和对门吵架了, false",
        "policy-question, 居住证怎么办, false",
        "property-mgmt, 物业费多收了, false",
        "praise, 保洁阿姨很认真, false"
    })
    void onlyARepairIsCheckedAgain(String category, String words, boolean checked) {
        auntLi.says("你好");
        TicketNumber number = confirmed(wangFang.registersFor(auntLi.openId(), category, "4号楼", words));

        assertThat(ticket(number).assignment().remindAt() != null).isEqualTo(checked);
    }

    @Test
    void aCheckThatAnEarlierReleasePlannedForADisputeIsNotSent() {
        TicketNumber number = confirmed(auntLi.reports("3号楼2单元楼上半夜装修太吵了"));
        program.rows("update ticket set remind_at = updated_at + interval '28 days' where number = " + number);

        clock.goOn(FOUR_WEEKS);

        await().until(() -> program.value("select remind_at is null from ticket where number = " + number)
                .equals(true));
        assertThat(program.rows("select 1 from message where notice = 'still-fixed'"))
                .isEmpty();
    }

    @Test
    void aProgressNoteBeginsOnTheCardAndEndsOnThePage() throws Exception {
        JsonNode card = noted(auntLi.reports(LAMP));

        assertThat(fieldsOf(card)).contains("有新进展：照明报修", "灯座也烧了，新的已经订货，到了以后我们…");
        assertThat(shown(phone, pageOf(card)).text()).contains(NOTE).doesNotContain("现在还好吗");
    }

    @Test
    void theWordsOfAConfidentialNoteStayOffTheCard() throws Exception {
        JsonNode card = noted(auntLi.reports("3号楼2单元楼上半夜装修太吵了"));

        assertThat(fieldsOf(card)).contains("有新进展：噪音扰民", "已接单");
        assertThat(shown(phone, pageOf(card)).text()).contains(NOTE);
    }

    @Test
    void staffSeeTheCardAndNotTheTextThatWasNeverSent() throws Exception {
        TicketNumber number = auntLi.reports(LAMP);
        JsonNode card = noted(number);

        for (String path : List.of("/inbox/residents/" + idOf(auntLi), "/inbox/tickets/" + number)) {
            Document page = page(path);
            assertThat(page.select(".said-card").last().select("li").eachText()).isEqualTo(fieldsOf(card));
            assertThat(page.select(".broadcasts").text()).doesNotContain("再来装上");
        }
    }

    @Test
    void staffAreToldThatOnlyACardAnnouncedTheirReply() throws Exception {
        TicketNumber number = auntLi.reports(LAMP);
        closeWindow();
        wangFang.writes(number, "请问是几楼的灯？");
        cardOf("reply");

        assertThat(page("/inbox/tickets/" + number).select(".said-staff").text())
                .contains("请问是几楼的灯", "没有发到微信", "给您留言：照明报修");
    }

    @Test
    void aReplyWhoseWordsFollowedTheCardIsShownAsSent() throws Exception {
        TicketNumber number = auntLi.reports(LAMP);
        closeWindow();
        wangFang.writesImportantly(number, "明天上午来修");
        await().until(() ->
                !program.rows("select 1 from delivery where status = 'held'").isEmpty());

        auntLi.says("在吗");
        hears(auntLi, "明天上午来修");

        assertThat(page("/inbox/tickets/" + number).select(".said-staff").text())
                .contains("明天上午来修", "给您留言：照明报修")
                .doesNotContain("没有发到微信");
    }

    @Test
    void aCardThatWasRefusedIsNotShownAsSent() throws Exception {
        TicketNumber number = auntLi.reports(LAMP);
        closeWindow();
        weChat.answers(UrgentDeliveryIT.TEMPLATE, 43101, "user refuse to accept the msg");
        wangFang.does(TicketAction.ACCEPT, number, "");
        await().until(() ->
                !program.rows("select 1 from delivery where status = 'held'").isEmpty());

        assertThat(page("/inbox/tickets/" + number).select(".said-card")).isEmpty();
    }

    @Test
    void aCardThatWeChatReportsAsUndeliveredIsNotShownAsSent() throws Exception {
        TicketNumber number = auntLi.reports(LAMP);
        closeWindow();
        wangFang.does(TicketAction.ACCEPT, number, "");
        cardOf("accepted");
        Object id = program.value(
                "select platform_id from delivery_attempt a join message m on m.id = a.message_id where m.notice = 'accepted'");

        auntLi.posts(auntLi.message(
                "event",
                "<Event>TEMPLATESENDJOBFINISH</Event><MsgID>%s</MsgID><Status>failed:user block</Status>"
                        .formatted(id)));

        await().untilAsserted(() -> assertThat(page("/inbox/tickets/" + number).select(".said-card"))
                .isEmpty());
    }

    @Test
    void anErasedNoteLeavesTheCardToo() throws Exception {
        TicketNumber number = auntLi.reports(LAMP);
        noted(number);

        program.bean(NotificationService.class)
                .eraseQuotes(ticket(number).id().value(), number.value(), 0, NOTE)
                .block();

        assertThat(program.rows("select 1 from message where concat(content, facts) like '%灯座%'"))
                .isEmpty();
        assertThat(page("/inbox/tickets/" + number).select(".broadcasts").text())
                .contains("没有发到微信");
    }

    private TicketNumber confirmed(TicketNumber number) {
        wangFang.does(TicketAction.ACCEPT, number, "");
        wangFang.does(TicketAction.RESOLVE, number, "已经办好了");
        hears(auntLi, "已办结");
        aMomentPasses();
        auntLi.taps("rate:%s:5".formatted(number), "非常满意");
        assertThat(ticket(number).status()).isEqualTo(TicketStatus.CLOSED);
        return number;
    }

    private JsonNode noted(TicketNumber number) {
        closeWindow();
        wangFang.does(TicketAction.ACCEPT, number, "");
        cardOf("accepted");
        wangFang.does(TicketAction.NOTE, number, NOTE);
        return cardOf("progress");
    }

    private void closeWindow() {
        program.rows("delete from service_window where resident_id = " + idOf(auntLi));
    }

    private JsonNode cardOf(String notice) {
        await(notice).until(() -> !heard(auntLi, "^" + notice + "$").isEmpty());
        List<JsonNode> cards = weChat.postsTo(UrgentDeliveryIT.TEMPLATE, auntLi.openId());
        return cards.get(cards.size() - 1);
    }

    private static List<String> fieldsOf(JsonNode card) {
        return card.path("data")
                .valueStream()
                .map(field -> field.path("value").asString())
                .toList();
    }

    private static String pageOf(JsonNode card) {
        return URI.create(card.path("url").asString()).getPath();
    }

    private static List<Map<String, Object>> sinceTheQuestion(TicketNumber number) {
        return program.rows("""
                select e.type, e.actor, e.cause, e.note, r.with_staff_since is null as with_bot
                from ticket_event e join ticket t on t.id = e.ticket_id join resident r on r.id = t.resident_id
                where t.number = %s and e.id > (select max(id) from ticket_event where ticket_id = t.id and type = 'remind')
                order by e.id""".formatted(number));
    }
}
