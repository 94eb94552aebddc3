/** Imports the office's household register from a spreadsheet. Only addresses, names, telephone numbers, tags, plates and bays leave the reader. */
@NullMarked
package org.bandeng.directory.register;

import org.jspecify.annotations.NullMarked;
