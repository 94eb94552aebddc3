package org.bandeng.notification.broadcast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.zxing.BinaryBitmap;
import com.google.zxing.RGBLuminanceSource;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.qrcode.QRCodeReader;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import javax.imageio.ImageIO;
import org.bandeng.TownStories;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestResident;
import org.bandeng.wechat.ApiCircuitBreaker;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Invitations never go out as template messages. They wait for a contact, and the convenor shares a link or a poster. */
@Tag(Tags.SLOW)
class InvitationsIT extends TownStories {

    private static final String TEMPLATE = "/cgi-bin/message/template/send";
    private static final String QR_CODE = "/cgi-bin/qrcode/create";

    @Test
    void anAnnouncementUsesNoTemplateAndCanBeStopped() throws Exception {
        String list = "/inbox/announcements";
        TestResident silent = silentAt("7号楼1单元101");
        TestResident late = silentAt("7号楼1单元201");
        TestResident zhou = livingAt("7号楼1单元102");
        TestResident elsewhere = livingAt("8号楼1单元102");
        String place = "places=" + program.value("select home_id from resident where id = " + idOf(zhou));
        sends(list, "", "text=楼道要消杀", place, "days=3");
        hears(zhou, "楼道要消杀");
        awaitHeld(silent, "announcement");
        awaitHeld(late, "announcement");
        silent.says("你好");
        hears(silent, "楼道要消杀");

        sends(list, "/stop");

        assertThat(page(list).select(".announcement").text()).contains("还有 0 人", "已停发");
        assertThat(weChat.postsTo(TEMPLATE, late.openId())).isEmpty();
        assertThat(weChat.pushesTo(elsewhere.openId())).isEmpty();
    }

    @Test
    void anInvitationWaitsForTheNextContact() throws Exception {
        TestResident silent = silentAt("7号楼1单元101");
        TestResident zhou = livingAt("7号楼1单元102");
        String activity = announcesClinic();
        hears(zhou, "义诊");
        awaitHeld(silent, "activity-invitation");
        assertThat(page(activity).select("#invitation").text()).contains("邀请了 2 人，已送到 1 人", "还有 1 人");

        silent.says("你好");

        hears(silent, "义诊");
        assertThat(silent.says("我参加")).contains("报上了");
        assertThat(page(activity).select("#invitation").text())
                .contains("已送到 2 人")
                .doesNotContain("还有");
        assertThat(weChat.postsTo(TEMPLATE, silent.openId())).isEmpty();
    }

    @Test
    void anInvitationInterruptsNoDialogAndNoEmergency() throws Exception {
        TestResident reporter = silentAt("7号楼1单元101");
        TestResident inDanger = silentAt("7号楼1单元102");
        announcesClinic();
        awaitHeld(reporter, "activity-invitation");
        awaitHeld(inDanger, "activity-invitation");

        reporter.says("换地址");
        inDanger.says("7号楼1单元着火了");
        awaitHeld(reporter, "activity-invitation");
        inDanger.says("7号楼1单元102");
        awaitHeld(inDanger, "activity-invitation");
        reporter.says("7号楼1单元201");

        hears(reporter, "义诊");
    }

    @Test
    void theInvitationToAPastMeetingIsDropped() throws Exception {
        TestResident silent = silentAt("7号楼1单元101");
        String topic = sends("/inbox/topics", "", "title=花廊怎么用", "place=7号楼");
        sends(topic, "/meeting", "meetingAt=" + today().plusDays(1) + "T15:00", "venue=小广场");
        awaitHeld(silent, "topic-meeting");
        clock.goOn(Duration.ofDays(2));
        sends(topic, "/decision", "rule=摆两条长椅");
        awaitHeld(silent, "topic-decided");

        silent.says("你好");

        hears(silent, "摆两条长椅");
        assertThat(weChat.pushesTo(silent.openId())).hasSize(1);
    }

    @Test
    void onlyReportersGetATemplateAboutATopic() throws Exception {
        TestResident reporter = livingAt("7号楼1单元102");
        String ticket = reporter.reports("7号楼1单元楼道灯坏了").toString();
        TestResident bystander = silentAt("7号楼1单元101");
        String topic = sends("/inbox/topics", "", "title=楼道换声控灯", "place=7号楼");
        sends(topic, "/reports", "tickets=" + ticket);
        program.rows("delete from service_window where resident_id = " + idOf(reporter));
        sends(topic, "/poll", "question=换不换", "options=同意\n不同意");
        awaitHeld(reporter, "poll-single");
        awaitHeld(bystander, "poll-single");

        sends(topic, "/drop", "reason=物业已经换了");

        hears(reporter, "这次不议了");
        awaitHeld(bystander, "topic-dropped");
        assertThat(weChat.postsTo(TEMPLATE, bystander.openId())).isEmpty();
    }

    @Test
    void worksStillReachASilentResident() throws Exception {
        TestResident silent = silentAt("7号楼1单元101");

        String works = sends(
                "/inbox/activities",
                "",
                "kind=WORKS",
                "title=停水换管",
                "place=7号楼",
                "venue=楼下",
                "start=" + today().plusDays(1),
                "end=" + today().plusDays(2));

        hears(silent, "停水换管");
        assertThat(new Clerk(program).get(works.replace("/inbox", "/r")).statusCode())
                .isEqualTo(404);
    }

    @Test
    void aPostersCodeOpensTheInvitation() throws Exception {
        String activity = announcesClinic();
        String path = activity.replace("/inbox", "/r");
        assertThat(page(activity).select("#invitation input").val()).isEqualTo(TestEnvironment.PUBLIC_URL + path);

        Document poster = shown(new Clerk(program), path);
        shown(new Clerk(program), path);

        assertThat(poster.text()).contains("义诊", "小广场").doesNotContain("13812345678");
        assertThat(scan(poster)).startsWith("http://weixin.qq.com/q/");
        assertThat(weChat.postsTo(QR_CODE)).hasSize(1);
        String scene = requestedScene();
        assertThat(TestResident.of(program).event("subscribe", "qrscene_" + scene))
                .contains("您住哪里");
        assertThat(livingAt("8号楼1单元101").event("SCAN", scene)).contains("别处的住户");
        TestResident zhou = livingAt("7号楼1单元102");
        assertThat(zhou.event("SCAN", scene)).contains("我参加");
        assertThat(zhou.says("我参加")).contains("报上了");

        sends(activity, "/cancel", "reason=下雪");
        assertThat(shown(new Clerk(program), path).text()).contains("已经结束");
    }

    @Test
    void aPollsPosterLeadsToTheVote() throws Exception {
        String topic = sends("/inbox/topics", "", "title=花廊改成充电桩", "place=7号楼");
        sends(topic, "/meeting", "meetingAt=" + today().plusDays(1) + "T15:00", "venue=小广场");
        sends(topic, "/poll", "question=装几个", "options=六个\n十个");

        Document poster =
                shown(new Clerk(program), page(topic).select("#invitation a").attr("href"));

        assertThat(poster.text()).contains("花廊改成充电桩", "在小广场开会", "装几个 1. 六个 2. 十个", "截止");
        String scene = requestedScene();
        TestResident zhou = livingAt("7号楼1单元102");
        assertThat(zhou.event("SCAN", scene)).contains("装几个");
        assertThat(zhou.says("2")).contains("您选的是：十个");
    }

    @Test
    void aPosterWorksWithoutTheRightToQrCodes() throws Exception {
        weChat.answers(QR_CODE, 48001, "api unauthorized");

        Document poster = shown(new Clerk(program), announcesClinic().replace("/inbox", "/r"));

        program.bean(ApiCircuitBreaker.class).reset().block();
        assertThat(poster.select("img")).isEmpty();
        assertThat(poster.text()).contains("请给社区公众号发“活动”");
    }

    private String announcesClinic() throws Exception {
        return sends(
                "/inbox/activities",
                "",
                "kind=EVENT",
                "title=义诊",
                "place=7号楼",
                "venue=小广场",
                "description=量血压、测血糖，请空腹来。问事打 13812345678。",
                "start=" + today().plusDays(5) + "T09:00",
                "end=" + today().plusDays(5) + "T11:00");
    }

    private static TestResident silentAt(String home) {
        TestResident resident = livingAt(home);
        program.rows("delete from service_window where resident_id = " + idOf(resident));
        return resident;
    }

    private static void awaitHeld(TestResident resident, String notice) {
        await(notice)
                .untilAsserted(() -> assertThat(program.rows("""
                        select d.status from delivery d join message m on m.id = d.message_id
                        where m.resident_id = %s and m.notice = '%s'""".formatted(idOf(resident), notice)))
                        .map(row -> row.get("status"))
                        .isEqualTo(List.of("held")));
    }

    private static String requestedScene() {
        return found(weChat.postsTo(QR_CODE).get(0).getBodyAsString(), "\"scene_str\":\"([^\"]+)");
    }

    private static String scan(Document poster) throws Exception {
        byte[] png = Base64.getDecoder().decode(found(poster.select("img").attr("src"), "base64,(.+)"));
        BufferedImage image = ImageIO.read(new ByteArrayInputStream(png));
        int side = image.getWidth();
        int[] pixels = image.getRGB(0, 0, side, side, null, 0, side);
        return new QRCodeReader()
                .decode(new BinaryBitmap(new HybridBinarizer(new RGBLuminanceSource(side, side, pixels))))
                .getText();
    }
}
