/** Utilities for colloquial Chinese. They do not depend on communities, dialogs or tickets. */
@ApplicationModule(allowedDependencies = {})
@NullMarked
package org.bandeng.chinese;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
