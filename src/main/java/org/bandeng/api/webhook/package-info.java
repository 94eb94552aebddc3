/** Tells other systems of ticket events by signed HTTP calls. */
@NamedInterface("webhook")
@NullMarked
package org.bandeng.api.webhook;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
