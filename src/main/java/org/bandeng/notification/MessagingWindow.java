package org.bandeng.notification;

import java.time.Duration;
import org.bandeng.data.Coded;

/**
 * The number of customer-service messages that an interaction allows, and for how long ("客服消息下发条数限制", WeChat docs, since June
 * 2023). Quotas do not accumulate: each interaction resets them.
 */
public enum MessagingWindow implements Coded {
    /** The resident sent text, voice, a picture or a position. */
    MESSAGE(5, Duration.ofHours(48)),
    /** The resident tapped a menu entry that triggers a reply, subscribed or scanned a QR code. */
    TAP(3, Duration.ofMinutes(1)),
    /** The event opens no window. */
    NONE(0, Duration.ZERO);

    private final int messages;
    private final Duration window;

    MessagingWindow(int messages, Duration window) {
        this.messages = messages;
        this.window = window;
    }

    public int messages() {
        return messages;
    }

    public Duration window() {
        return window;
    }
}
