/** Decides who gets a ticket, calculates its deadlines, and refers it to outside parties. */
@NamedInterface("routing")
@NullMarked
package org.bandeng.ticket.routing;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
