/** The ticket page and its forms. */
@NullMarked
package org.bandeng.inbox.ticket.web;

import org.jspecify.annotations.NullMarked;
