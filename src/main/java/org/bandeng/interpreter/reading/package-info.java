/** Reads a message as commands: exactly, or with the learned model and the values that the readers find. */
@NamedInterface("reading")
@NullMarked
package org.bandeng.interpreter.reading;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
