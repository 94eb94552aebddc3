/** Finds the place that a message names. */
@NamedInterface("place")
@NullMarked
package org.bandeng.nlu.place;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
