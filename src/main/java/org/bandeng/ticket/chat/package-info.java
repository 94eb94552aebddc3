/** Tickets in the chat: reports, follow-ups, the commands of assignees, and notifications. */
@NamedInterface("chat")
@NullMarked
package org.bandeng.ticket.chat;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
