/** The master key, encryption, stored secrets, random codes and signed tokens. */
@ApplicationModule(allowedDependencies = {"data"})
@NullMarked
package org.bandeng.crypto;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
