/** Decides what runs, by the list in {@code Rule}. A rule reads the records of {@code clause}, never a text. */
@NamedInterface("policy")
@NullMarked
package org.bandeng.interpreter.policy;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
