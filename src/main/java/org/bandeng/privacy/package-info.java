/** Erases personal data when a resident leaves or the retention period ends. */
@ApplicationModule(allowedDependencies = {"community", "conversation", "data", "media", "notification", "ticket"})
@NullMarked
package org.bandeng.privacy;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
