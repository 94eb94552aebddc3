/** What staff put right, as lessons for those who come after: kept with who and when, and withdrawn again. */
@NamedInterface("learning")
@NullMarked
package org.bandeng.ticket.learning;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
