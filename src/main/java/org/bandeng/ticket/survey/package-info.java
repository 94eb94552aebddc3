/** Whether residents are content with what was done: asked after each resolution, kept with the ticket. */
@NamedInterface("survey")
@NullMarked
package org.bandeng.ticket.survey;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
