/** Chat commands. A feature adds one by implementing {@code ChatFeature} in its own {@code chat} folder. */
@NamedInterface("command")
@NullMarked
package org.bandeng.conversation.command;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
