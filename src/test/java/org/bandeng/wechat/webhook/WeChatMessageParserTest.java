package org.bandeng.wechat.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.conversation.inbound.InboundMessage.Content;
import org.bandeng.notification.MessagingWindow;
import org.bandeng.support.TestTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WeChatMessageParserTest {

    private final WeChatMessageParser parser = new WeChatMessageParser(TestTime.CLOCK);

    @Test
    void aTextMessageKeepsItsContent() {
        assertThat(content("text", "<Content><![CDATA[<b>1 & 2</b> 😭]]></Content>"))
                .isEqualTo(new Content.Text("<b>1 & 2</b> 😭", ""));
    }

    @Test
    void aTappedAnswerIncludesItsMenuId() {
        assertThat(content("text", "<Content>满意</Content><bizmsgmenuid>rate:1010:4</bizmsgmenuid>"))
                .isEqualTo(new Content.Text("满意", "rate:1010:4"));
    }

    @Test
    void controlCharactersOfPhonesAreLeftOut() {
        assertThat(content("text", "<Content><![CDATA[三楼\u0002漏水]]></Content>"))
                .isEqualTo(new Content.Text("三楼漏水", ""));
    }

    @Test
    void aVoiceMessageIncludesWeChatsTranscript() {
        assertThat(content("voice", "<MediaId>m</MediaId><Recognition>楼道灯坏了。</Recognition>"))
                .isEqualTo(new Content.Voice("m", "楼道灯坏了。"));
    }

    @Test
    void aPositionHasItsLatitudeInX() {
        assertThat(content("location", "<Location_X>23.1</Location_X><Location_Y>113.3</Location_Y><Label>东门</Label>"))
                .isEqualTo(new Content.Position(23.1, 113.3, "东门"));
    }

    @Test
    void aMenuClickIsMappedToItsKeyAsText() {
        assertThat(content("event", "<Event>CLICK</Event><EventKey>查进度</EventKey>"))
                .isEqualTo(new Content.Text("查进度", "查进度"));
    }

    @Test
    void aSubscriptionByQrCodeIncludesTheScene() {
        assertThat(content("event", "<Event>subscribe</Event><EventKey>qrscene_3-2</EventKey>"))
                .isEqualTo(new Content.Subscribed("3-2"));
    }

    @Test
    void aScanEventKeepsItsSceneUnchanged() {
        assertThat(content("event", "<Event>SCAN</Event><EventKey>qrscene_7</EventKey>"))
                .isEqualTo(new Content.Scanned("qrscene_7"));
    }

    @Test
    void aSubscriptionAfterAPaymentHasNoScene() {
        assertThat(content("event", "<Event>subscribe</Event><EventKey>last_trade_no_4007</EventKey>"))
                .isEqualTo(new Content.Subscribed(""));
    }

    @ParameterizedTest
    @CsvSource({"file, 'file ', <Title/>", "something_new, something_new, ''", "image, image without MediaId, ''"})
    void anUnreadableMessageIsMappedToUnsupported(String type, String description, String elements) {
        assertThat(content(type, elements)).isEqualTo(new Content.Unsupported(description.strip()));
    }

    @Test
    void theStickerPlaceholderIsMappedToUnsupported() {
        assertThat(content("text", "<Content>【收到不支持的消息类型，暂无法显示】</Content>")).isInstanceOf(Content.Unsupported.class);
    }

    @ParameterizedTest
    @CsvSource({
        "text, '<Content>灯</Content>', MESSAGE",
        "text, '<Content>满意</Content><bizmsgmenuid>1</bizmsgmenuid>', TAP",
        "event, '<Event>CLICK</Event><EventKey>帮助</EventKey>', TAP",
        "event, '<Event>subscribe</Event>', TAP",
        "event, '<Event>SCAN</Event><EventKey>1</EventKey>', TAP",
        "event, '<Event>unsubscribe</Event>', NONE",
        "event, '<Event>templatesendjobfinish</Event><MsgID>1</MsgID><Status>success</Status>', NONE"
    })
    void onlyResidentInteractionsOpenAMessagingWindow(String type, String elements, MessagingWindow messagingWindow) {
        assertThat(incoming(type, elements).orElseThrow().interaction()).isEqualTo(messagingWindow);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"LOCATION", "VIEW", "view_miniprogram", "pic_weixin", "location_select", "kf_close_session"})
    void eventsThatNeedNoReplyAreIgnored(String event) {
        assertThat(incoming("event", "<Event>" + event + "</Event>")).isEmpty();
    }

    @Test
    void picturesAreCollectedFromRepeatedPicLists() {
        WeChatMessage call = parser.parse(
                message(
                        "event",
                        "<Event>pic_photo_or_album</Event><EventKey>6</EventKey><SendPicsInfo><Count>2</Count>"
                                + "<PicList><item><PicMd5Sum>aa</PicMd5Sum></item></PicList>"
                                + "<PicList><item><PicMd5Sum>bb</PicMd5Sum></item></PicList></SendPicsInfo>"),
                "call");

        assertThat(call.body())
                .isEqualTo(new WeChatMessage.PictureMenu("pic_photo_or_album", "6", List.of("aa", "bb")));
    }

    @Test
    void emptyCoordinatesAreParsedAsNull() {
        WeChatMessage call = parser.parse(
                message("event", "<Event>LOCATION</Event><Latitude></Latitude><Longitude></Longitude>"), "call");

        assertThat(call.body()).isEqualTo(new WeChatMessage.ReportedLocation(null, null));
    }

    @ParameterizedTest
    @CsvSource({
        "success, ''",
        "failed:user block, failed: user block",
        "failed: system failed, failed: system failed",
        "failed:system failed, failed: system failed"
    })
    void aTemplateDeliveryStatusIsParsedRegardlessOfSpaces(String status, String problem) {
        WeChatMessage call = parser.parse(
                message("event", "<Event>TEMPLATESENDJOBFINISH</Event><MsgID>9</MsgID><Status>" + status + "</Status>"),
                "call");

        assertThat(call.body()).isEqualTo(new WeChatMessage.TemplateSendJobFinish("9", problem));
    }

    @Test
    void consentIsWithdrawnForTheOpenIdInTheEvent() {
        InboundMessage withdrawn = incoming(
                        "event", "<Event>user_authorization_revoke</Event><OpenID>oSomebody</OpenID>")
                .orElseThrow();

        assertThat(withdrawn.openId().value()).isEqualTo("oSomebody");
        assertThat(withdrawn.content()).isEqualTo(new Content.ConsentWithdrawn("user_authorization_revoke"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            user_authorization_revoke       | 204     | false
            user_authorization_revoke       | 206     | false
            user_authorization_revoke       | 204,206 | false
            user_authorization_revoke       | 1       | true
            user_authorization_cancellation | 204     | true
            """)
    void aSinglePermissionErasesNobody(String event, String revoked, boolean erases) {
        String elements =
                "<Event>%s</Event><OpenID>oSomebody</OpenID><RevokeInfo>%s</RevokeInfo>".formatted(event, revoked);

        assertThat(InboundMessageMapper.toInboundMessage(parser.parse(message("event", elements), "call"))
                        .isPresent())
                .isEqualTo(erases);
    }

    @Test
    void twoDeliveriesOfOneMessageHaveOneKey() {
        String body = message("text", "<Content>灯</Content><MsgId>9223372036854775807</MsgId>");

        assertThat(parser.parse(body, "call-1").key())
                .isEqualTo(parser.parse(body, "call-2").key());
        assertThat(parser.parse(body, "call").key())
                .isNotEqualTo(
                        parser.parse(body.replace("5807<", "5806<"), "call").key());
    }

    @Test
    void differentTapsInOneSecondHaveDifferentKeys() {
        WeChatMessage one = parser.parse(message("event", "<Event>CLICK</Event><EventKey>查进度</EventKey>"), "call");
        WeChatMessage other = parser.parse(message("event", "<Event>CLICK</Event><EventKey>帮助</EventKey>"), "call");

        assertThat(one.key()).isNotEqualTo(other.key());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{\"FromUserName\":\"o1\"}",
                "<xml><FromUserName>o1</FromUserName>",
                "<html><FromUserName>o1</FromUserName></html>",
                "<xml><MsgType>text</MsgType></xml>",
                "<xml><FromUserName>o1</FromUserName><Content></Content><FromUserName>oVictim</FromUserName></xml>",
                "<!DOCTYPE x [<!ENTITY e SYSTEM \"file:///etc/passwd\">]><xml><FromUserName>o1</FromUserName><Content>&e;</Content></xml>",
                "<!DOCTYPE l [<!ENTITY a \"ha\"><!ENTITY b \"&a;&a;&a;\">]><xml><FromUserName>o1</FromUserName><Content>&b;</Content></xml>"
            })
    void aMalformedOrUnsafeBodyIsRefused(String body) {
        assertThatThrownBy(() -> parser.parse(body, "call")).isInstanceOf(MessageXml.UnreadableException.class);
    }

    @Test
    void theSenderOfAMalformedBodyIsItsFirstFromUserName() {
        assertThat(
                        WeChatMessageParser.probableSender(
                                "<xml><FromUserName><![CDATA[o1]]></FromUserName><Content>]]></Content><FromUserName>o2</FromUserName>"))
                .hasValueSatisfying(sender -> assertThat(sender.value()).isEqualTo("o1"));
        assertThat(WeChatMessageParser.probableSender("<xml>")).isEmpty();
    }

    private Content content(String type, String elements) {
        return incoming(type, elements).orElseThrow().content();
    }

    private Optional<InboundMessage> incoming(String type, String elements) {
        return InboundMessageMapper.toInboundMessage(parser.parse(message(type, elements), "call"));
    }

    private static String message(String type, String elements) {
        return "<xml><ToUserName>gh_1</ToUserName><FromUserName>o1</FromUserName><CreateTime>1700000000</CreateTime><MsgType>"
                + type + "</MsgType>" + elements + "</xml>";
    }
}
