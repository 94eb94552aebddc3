/** Database utilities shared by all features. */
@ApplicationModule(allowedDependencies = {})
@NullMarked
package org.bandeng.data;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
