/** The transcript, and what the engine did in each turn, for replay and script statistics. */
@NamedInterface("history")
@NullMarked
package org.bandeng.conversation.history;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
