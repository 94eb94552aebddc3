/** Downloads residents' media before WeChat deletes them, and stores them. */
@ApplicationModule(allowedDependencies = {"community", "data", "live"})
@NullMarked
package org.bandeng.media;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
