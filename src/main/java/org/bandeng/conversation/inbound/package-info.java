/** Answers a webhook call in time, and keeps its message if a store fails. */
@NamedInterface("inbound")
@NullMarked
package org.bandeng.conversation.inbound;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
