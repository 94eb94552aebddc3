/** The settings and the setup checklist. */
@NullMarked
package org.bandeng.ops.web;

import org.jspecify.annotations.NullMarked;
