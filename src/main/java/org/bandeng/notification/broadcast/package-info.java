/** Notices for everybody in an area: when they are sent, and who has got them. */
@NamedInterface("broadcast")
@NullMarked
package org.bandeng.notification.broadcast;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
