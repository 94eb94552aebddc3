/** Recognizes what a question is about: an entry of the FAQ or an everyday fact. */
@NamedInterface("question")
@NullMarked
package org.bandeng.nlu.question;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
