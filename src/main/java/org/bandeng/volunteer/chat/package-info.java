/** Volunteers in the chat. */
@NullMarked
package org.bandeng.volunteer.chat;

import org.jspecify.annotations.NullMarked;
