/** The command {@code eval}: scores the understanding on labelled files. */
@NamedInterface("evaluation")
@NullMarked
package org.bandeng.studio.evaluation;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
