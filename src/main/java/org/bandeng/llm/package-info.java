/** A language model elsewhere that is asked when the program is not sure what a resident means. Off unless it is configured. */
@ApplicationModule(allowedDependencies = {"conversation", "nlu"})
@NullMarked
package org.bandeng.llm;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
