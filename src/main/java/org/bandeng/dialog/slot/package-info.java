/** Slot types and their parsers. They have no side effects. */
@NamedInterface("slot")
@NullMarked
package org.bandeng.dialog.slot;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
