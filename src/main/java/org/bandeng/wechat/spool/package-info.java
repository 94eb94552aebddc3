/** Keeps webhook calls on disk while the database cannot take them. */
@NullMarked
package org.bandeng.wechat.spool;

import org.jspecify.annotations.NullMarked;
