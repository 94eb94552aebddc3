/**
 * Reads spreadsheets as offices save them. {@link org.bandeng.spreadsheet.Spreadsheets} turns bytes into sheets,
 * {@link org.bandeng.spreadsheet.Table} finds the header and the rows, and
 * {@link org.bandeng.spreadsheet.Numbering} reads the numbers of buildings, units and rooms.
 */
@ApplicationModule(allowedDependencies = {"chinese", "data"})
@NullMarked
package org.bandeng.spreadsheet;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
