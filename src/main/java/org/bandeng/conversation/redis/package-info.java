/** The conversation lock and state in Redis, with two script calls per turn. */
@NullMarked
package org.bandeng.conversation.redis;

import org.jspecify.annotations.NullMarked;
