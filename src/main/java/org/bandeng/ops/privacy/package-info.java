/** Erases personal data when a resident leaves or the retention period ends. */
@NamedInterface("privacy")
@NullMarked
package org.bandeng.ops.privacy;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
