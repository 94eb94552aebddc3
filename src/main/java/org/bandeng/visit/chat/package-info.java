/** Visits in the chat. */
@NullMarked
package org.bandeng.visit.chat;

import org.jspecify.annotations.NullMarked;
