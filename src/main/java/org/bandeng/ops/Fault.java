package org.bandeng.ops;

import java.util.Locale;

/** A lasting state of the installation that somebody has to end. */
enum Fault {
    POSTGRESQL(true),
    REDIS(true),
    /** The database answers, but messages keep failing. Its own disk may be full. */
    MESSAGES(true),
    WECHAT(true),
    /** WeChat refuses nothing, but it is down or cannot be reached. */
    WECHAT_OUTAGE(true),
    DISK(false),
    BACKUP(false);

    private final boolean urgent;

    Fault(boolean urgent) {
        this.urgent = urgent;
    }

    /** Returns whether residents or staff suffer from it already, so that it may wake people up. */
    boolean isUrgent() {
        return urgent;
    }

    /** Returns its name in message keys and file names. */
    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
