/** The buttons that ask an owner to move their car. */
@NullMarked
package org.bandeng.inbox.parking.web;

import org.jspecify.annotations.NullMarked;
