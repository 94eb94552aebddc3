package org.bandeng.notification.broadcast;

import java.time.LocalTime;

/** The hours in which broadcasts are sent. */
public interface BroadcastHours {
    boolean allowsBroadcastAt(LocalTime now);
}
