/** What the pages of all features share: forms, times and QR codes. */
@ApplicationModule(allowedDependencies = {"account", "chinese", "community", "data"})
@NullMarked
package org.bandeng.ui;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
