package org.bandeng.notification;

/** How a message competes with others for the recipient's quota and for the relay. */
public enum Priority {
    /** Leaves the last customer-service message of the quota for a more important one. */
    LOW,
    NORMAL,
    /** Concerns danger to people. It waits behind no other message, and is repeated if it may not have arrived. */
    URGENT;

    /** Returns how many customer-service messages it must leave unused. */
    int reserve() {
        return this == LOW ? 1 : 0;
    }
}
