package org.bandeng.ticket;

import org.bandeng.data.Coded;

/** The outcome of a resolved or closed ticket. */
public enum Resolution implements Coded {
    /** 已解决: the assignee reported the fix. On a closed ticket, the reporters have confirmed it. */
    FIXED,
    /** 说明原因: it cannot be done, or not here, and the residents were told why. */
    EXPLAINED,
    /** 未确认: the assignee reported the fix, but no reporter answered. This does not count as satisfaction. */
    UNCONFIRMED;
}
