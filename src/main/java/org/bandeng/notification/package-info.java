/**
 * Delivers messages to residents. They are stored in the transaction of the change that they announce. They are sent in order,
 * never twice, and never dropped silently. Urgent messages overtake all others, and may arrive twice.
 */
@ApplicationModule(allowedDependencies = {"community", "community :: settings", "data", "dialog"})
@NullMarked
package org.bandeng.notification;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
