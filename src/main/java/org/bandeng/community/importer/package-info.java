/** Imports places and people from CSV and Excel files. */
@NamedInterface("importer")
@NullMarked
package org.bandeng.community.importer;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
