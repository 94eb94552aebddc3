/** What a sender may want: the commands, and their names in labelled turns. */
@NamedInterface("command")
@NullMarked
package org.bandeng.interpreter.command;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
