/** Many reports, one problem: neighbours' tickets to join, and the hot issues that staff see. */
@NamedInterface("issue")
@NullMarked
package org.bandeng.ticket.issue;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
