/** What the inbox says about the server. */
@NullMarked
package org.bandeng.ops.web;

import org.jspecify.annotations.NullMarked;
