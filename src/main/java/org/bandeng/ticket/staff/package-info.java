/**
 * What staff do to a ticket by hand: actions, mentions, reactions to complaints, and corrections that the bot learns
 * from.
 */
@NamedInterface("staff")
@NullMarked
package org.bandeng.ticket.staff;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
