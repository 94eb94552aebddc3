/**
 * Verifies scripts before they are published. Explores each as a state machine with the real engine, and reports each problem
 * with its position and the inputs that cause it.
 */
@NamedInterface("check")
@NullMarked
package org.bandeng.dialog.check;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
