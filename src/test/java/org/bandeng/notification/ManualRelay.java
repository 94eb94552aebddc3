package org.bandeng.notification;

import org.bandeng.support.TestProgram;

/** Sends the outbox of a program when a test says so, and at no other time. */
public final class ManualRelay {

    private static final int ALL = 1000;

    private final OutboxRelay relay;
    private final DeliveryQueue queue;
    private final MessageSender sender;

    public ManualRelay(TestProgram program) {
        relay = program.bean(OutboxRelay.class);
        queue = program.bean(DeliveryQueue.class);
        sender = program.bean(MessageSender.class);
        relay.stop();
    }

    /** Returns when every message that is due has had its attempt. */
    public void sendDue() {
        queue.claimUrgent(ALL)
                .collectList()
                .flatMapIterable(urgent -> urgent)
                .concatMap(sender::send)
                .then(relay.drain(() -> true))
                .block();
    }
}
