/** Topics in the chat. */
@NullMarked
package org.bandeng.topic.chat;

import org.jspecify.annotations.NullMarked;
