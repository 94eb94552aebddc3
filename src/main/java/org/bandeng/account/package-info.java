/** Staff, their accounts and the audit log. */
@ApplicationModule(allowedDependencies = {"community", "community :: importer", "inbox", "ui", "web"})
@NullMarked
package org.bandeng.account;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
