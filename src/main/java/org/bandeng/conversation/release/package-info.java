/** Reads, checks, versions and publishes the files of {@code dialogs/}. */
@NamedInterface("release")
@NullMarked
package org.bandeng.conversation.release;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
