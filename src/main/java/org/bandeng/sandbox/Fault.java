package org.bandeng.sandbox;

import org.bandeng.data.Coded;

/** A WeChat failure that an operator can switch on to see how the application reacts. */
public enum Fault implements Coded {
    /** The resident has been inactive for 48 hours: 45015. */
    WINDOW_CLOSED,
    /** The resident's message quota is used up: 45047. */
    USED_UP,
    /** The resident refuses template and subscription messages: 43101. */
    TEMPLATES_REFUSED,
    /** Every access token is refused: 40001. */
    TOKENS_REFUSED,
    /** The server's address is not on the whitelist: 40164. */
    ADDRESS_NOT_LISTED,
    /** The daily API quota is used up: 45009. */
    QUOTA,
    /** The platform is busy: -1. */
    BUSY,
    /** The platform is unavailable: HTTP 503. */
    DOWN,
    /** The message is delivered, but the API call times out. */
    SILENT;
}
