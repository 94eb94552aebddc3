package org.bandeng.ticket;

import java.util.Locale;

/** The outcome of a resolved or closed ticket. */
public enum Resolution {
    /** 已解决: the assignee reported the fix. On a closed ticket, the reporters have confirmed it. */
    FIXED,
    /** 说明原因: it cannot be done, or not here, and the residents were told why. */
    EXPLAINED,
    /** 未确认: the assignee reported the fix, but no reporter answered. This does not count as satisfaction. */
    UNCONFIRMED;

    /** The name in the database, in notices and message keys. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }
}
