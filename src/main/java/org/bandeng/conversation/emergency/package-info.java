/** What the bot does when a message may be a call for help that it cannot register as one. */
@NullMarked
package org.bandeng.conversation.emergency;

import org.jspecify.annotations.NullMarked;
