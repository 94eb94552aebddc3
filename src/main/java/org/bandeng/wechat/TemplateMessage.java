package org.bandeng.wechat;

import java.util.LinkedHashMap;
import java.util.Map;
import org.bandeng.community.OpenId;

/**
 * A template or subscription message ("发送模板消息", "发送订阅通知", WeChat docs).
 *
 * @param url the page that a tap opens; empty if there is none
 * @param data the values by key, in template order
 */
record TemplateMessage(OpenId to, String templateId, String url, Map<String, String> data) {

    /**
     * Builds the request body of a template message.
     *
     * @param clientMsgId the idempotency key; WeChat drops duplicates to the same recipient for 10 minutes
     */
    Map<String, Object> templateBody(String clientMsgId) {
        Map<String, Object> body = body("url");
        body.put("client_msg_id", clientMsgId);
        return body;
    }

    Map<String, Object> subscribeBody() {
        return body("page");
    }

    private Map<String, Object> body(String nameOfUrl) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("touser", to.value());
        body.put("template_id", templateId);
        if (!url.isEmpty()) {
            body.put(nameOfUrl, url);
        }
        Map<String, Object> values = new LinkedHashMap<>();
        data.forEach((key, value) -> values.put(key, Map.of("value", value)));
        body.put("data", values);
        return body;
    }
}
