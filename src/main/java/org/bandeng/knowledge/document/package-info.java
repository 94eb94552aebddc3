/** The office's own notices, fee tables and guides, and the answers that the bot takes from them. */
@NamedInterface("document")
@NullMarked
package org.bandeng.knowledge.document;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
