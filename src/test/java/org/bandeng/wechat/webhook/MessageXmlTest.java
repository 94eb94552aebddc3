package org.bandeng.wechat.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class MessageXmlTest {

    @Test
    void aNestedElementCannotReplaceTheSender() {
        assertThat(MessageXml.read(
                                "<xml><a><FromUserName>oLi</FromUserName></a><FromUserName>oWang</FromUserName></xml>")
                        .all("FromUserName"))
                .containsExactly("oWang");
    }

    @Test
    void refusesNestingFarDeeperThanWeChats() {
        assertThatThrownBy(() -> MessageXml.read("<xml>" + "<a>".repeat(8) + "</a>".repeat(8) + "</xml>"))
                .isInstanceOf(MessageXml.UnreadableException.class);
    }

    @Test
    void decodesStandardEntitiesAndCharacterReferences() {
        assertThat(MessageXml.read("<xml><Content>A&amp;B&#x5EA7;</Content></xml>")
                        .get("Content"))
                .isEqualTo("A&B座");
    }

    @Test
    void aControlCharacterCannotSmuggleAnEndMarker() {
        assertThat(MessageXml.read("<xml>" + MessageXml.element("Content", "]]\u0002><a/>") + "</xml>")
                        .get("Content"))
                .isEqualTo("]]><a/>");
    }

    @Test
    void dropsHalfAnEmojiButKeepsWholeOnes() {
        assertThat(MessageXml.element("Content", "😭\uD83D")).isEqualTo("<Content><![CDATA[😭]]></Content>");
    }
}
