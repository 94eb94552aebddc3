/** The pages of a user's own password and second factor, and the audit log. */
@NamedInterface("account.web")
@NullMarked
package org.bandeng.inbox.account.web;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
