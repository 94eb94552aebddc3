package org.bandeng.notification;

/** Lets the relay look for due messages now. Its own timer cannot be hurried. */
public final class OutboxPolling {

    private OutboxPolling() {}

    public static void poll(Outbox outbox) {
        outbox.wake(Priority.URGENT);
    }
}
