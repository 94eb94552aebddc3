/** Asks the owner of a car to move it, and brings the answer to the staff who wait for it. */
@NamedInterface("parking")
@NullMarked
package org.bandeng.ticket.parking;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
