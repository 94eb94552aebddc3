package org.bandeng.notification;

import java.time.LocalTime;

/** The hours in which broadcasts are sent. */
public interface BroadcastHours {
    boolean allowsBroadcastAt(LocalTime now);
}
