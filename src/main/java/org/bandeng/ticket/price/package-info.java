/** What a repair costs: the repairer's quote, the reporter's answer, and what was paid. No money is moved. */
@NamedInterface("price")
@NullMarked
package org.bandeng.ticket.price;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
