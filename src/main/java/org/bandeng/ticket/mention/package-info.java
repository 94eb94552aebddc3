/** Mentions of colleagues in private notes. */
@NamedInterface("mention")
@NullMarked
package org.bandeng.ticket.mention;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
