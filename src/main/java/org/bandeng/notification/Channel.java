package org.bandeng.notification;

import java.util.Locale;

/** The channels for sending a message to a resident. */
public enum Channel {
    /** The response to a webhook call. It uses no quota, but there is only one per call. */
    PASSIVE,
    /** 客服消息, within the windows of {@link MessagingWindow}. */
    SERVICE,
    /** 订阅通知, one for each time that the resident agreed. */
    SUBSCRIBE,
    /** 模板消息, as long as the resident follows and has not refused. */
    TEMPLATE;

    /** The name in the database and in message keys. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }
}
