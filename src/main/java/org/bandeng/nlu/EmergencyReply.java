package org.bandeng.nlu;

/** The intent of a message that follows an emergency report. */
public enum EmergencyReply {
    /** Gives an update. */
    MORE,
    /** Asks when help will arrive. */
    HURRY,
    /** Asks what to do. */
    ADVICE,
    /** The danger is over, or there was none. */
    OVER,
    /** Is unrelated to the emergency. */
    OTHER
}
