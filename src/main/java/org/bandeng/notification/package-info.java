/** What must reach a resident: written in the transaction of what it tells, sent in order, never twice, never dropped in silence. */
@ApplicationModule(allowedDependencies = {"community", "data", "dialog", "live"})
@NullMarked
package org.bandeng.notification;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
