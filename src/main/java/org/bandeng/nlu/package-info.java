/**
 * Natural language understanding: finds the category and place in a message. Depends on the place directory, but not on tickets
 * or WeChat.
 */
@ApplicationModule(allowedDependencies = {"chinese", "community", "community :: settings", "yaml"})
@NullMarked
package org.bandeng.nlu;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
