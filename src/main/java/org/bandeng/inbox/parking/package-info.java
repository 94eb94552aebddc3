/** Finds the owners of the cars and bays on a ticket. */
@NullMarked
package org.bandeng.inbox.parking;

import org.jspecify.annotations.NullMarked;
