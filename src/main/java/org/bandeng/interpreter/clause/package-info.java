/** What the readers find in a clause. The rules know a message only from here. */
@NamedInterface("clause")
@NullMarked
package org.bandeng.interpreter.clause;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
