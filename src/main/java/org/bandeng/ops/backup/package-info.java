/** Backs up and restores the data, updates it to a new release and rolls that back. */
@NamedInterface("backup")
@NullMarked
package org.bandeng.ops.backup;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
