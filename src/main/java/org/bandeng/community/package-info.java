/** Places, residents, staff and their areas of responsibility. */
@ApplicationModule(allowedDependencies = {"chinese", "crypto", "data", "spreadsheet", "yaml"})
@NullMarked
package org.bandeng.community;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
