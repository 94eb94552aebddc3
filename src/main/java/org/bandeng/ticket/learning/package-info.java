/**
 * Staff corrections that improve the understanding of later reports. Each is stored with its author and time and can be
 * withdrawn.
 */
@NamedInterface("learning")
@NullMarked
package org.bandeng.ticket.learning;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
