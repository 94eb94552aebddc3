/** Finds the owners of the cars on a ticket, and asks them to move. */
@NullMarked
package org.bandeng.inbox.parking;

import org.jspecify.annotations.NullMarked;
