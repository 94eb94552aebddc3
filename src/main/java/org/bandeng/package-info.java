/** The back end of a community's WeChat official account. Each subpackage is one module. */
@NullMarked
package org.bandeng;

import org.jspecify.annotations.NullMarked;
