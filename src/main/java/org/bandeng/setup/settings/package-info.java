/** Forms for the office's settings. Each shows a versioned YAML text as tables, so all of them have the same preview, history and undo. */
@NullMarked
package org.bandeng.setup.settings;

import org.jspecify.annotations.NullMarked;
