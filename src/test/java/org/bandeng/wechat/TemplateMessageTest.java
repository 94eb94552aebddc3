package org.bandeng.wechat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.bandeng.community.OpenId;
import org.junit.jupiter.api.Test;

/** Tests the request bodies against "发送模板消息" and "发送订阅通知" of the WeChat docs. */
class TemplateMessageTest {

    private static final String PAGE = "https://example.org/r/t/abc";
    private static final Map<String, Object> DATA = Map.of("thing1", Map.of("value", "楼道灯坏了"));

    @Test
    void aTemplateMessageHasAUrlAndAKeyAgainstDuplicates() {
        assertThat(message(PAGE).templateBody("m-7"))
                .isEqualTo(
                        Map.of("touser", "o1", "template_id", "T1", "url", PAGE, "data", DATA, "client_msg_id", "m-7"));
    }

    @Test
    void aSubscriptionMessageCallsItsUrlPage() {
        assertThat(message(PAGE).subscribeBody())
                .isEqualTo(Map.of("touser", "o1", "template_id", "T1", "page", PAGE, "data", DATA));
    }

    @Test
    void withoutAPageThereIsNoLink() {
        assertThat(message("").templateBody("m-7")).doesNotContainKey("url");
        assertThat(message("").subscribeBody()).doesNotContainKey("page");
    }

    private static TemplateMessage message(String url) {
        return new TemplateMessage(new OpenId("o1"), "T1", url, Map.of("thing1", "楼道灯坏了"));
    }
}
