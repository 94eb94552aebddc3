/** Finds, generates, renames, merges and retires places. */
@NamedInterface("editor")
@NullMarked
package org.bandeng.directory.editor;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
