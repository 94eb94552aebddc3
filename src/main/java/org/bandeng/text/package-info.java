/** Sanitises user input so that it cannot act as markup or as a formula. */
@ApplicationModule(allowedDependencies = {})
@NullMarked
package org.bandeng.text;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
