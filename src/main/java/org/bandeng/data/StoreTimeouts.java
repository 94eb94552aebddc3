package org.bandeng.data;

import java.time.Duration;

/**
 * How long the program waits for PostgreSQL or Redis before it gives up. It is a bean, so that tests can wait longer.
 *
 * @param blockLookup the check whether an API of WeChat is blocked; the reply to an emergency waits for this
 * @param replayCheck the check whether a call's signature was used before; WeChat waits five seconds for the whole answer
 * @param warningLookup the inbox's warning about refused messages; each page waits for this
 * @param batch one statement of a {@link Batcher}; a hung connection must not block later requests
 * @param delivery one step in sending a message; a connection that died silently must not hold up the outbox
 */
public record StoreTimeouts(
        Duration blockLookup, Duration replayCheck, Duration warningLookup, Duration batch, Duration delivery) {

    public static final StoreTimeouts DEFAULT = new StoreTimeouts(
            /* blockLookup= */ Duration.ofMillis(300),
            /* replayCheck= */ Duration.ofMillis(500),
            /* warningLookup= */ Duration.ofMillis(500),
            /* batch= */ Duration.ofSeconds(5),
            /* delivery= */ Duration.ofSeconds(8));
}
