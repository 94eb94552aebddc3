/** Filters, searches and pages through tickets. */
@NamedInterface("search")
@NullMarked
package org.bandeng.ticket.search;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
