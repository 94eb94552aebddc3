/** Reads the few English messages of the main loop by word lists and examples. The script {@code english} has the replies. */
@NamedInterface("english")
@NullMarked
package org.bandeng.interpreter.english;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
