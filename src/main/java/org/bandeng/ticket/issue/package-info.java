/** Groups reports of the same problem. Suggests neighbours' tickets to follow and lists hot issues for staff. */
@NamedInterface("issue")
@NullMarked
package org.bandeng.ticket.issue;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
