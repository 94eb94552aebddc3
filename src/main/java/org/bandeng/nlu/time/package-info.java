/** Finds the time that a message names. */
@NamedInterface("time")
@NullMarked
package org.bandeng.nlu.time;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
