/** Reads scripts and notification templates from YAML files. Reports each problem with its file, line and column. */
@NamedInterface("yaml")
@NullMarked
package org.bandeng.dialog.yaml;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
