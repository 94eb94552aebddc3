/** Outages in the chat. */
@NamedInterface("chat")
@NullMarked
package org.bandeng.outage.chat;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
