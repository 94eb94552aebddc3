/** The leave of staff: who is away gets no jobs, and the dispatchers hear of those that stay with them. */
@NamedInterface("leave")
@NullMarked
package org.bandeng.ticket.leave;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
