package org.bandeng.nlu;

/** What somebody who has reported a danger means by what they write next. */
public enum EmergencyReply {
    /** How it goes on. */
    MORE,
    /** When does somebody come? */
    HURRY,
    /** What shall I do? */
    ADVICE,
    /** The danger is over, or there was none. */
    OVER,
    /** Something that has nothing to do with it. */
    OTHER
}
