/** Satisfaction surveys, sent after each resolution and stored with the ticket. */
@NamedInterface("survey")
@NullMarked
package org.bandeng.ticket.survey;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
