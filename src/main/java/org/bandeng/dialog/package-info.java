/**
 * Dialog scripts and their engine: a pure function from script, state and input to replies and actions. It uses no clock,
 * randomness or I/O, and does not depend on WeChat, storage or Spring.
 */
@ApplicationModule(allowedDependencies = {"chinese", "yaml"})
@NullMarked
package org.bandeng.dialog;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
