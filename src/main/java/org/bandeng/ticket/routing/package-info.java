/** Decides who gets a ticket, and calculates its deadlines. */
@NamedInterface("routing")
@NullMarked
package org.bandeng.ticket.routing;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
