/** Activities in the chat. */
@NullMarked
package org.bandeng.activity.chat;

import org.jspecify.annotations.NullMarked;
