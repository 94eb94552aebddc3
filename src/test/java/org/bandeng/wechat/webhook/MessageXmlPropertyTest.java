package org.bandeng.wechat.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import org.bandeng.support.Tags;
import org.bandeng.support.TestTime;
import org.bandeng.support.Texts;

@PropertyDefaults(tries = 1_000)
@Tag(Tags.FUZZING)
class MessageXmlPropertyTest {

    private static final String SENDER = "<FromUserName>oResident</FromUserName>";

    private final WeChatMessageParser parser = new WeChatMessageParser(TestTime.CLOCK);

    @Property(seed = "1")
    void writtenTextIsReadBackAndAddsNoElement(@ForAll("markup") String text) {
        MessageXml xml = MessageXml.read("<xml>" + MessageXml.element("Content", text) + "</xml>");

        assertThat(xml.all("Content")).containsExactly(text.replace("\u0002", ""));
        assertThat(xml.all("MsgId")).isEmpty();
    }

    @Property(seed = "2")
    void anyCharactersCanBeWritten(@ForAll("characters") String text) {
        assertThat(MessageXml.read("<xml>" + MessageXml.element("Content", text) + "</xml>")
                        .all("Content"))
                .hasSize(1);
    }

    @Property(seed = "3")
    void aDamagedBodyIsReadOrRefused(
            @ForAll @IntRange(max = 150) int at, @ForAll @IntRange(max = 5) int cut, @ForAll("markup") String damage) {
        String body = "<xml>" + SENDER + "<MsgType>text</MsgType><Content><![CDATA[楼道灯坏了]]></Content></xml>";

        Throwable thrown = catchThrowable(() -> parser.parse(Texts.splice(body, at, cut, damage), "call"));

        assertThat(thrown)
                .satisfiesAnyOf(
                        none -> assertThat(none).isNull(),
                        refusal -> assertThat(refusal).isInstanceOf(MessageXml.UnreadableException.class));
    }

    @Property(seed = "4")
    void noValueMakesAMessageUnreadable(@ForAll("bodies") String body, @ForAll("values") String value) {
        String xml = "<xml>" + SENDER + MessageXml.element("CreateTime", value) + body.replace("?", value) + "</xml>";

        assertThat(parser.parse(xml, "call").fromUserName().value()).isEqualTo("oResident");
    }

    @Provide
    Arbitrary<String> markup() {
        return Texts.joined(
                12,
                List.of(
                        "]]>",
                        "]",
                        ">",
                        "<",
                        "<![CDATA[",
                        "</Content>",
                        "<MsgId>1</MsgId>",
                        "&",
                        "&amp;",
                        "&#0;",
                        "&x;",
                        "&#xD800;",
                        "<!--",
                        "<?xml ",
                        "<!DOCTYPE x>",
                        "<a:b>",
                        "\"",
                        "\u0002",
                        "\n",
                        " ",
                        "灯",
                        "😭"));
    }

    @Provide
    Arbitrary<String> characters() {
        return Arbitraries.integers()
                .between(0, Character.MAX_VALUE)
                .map(Character::toString)
                .list()
                .ofMaxSize(20)
                .map(all -> String.join("", all));
    }

    @Provide
    Arbitrary<String> values() {
        return Texts.joined(4, List.of("0", "7", "-", ".", "e", "9999999999", "NaN", "Infinity", " ", "灯"));
    }

    @Provide
    Arbitrary<String> bodies() {
        return Arbitraries.of(
                "<MsgType>text</MsgType><Content>?</Content><MsgId>?</MsgId>",
                "<MsgType>?</MsgType>",
                "<MsgType>file</MsgType><FileTotalLen>?</FileTotalLen>",
                "<MsgType>location</MsgType><Location_X>?</Location_X><Location_Y>?</Location_Y><Scale>?</Scale>",
                "<MsgType>event</MsgType><Event>LOCATION</Event><Latitude>?</Latitude><Longitude>?</Longitude>",
                "<MsgType>event</MsgType><Event>subscribe</Event><EventKey>qrscene_?</EventKey>",
                "<MsgType>event</MsgType><Event>subscribe_msg_sent_event</Event><SubscribeMsgSentEvent><List>"
                        + "<MsgID>?</MsgID><ErrorCode>?</ErrorCode></List></SubscribeMsgSentEvent>");
    }
}
