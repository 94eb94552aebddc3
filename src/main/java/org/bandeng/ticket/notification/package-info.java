/** Decides who is told of a ticket, its visit or its emergency, and writes those messages. */
@NamedInterface("notification")
@NullMarked
package org.bandeng.ticket.notification;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
