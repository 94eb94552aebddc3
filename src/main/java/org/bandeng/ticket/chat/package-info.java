/** Tickets in the chat: reports, follow-ups and the commands of assignees. */
@NamedInterface("chat")
@NullMarked
package org.bandeng.ticket.chat;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
