/** Detects danger to life, and the advice and helpline that it needs. */
@NamedInterface("danger")
@NullMarked
package org.bandeng.nlu.danger;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
