/** Parses hand-written YAML files and reports each problem with its position. */
@ApplicationModule(allowedDependencies = {})
@NullMarked
package org.bandeng.yaml;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
