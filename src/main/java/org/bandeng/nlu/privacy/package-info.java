/** Finds what identifies a person or a car in a text: names, numbers, addresses and plates. */
@NamedInterface("privacy")
@NullMarked
package org.bandeng.nlu.privacy;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
