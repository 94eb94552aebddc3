/** A conversation's state between turns and its lock, with Redis and without. */
@NamedInterface("state")
@NullMarked
package org.bandeng.conversation.state;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
