/** Chooses the language of a turn, and gives the ordinary readers what they need of an English text. */
@NamedInterface("english")
@NullMarked
package org.bandeng.interpreter.english;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
