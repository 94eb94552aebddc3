/** Notifies open staff pages on all instances of changes. */
@ApplicationModule(allowedDependencies = {"community"})
@NullMarked
package org.bandeng.live;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
