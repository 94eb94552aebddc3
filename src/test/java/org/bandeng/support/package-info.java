/** Test fixtures: the running application, a fake WeChat and simulated residents. */
@NullMarked
package org.bandeng.support;

import org.jspecify.annotations.NullMarked;
