/** Staff, their accounts and the audit log. */
@ApplicationModule(allowedDependencies = {"community", "inbox", "ui", "web"})
@NullMarked
package org.bandeng.account;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
