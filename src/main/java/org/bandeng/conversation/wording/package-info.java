/** What a language model is told of a conversation, and the replies that it rewords. */
@NullMarked
package org.bandeng.conversation.wording;

import org.jspecify.annotations.NullMarked;
