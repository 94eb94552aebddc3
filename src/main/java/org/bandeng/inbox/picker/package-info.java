/** Finds the places and colleagues that the pickers of the staff's pages offer. */
@NullMarked
package org.bandeng.inbox.picker;

import org.jspecify.annotations.NullMarked;
