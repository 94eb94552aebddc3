/** The pages of staff, accounts and the audit log. */
@NullMarked
package org.bandeng.account.web;

import org.jspecify.annotations.NullMarked;
