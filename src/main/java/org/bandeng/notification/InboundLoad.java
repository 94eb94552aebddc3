package org.bandeng.notification;

/** The port that tells the relay how busy the program is with residents' messages. */
public interface InboundLoad {

    /** Returns whether messages are being kept for lack of time. */
    boolean isOverloaded();
}
