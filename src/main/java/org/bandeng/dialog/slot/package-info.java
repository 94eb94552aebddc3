/** The types of answers, and how each is read. Pure. */
@NamedInterface("slot")
@NullMarked
package org.bandeng.dialog.slot;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
