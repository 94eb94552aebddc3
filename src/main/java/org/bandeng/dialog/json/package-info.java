/** JSON serialization of conversations. */
@NamedInterface("json")
@NullMarked
package org.bandeng.dialog.json;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
