/** Decides whether guessed commands run, need a confirmation or are replaced. The thresholds are here. */
@NamedInterface("policy")
@NullMarked
package org.bandeng.interpreter.policy;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
