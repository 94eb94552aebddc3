/** The question that the bot asks before it acts on a guess, and how its answer is read. */
@NamedInterface("confirmation")
@NullMarked
package org.bandeng.conversation.confirmation;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
