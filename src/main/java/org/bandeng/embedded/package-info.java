/** Runs a real PostgreSQL and Redis when no URL is configured. They persist their data and listen on free loopback ports. */
@ApplicationModule(allowedDependencies = {"data", "yaml"})
@NullMarked
package org.bandeng.embedded;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
