/** Imports places and people from spreadsheets, and exports them. */
@NamedInterface("importer")
@NullMarked
package org.bandeng.directory.importer;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
